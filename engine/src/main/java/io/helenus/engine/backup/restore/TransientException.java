package io.helenus.engine.backup.restore;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// A step of a restore failed or timed out, and may succeed later.
final class TransientException extends IOException {
    TransientException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
