package io.helenus.commitlog;

import org.jspecify.annotations.Nullable;

/// A commit log operation failed.
public class CommitLogException extends RuntimeException {
    public CommitLogException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    CommitLogException(String message, @Nullable Throwable cause, boolean withStackTrace) {
        super(message, cause, withStackTrace, withStackTrace);
    }

    static CommitLogException closed() {
        return new CommitLogException("The commit log is closed", null);
    }
}
