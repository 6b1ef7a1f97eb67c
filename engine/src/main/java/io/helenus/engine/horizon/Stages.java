package io.helenus.engine.horizon;

import java.util.concurrent.CompletionException;

/// Unwraps the failures of dependent stages.
final class Stages {
    private Stages() {}

    static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null
                ? failure.getCause()
                : failure;
    }
}
