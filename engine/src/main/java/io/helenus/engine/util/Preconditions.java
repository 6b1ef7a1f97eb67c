package io.helenus.engine.util;

import org.jspecify.annotations.Nullable;

/// Checks the state of an object whose fields are set after its construction.
public final class Preconditions {
    private Preconditions() {}

    /// @throws IllegalStateException with the message, if the value is null
    public static <T> T present(@Nullable T value, String message) {
        if (value == null) {
            throw new IllegalStateException(message);
        }
        return value;
    }
}
