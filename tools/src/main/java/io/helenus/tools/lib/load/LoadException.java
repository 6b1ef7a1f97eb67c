package io.helenus.tools.lib.load;

import java.io.IOException;

/// A load failed. The message is meant for the user.
public final class LoadException extends IOException {
    private static final long serialVersionUID = 1;

    LoadException(String message) {
        super(message);
    }

    LoadException(String message, Throwable cause) {
        super(message, cause);
    }
}
