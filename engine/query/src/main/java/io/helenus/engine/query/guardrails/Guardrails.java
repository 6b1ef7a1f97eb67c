package io.helenus.engine.query.guardrails;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.engine.util.metrics.LineBudget;
import io.helenus.engine.util.metrics.LogText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The guardrails in force on a node. Any thread.
public final class Guardrails {
    private static final Logger LOG = LoggerFactory.getLogger(Guardrails.class);
    private static final int LINES_PER_MINUTE = 10;
    private static final int LOGGED_CHARS_MAX = 400;

    private final LineBudget lines;
    private GuardrailLimits limits; // guarded by this
    private Consumer<GuardrailLimits> listener = _ -> {}; // guarded by this

    /// Null while there is nothing to check, so that a request pays for one volatile read.
    private volatile @Nullable GuardrailLimits active;

    private volatile long aheadMicrosMax;

    public Guardrails(GuardrailLimits limits, MonotonicClock nanoTime) {
        lines = new LineBudget(LINES_PER_MINUTE, nanoTime);
        this.limits = limits;
        active = limits.isEmpty() ? null : limits;
        aheadMicrosMax = limits.aheadMicrosMax();
    }

    public synchronized GuardrailLimits limits() {
        return limits;
    }

    /// Sets the one listener to [#update], and passes it the current limits.
    public synchronized void onChange(Consumer<GuardrailLimits> changed) {
        listener = changed;
        changed.accept(limits);
    }

    public synchronized void update(GuardrailLimits changed) {
        limits = changed;
        listener.accept(limits);
        active = limits.isEmpty() ? null : limits;
        aheadMicrosMax = limits.aheadMicrosMax();
    }

    /// The check for one request; null if no guardrail is configured.
    ///
    /// @param client its address, for the log
    public @Nullable GuardrailCheck check(String client) {
        return check(client, null);
    }

    /// The same for a client that may have logged in.
    public @Nullable GuardrailCheck check(String client, @Nullable String role) {
        GuardrailLimits current = active;
        return current == null ? null : new GuardrailCheck(this, current, client, role);
    }

    /// Applies `maximum_timestamp_fail_threshold` to a timestamp that a client has sent. It is on by default, and applies
    /// to superusers too, so it is not part of a [GuardrailCheck]. All times are microseconds.
    public void checkTimestamp(
            String client, @Nullable String role, String table, long timestamp, long now) {
        long max = aheadMicrosMax;
        if (max == Threshold.NONE || timestamp <= now + max) {
            return;
        }
        Threshold guardrail = Threshold.MAXIMUM_TIMESTAMP;
        String text =
                GuardrailCheck.violation(
                        guardrail.title(),
                        "%s. The timestamp means %s, but the coordinator's clock shows %s"
                                .formatted(
                                        guardrail.message(true, table, timestamp, now + max),
                                        Instant.EPOCH.plus(timestamp, ChronoUnit.MICROS),
                                        Instant.EPOCH.plus(now, ChronoUnit.MICROS)));
        log(client, role, text);
        throw CqlException.invalid(text);
    }

    void log(String client, @Nullable String role, String violation) {
        if (lines.take()) {
            LOG.warn(
                    "Request from {}: {}{}",
                    client,
                    LogText.line(violation, LOGGED_CHARS_MAX),
                    role == null ? "" : "; role " + LogText.role(role));
        }
    }
}
