package io.helenus.tools.command.kubernetes;

import io.helenus.engine.util.json.Json;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The API server, within one namespace.
@FunctionalInterface
interface KubernetesApi {
    /// @param path begins with the resource, as in `pods/db-0`
    /// @param body of a `PATCH` is a JSON merge patch
    /// @throws IOException with the server's message, unless the request succeeds
    Json.Members send(String method, String path, @Nullable Json body)
            throws IOException, InterruptedException;

    /// The object that a request creates exists.
    final class AlreadyExistsException extends IOException {
        private static final long serialVersionUID = 1;

        AlreadyExistsException(String message) {
            super(message);
        }
    }
}
