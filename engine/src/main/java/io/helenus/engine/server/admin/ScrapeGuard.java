package io.helenus.engine.server.admin;

import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.server.authentication.Login;
import io.netty.channel.Channel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Applies the rules of a `GET` on the admin port to a scrape of the metrics port. Any thread; never blocks.
public record ScrapeGuard(AdminGuard guard) {
    /// @param authorization the request's header of that name
    /// @return fails with an [AdminException] if the scrape is refused
    public CompletionStage<Void> admit(Channel channel, @Nullable String authorization) {
        CompletionStage<Login> pending;
        try {
            pending = guard.login(channel, authorization);
        } catch (AdminException e) {
            return CompletableFuture.failedStage(e);
        }
        return pending.handle((login, failure) -> {
            if (failure != null) {
                throw refusal(Callbacks.unwrap(failure));
            }
            authorize(login, channel);
            return null;
        });
    }

    private static AdminException refusal(Throwable failure) {
        return failure instanceof CqlException e && e.code() != ErrorCode.OVERLOADED
                ? AdminGuard.unauthenticated("authentication failed: " + e.getMessage())
                : new AdminException(
                        AdminException.Reason.UNAVAILABLE,
                        "the login could not be checked: " + failure.getMessage());
    }

    /// Only a refusal is audited, because the login of each scrape already is.
    private void authorize(Login login, Channel channel) {
        try {
            guard.authorize(login, "GET");
        } catch (CqlException e) {
            String reason = String.valueOf(e.getMessage());
            guard.audit(login, AdminGuard.client(channel), "GET /metrics", reason);
            throw new AdminException(AdminException.Reason.FORBIDDEN, reason);
        }
    }
}
