package io.helenus.engine.server.admin;

import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// One endpoint of the admin API.
///
/// @param method the HTTP method: GET reads, POST acts, DELETE removes
/// @param parameters the accepted parameter names; others are refused
/// @param isRestricted whether only a superuser may use it; its response is then not logged
public record AdminRoute(
        String method, String path, Set<String> parameters, Action action, boolean isRestricted) {

    /// Does it. Runs on an admin thread, which may do I/O; what takes long is given back as a stage.
    @FunctionalInterface
    public interface Action {
        /// @throws AdminException if it is refused
        CompletionStage<? extends Json> run(AdminRequest request) throws IOException;
    }

    public AdminRoute {
        parameters = Set.copyOf(parameters);
    }

    public AdminRoute(String method, String path, Set<String> parameters, Action action) {
        this(method, path, parameters, action, false);
    }

    public AdminRoute restricted() {
        return new AdminRoute(method, path, parameters, action, true);
    }

    /// Something to look at, which is there at once.
    public static AdminRoute get(String path, Immediate look, String... parameters) {
        return new AdminRoute("GET", path, Set.of(parameters), at(look));
    }

    public static AdminRoute post(String path, Action action, String... parameters) {
        return new AdminRoute("POST", path, Set.of(parameters), action);
    }

    /// Something that is done when the call returns.
    public static AdminRoute change(
            String method, String path, Immediate change, String... parameters) {
        return new AdminRoute(method, path, Set.of(parameters), at(change));
    }

    private static Action at(Immediate immediate) {
        return request -> CompletableFuture.completedStage(immediate.answer(request));
    }

    /// Done when it returns.
    @FunctionalInterface
    public interface Immediate {
        Json answer(AdminRequest request) throws IOException;
    }
}
