package io.helenus.engine.server.authentication;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Checks passwords against their hashes off the caller's thread, and remembers those that matched. Any thread.
///
/// It remembers an HMAC of role name, hash and password under a key that exists only in this process, so a changed
/// password needs no invalidation. Only an address that has presented the password before gets a result without
/// queueing. Otherwise the absence of an immediate success would let anybody test guesses faster than bcrypt allows.
final class PasswordVerifier {
    private static final String HMAC = "HmacSHA256";
    private static final int KEY_BYTES = 32;
    private static final int REMEMBERED_MAX = 16_384;

    /// Checked in place of a missing hash, so that response times do not reveal which roles exist.
    private static final String DECOY_HASH = "$2a$10$" + ".".repeat(53);

    /// @param address null for a proof from any address
    private record Proof(@Nullable InetAddress address, String digest) {}

    private final FairExecutor executor;
    private final BiPredicate<String, String> matches;
    private final SecretKeySpec key;
    private final Cache<Proof, Boolean> proved =
            Caffeine.newBuilder().maximumSize(REMEMBERED_MAX).executor(Runnable::run).build();
    private final Map<Proof, CompletableFuture<Boolean>> pending = new ConcurrentHashMap<>();

    /// @param matches whether a password has a hash; slow
    PasswordVerifier(
            FairExecutor executor, BiPredicate<String, String> matches, SecureRandom random) {
        this.executor = executor;
        this.matches = matches;
        byte[] bytes = new byte[KEY_BYTES];
        random.nextBytes(bytes);
        key = new SecretKeySpec(bytes, HMAC);
        var _ = digest("", "", ""); // loads the provider here, not on an event loop
    }

    /// Whether the password matches. The stage fails with OVERLOADED if the check was rejected.
    ///
    /// @param hash null if the role does not exist or has no password
    CompletionStage<Boolean> verify(
            InetAddress address, String role, String password, @Nullable String hash) {
        Proof proof = new Proof(address, digest(role, hash == null ? DECOY_HASH : hash, password));
        if (proved.getIfPresent(proof) != null) {
            return CompletableFuture.completedStage(true);
        }
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        CompletableFuture<Boolean> earlier = pending.putIfAbsent(proof, result);
        if (earlier != null) {
            return earlier;
        }
        executor.submit(
                address,
                role,
                new FairExecutor.Task() {
                    @Override
                    public void run() {
                        try {
                            boolean isRight = check(proof, password, hash);
                            pending.remove(proof, result);
                            result.complete(isRight);
                        } catch (RuntimeException e) {
                            fail(e);
                        }
                    }

                    @Override
                    public void reject() {
                        fail(
                                new CqlException(
                                        ErrorCode.OVERLOADED,
                                        "Too many logins are waiting for a password check; retry later"));
                    }

                    private void fail(RuntimeException failure) {
                        pending.remove(proof, result);
                        result.completeExceptionally(failure);
                    }
                });
        return result;
    }

    private boolean check(Proof proof, String password, @Nullable String hash) {
        if (hash == null) {
            var _ = matches.test(password, DECOY_HASH);
            return false;
        }
        Proof anywhere = new Proof(null, proof.digest);
        if (proved.getIfPresent(anywhere) == null && !matches.test(password, hash)) {
            return false;
        }
        proved.put(anywhere, true);
        proved.put(proof, true);
        return true;
    }

    private String digest(String role, String hash, String password) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            String message = role.length() + ":" + role + hash + ":" + password;
            return HexFormat.of().formatHex(mac.doFinal(message.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has " + HMAC, e);
        }
    }
}
