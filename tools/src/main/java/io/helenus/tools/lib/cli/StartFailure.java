package io.helenus.tools.lib.cli;

import io.helenus.commitlog.CorruptSegmentException;
import java.net.BindException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Explains to the user why a node did not start, or why a file could not be read or written.
public final class StartFailure {
    private static final String NO_ROOM = "No space left on device";

    private StartFailure() {}

    public static boolean isPortInUse(Throwable failure) {
        for (@Nullable Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof BindException) {
                return true;
            }
        }
        return false;
    }

    /// The first message that the chain of causes has.
    public static String text(Throwable failure) {
        for (@Nullable Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = message(cause);
            if (message != null && !message.isBlank()) {
                return message;
            }
        }
        return failure.toString();
    }

    /// The same, and what may be done about it where the message does not say so.
    public static String text(Throwable failure, Path dataDirectory) {
        String text = text(failure);
        for (@Nullable Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CorruptSegmentException damage) {
                return text
                        + ". Keep a copy of the commit log directory. With --set commitlog_ignore_replay_errors=true the node starts"
                        + " without "
                        + (damage.isMissing() ? "them" : "what follows in this segment");
            }
        }
        return text.equals(NO_ROOM)
                ? "%s: no file can be written in %s, or where commitlog_directory is"
                        .formatted(text, dataDirectory)
                : text;
    }

    /// Some exceptions of the file system say nothing but the path.
    private static @Nullable String message(Throwable cause) {
        if (cause instanceof FileSystemException failure && failure.getReason() == null) {
            return failure.getFile() + ": " + kind(failure);
        }
        return cause.getMessage();
    }

    private static String kind(FileSystemException failure) {
        return switch (failure) {
            case NoSuchFileException _ -> "there is no such file or directory";
            case AccessDeniedException _ -> "permission denied";
            case FileAlreadyExistsException _ -> "it exists already, and is not a directory";
            default -> failure.getClass().getSimpleName();
        };
    }
}
