package io.helenus.tools.command.trigger;

import io.helenus.engine.util.background.Backoff;
import io.helenus.tools.command.trigger.TriggerMetrics.Fate;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Sends the batches of one shard, and decides what follows a failure. One thread.
///
/// A failed batch is halved until the failing record is alone. Only the failures of a known record count as its attempts, so
/// neither its neighbours nor the records of an outage become dead letters.
final class Delivery {
    private static final long FIRST_BACKOFF_MILLIS = 100;

    /// The limit for a record that is too large, if `--max-attempts` sets none. No retry would make it smaller.
    private static final int OVERSIZE_ATTEMPTS = 12;

    private final TriggerContext context;
    private final int shard;
    private final Lease lease;
    private final Consumer<String> log;
    private final Backoff backoff;
    private int recordsMax;

    // Of the first record that is not done.
    private int attempts;
    private int failures;

    Delivery(TriggerContext context, int shard, Lease lease, Consumer<String> log) {
        this.context = context;
        this.shard = shard;
        this.lease = lease;
        this.log = log;
        long maxMillis = context.options().maxBackoffMillis;
        backoff = Backoff.ofMillis(Math.min(FIRST_BACKOFF_MILLIS, maxMillis), maxMillis);
        recordsMax = context.options().batchSize;
    }

    /// The limit of the next batch.
    int recordsMax() {
        return recordsMax;
    }

    /// Makes one attempt, after the backoff of the previous one.
    ///
    /// @return the number of records at the start of the batch that are delivered or dead letters
    int send(List<EventRecord> batch) throws InterruptedException {
        return send(batch, true);
    }

    /// As [#send], for a truncation or a load, which never becomes a dead letter.
    int sendBarrier(EventRecord record) throws InterruptedException {
        return send(List.of(record), false);
    }

    private int send(List<EventRecord> batch, boolean mayGiveUp) throws InterruptedException {
        if (failures > 0) {
            Thread.sleep(
                    Duration.ofNanos(
                            backoff.jitteredNanos(failures - 1, context.environment().random())));
        }
        Outcome outcome = post(batch);
        context.metrics().count(outcome.kind());
        if (outcome.done() > 0) {
            context.metrics().count(Fate.DELIVERED, outcome.done());
            attempts = 0;
            failures = 0;
        }
        if (outcome.kind() == Outcome.Kind.SUCCESS) {
            recordsMax = Math.min(2 * recordsMax, context.options().batchSize);
            return outcome.done();
        }
        if (outcome.kind() == Outcome.Kind.UNAVAILABLE) {
            failures++;
            log.accept(
                    "%s is unavailable: %s; retrying"
                            .formatted(context.endpoint(), outcome.reason()));
            return 0;
        }
        if (outcome.kind() == Outcome.Kind.BATCH_FAILED && batch.size() > 1) {
            failures = 1;
            recordsMax = batch.size() / 2;
            log.accept(
                    "a batch of %s records failed: %s; retrying in halves"
                            .formatted(batch.size(), outcome.reason()));
            return 0;
        }
        return outcome.done() + (fail(batch.get(outcome.done()), outcome, mayGiveUp) ? 1 : 0);
    }

    private Outcome post(List<EventRecord> batch) throws InterruptedException {
        context.requests().acquire();
        try {
            lease.awaitValid();
            return context.endpoint().post(batch);
        } finally {
            context.requests().release();
        }
    }

    /// @return whether the record has become a dead letter
    private boolean fail(EventRecord record, Outcome outcome, boolean mayGiveUp)
            throws InterruptedException {
        attempts++;
        failures = attempts;
        recordsMax = 1;
        String failure =
                "record %s failed in attempt %s: %s"
                        .formatted(record.id(), attempts, outcome.reason());
        if (!mayGiveUp || !isExhausted(record, outcome)) {
            log.accept(failure + "; retrying");
            return false;
        }
        String error =
                outcome.reason() + (outcome.detail().isEmpty() ? "" : ": " + outcome.detail());
        context.retries()
                .run(_ -> {
                    context.state().addDeadLetter(context.trigger(), shard, record, error);
                    return true;
                });
        log.accept(failure + "; stored it in trigger_dead_letters");
        context.metrics().count(Fate.DEAD_LETTER, 1);
        attempts = 0;
        failures = 0;
        return true;
    }

    private boolean isExhausted(EventRecord record, Outcome outcome) {
        int limit = context.options().maxAttempts;
        if (limit > 0) {
            return attempts >= limit;
        }
        // A server may close the connection instead of sending 413.
        boolean isOversize = outcome.isTooLarge() || record.json().length > Endpoint.BODY_BYTES_MAX;
        return isOversize && attempts >= OVERSIZE_ATTEMPTS;
    }
}
