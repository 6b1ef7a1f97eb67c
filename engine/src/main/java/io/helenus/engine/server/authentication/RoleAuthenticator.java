package io.helenus.engine.server.authentication;

import io.helenus.engine.cluster.auth.Authorizer;
import io.helenus.engine.cluster.auth.PasswordHashes;
import io.helenus.engine.cluster.auth.Role;
import io.helenus.engine.cluster.auth.RoleCatalog;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.server.audit.AuditLog;
import io.helenus.engine.server.audit.AuditType;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.engine.util.metrics.LogText;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Authenticates clients as roles of the catalog, by password, by certificate or by either. Error texts are
/// Cassandra's.
public final class RoleAuthenticator implements Authenticator {
    private static final Logger LOG = LoggerFactory.getLogger(RoleAuthenticator.class);
    private static final int QUEUED_CHECKS_MAX = 1_024;
    private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
    private static final int SHOWN_NAME_CHARS_MAX = 256;

    private final AuthenticationOptions options;
    private final Authorizer authorizer;
    private final AuditLog audit;
    private final PasswordVerifier passwords;
    private final Predicate<String> mayLog;

    /// @param threads runs bcrypt, on at most `threadsMax` threads at a time
    /// @param mayLog limits the log lines about failed logins, by a key
    public RoleAuthenticator(
            AuthenticationOptions options,
            Authorizer authorizer,
            AuditLog audit,
            Executor threads,
            int threadsMax,
            SecureRandom random,
            MonotonicClock nanoTime,
            Predicate<String> mayLog) {
        this.options = options;
        this.authorizer = authorizer;
        this.audit = audit;
        passwords =
                new PasswordVerifier(
                        new FairExecutor(
                                threads, threadsMax, QUEUED_CHECKS_MAX, WAIT_NANOS_MAX, nanoTime),
                        PasswordHashes::matches,
                        random);
        this.mayLog = mayLog;
    }

    @Override
    public AuthenticationOptions options() {
        return options;
    }

    @Override
    public @Nullable Login loginWithoutPassword(
            List<X509Certificate> chain, InetSocketAddress client) {
        if (!usesCertificate(chain)) {
            return null;
        }
        try {
            return byCertificate(chain, client);
        } catch (CqlException recorded) {
            return null; // drivers expect the error as the response to AUTH_RESPONSE
        }
    }

    @Override
    public CompletionStage<Login> login(Credentials credentials, InetSocketAddress client) {
        try {
            return usesCertificate(credentials.chain())
                    ? CompletableFuture.completedStage(byCertificate(credentials.chain(), client))
                    : byPassword(credentials.user(), credentials.password(), client);
        } catch (CqlException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    /// A certificate without a role does not rule out a password: it may be there only because TLS requires one.
    private boolean usesCertificate(List<X509Certificate> chain) {
        AuthenticatorKind kind = options.kind();
        return kind.acceptsCertificates()
                && (!kind.acceptsPasswords() || roleOf(SpiffeIdentity.of(chain)) != null);
    }

    private @Nullable Role roleOf(@Nullable String identity) {
        RoleCatalog catalog = authorizer.roles().catalog();
        String name = identity == null ? null : catalog.roleOfIdentity(identity);
        return name == null ? null : catalog.role(name);
    }

    private Login byCertificate(List<X509Certificate> chain, InetSocketAddress client) {
        if (chain.isEmpty()) {
            return refuse(null, client, "No certificate present on connection");
        }
        String identity = SpiffeIdentity.of(chain);
        if (identity == null) {
            return refuse(null, client, "Unable to extract Spiffe from the certificate");
        }
        Role role = roleOf(identity);
        if (role == null) {
            return refuse(
                    null,
                    client,
                    "Certificate identity '%s' not authorized".formatted(shown(identity)));
        }
        return admit(role, client, "LOGIN SUCCESSFUL with certificate " + identity);
    }

    private CompletionStage<Login> byPassword(
            @Nullable String user, @Nullable String password, InetSocketAddress client) {
        if (password == null || password.isEmpty()) {
            return CompletableFuture.completedStage(
                    refuse(user, client, "Password must not be null"));
        }
        if (user == null || user.isEmpty()) {
            return CompletableFuture.completedStage(
                    refuse(null, client, "Authentication ID must not be null"));
        }
        String hash = hashOf(authorizer.roles().catalog().role(user));
        return passwords
                .verify(client.getAddress(), user, password, hash)
                .handle((isRight, failure) -> {
                    if (failure != null) {
                        return notChecked(user, client, failure);
                    }
                    // The password may have been changed while the check waited.
                    Role role = authorizer.roles().catalog().role(user);
                    return isRight && role != null && Objects.equals(hash, hashOf(role))
                            ? admit(role, client, "LOGIN SUCCESSFUL")
                            : refuse(
                                    user,
                                    client,
                                    "Provided username %s and/or password are incorrect"
                                            .formatted(shown(user)));
                });
    }

    private static @Nullable String hashOf(@Nullable Role role) {
        return role == null ? null : role.passwordHash();
    }

    private Login notChecked(String user, InetSocketAddress client, Throwable failure) {
        Throwable cause = Callbacks.cause(failure);
        return refuse(
                user,
                client,
                cause instanceof CqlException known
                        ? known
                        : new CqlException(
                                ErrorCode.SERVER_ERROR, "Checking the password failed: " + cause));
    }

    private Login admit(Role role, InetSocketAddress client, String operation) {
        try {
            authorizer.requireLogin(role.name());
        } catch (CqlException e) {
            return refuse(role.name(), client, e);
        }
        audit.record(AuditType.LOGIN_SUCCESS, role.name(), client, null, null, operation, null);
        return new RoleLogin(role, client, authorizer, audit);
    }

    private Login refuse(@Nullable String user, InetSocketAddress client, String message) {
        return refuse(user, client, new CqlException(ErrorCode.BAD_CREDENTIALS, message));
    }

    /// Records the failure and throws it, except in transitional mode.
    private Login refuse(@Nullable String user, InetSocketAddress client, CqlException error) {
        boolean isAdmitted = options.transitional();
        String reason = String.valueOf(error.getMessage());
        audit.record(
                AuditType.LOGIN_ERROR,
                user == null ? null : shown(user),
                client,
                null,
                null,
                isAdmitted ? "LOGIN FAILURE, admitted as anonymous" : "LOGIN FAILURE",
                reason);
        String address = client.getAddress().getHostAddress();
        boolean isKnown = user != null && authorizer.roles().catalog().role(user) != null;
        if (mayLog.test(isKnown ? address + " " + user : address)) {
            LOG.warn(
                    "Login from {} failed: {}{}",
                    address,
                    reason,
                    isAdmitted ? "; admitted as anonymous (auth_transitional_mode)" : "");
        }
        if (isAdmitted) {
            return Login.ANONYMOUS;
        }
        throw error;
    }

    private static String shown(String name) {
        return LogText.line(name, SHOWN_NAME_CHARS_MAX);
    }
}
