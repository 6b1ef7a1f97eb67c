package io.helenus.tools.lib.load;

import java.io.IOException;

/// A load failed. The message is meant for the user.
public final class LoadException extends IOException {
    LoadException(String message) {
        super(message);
    }

    LoadException(String message, Throwable cause) {
        super(message, cause);
    }
}
