package io.helenus.engine.replication.changefeed.horizon;

import io.helenus.engine.cluster.clock.ClockGuard;
import io.helenus.engine.cluster.messaging.LogLimiter;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.changefeed.capture.ChangeCapture;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.replication.write.MutationBatch;
import io.helenus.engine.replication.write.WriteCompletion;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.changefeed.ChangeKind;
import io.helenus.engine.storage.changefeed.ChangeMark;
import io.helenus.sstable.model.ByteWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adds a `load` event to every feed when the change clock is rewound, because new changes may then precede the position of a
/// consumer. The stored limit is lowered only after that, so a restart repeats an unfinished rewind. Any thread.
final class RewindEvents {
    private static final Logger LOG = LoggerFactory.getLogger(RewindEvents.class);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// Event times are rounded up to this, so that nodes and retries mostly write the same event.
    private static final long STEP_MICROS = TimeUnit.MINUTES.toMicros(1);

    private final StorageEngine storage;
    private final ChangeClock clock;
    private final ClockLimit limit;
    private final StampedWrites.Writer writer;
    private final CoordinatorEnvironment environment;
    private final LogLimiter logged;

    /// By table, the time that its unwritten event must follow. Guarded by this.
    private final Map<UUID, Long> pending = new HashMap<>(); // never iterated

    RewindEvents(
            StorageEngine storage,
            ChangeClock clock,
            ClockLimit limit,
            StampedWrites.Writer writer,
            CoordinatorEnvironment environment) {
        this.storage = storage;
        this.clock = clock;
        this.limit = limit;
        this.writer = writer;
        this.environment = environment;
        logged = new LogLimiter(environment.nanoTime());
    }

    /// @param abandoned the latest time before the rewind
    synchronized void record(long abandoned) {
        for (TableStore table : storage.tables()) {
            if (table.changeLog() != null) {
                UUID id = table.name().id();
                if (!pending.containsKey(id)) {
                    environment.timer().after(0, () -> attempt(id));
                }
                pending.merge(id, abandoned, Math::max);
            }
        }
        finishIfDone();
    }

    private void attempt(UUID table) {
        long time = eventTime(table);
        Callbacks.whenComplete(
                CompletableFuture.completedStage(table)
                        .thenComposeAsync(id -> write(id, time), environment.queued()),
                (_, failure) -> {
                    if (failure != null && logged.permits("rewind")) {
                        LOG.warn(
                                "Cannot add the load event for a corrected clock to the change feed of table {}; retrying. Cause: {}",
                                table,
                                Callbacks.cause(failure).getMessage());
                    }
                    if (failure != null || !complete(table, time)) {
                        environment.timer().after(RETRY_NANOS, () -> attempt(table));
                    }
                });
    }

    /// No fence checks the event, so it also has to be ahead of every tolerated clock.
    private synchronized long eventTime(UUID table) {
        long now = Math.max(clock.seen(), environment.clock().micros());
        long after = Math.max(pending.getOrDefault(table, now), now + ClockGuard.FUTURE_MICROS);
        return (after / STEP_MICROS + 1) * STEP_MICROS;
    }

    /// @return false if another rewind or a horizon may have passed the event meanwhile
    private synchronized boolean complete(UUID table, long time) {
        if (time <= Math.max(pending.getOrDefault(table, 0L), clock.seen())) {
            return false;
        }
        pending.remove(table);
        finishIfDone();
        return true;
    }

    private void finishIfDone() {
        if (pending.isEmpty()) {
            limit.rewind(clock);
            var _ = limit.write(clock.seen());
        }
    }

    /// Writes to the log directly. With a marked mutation, the replicas would reject the time or advance their clocks to it.
    private CompletionStage<Void> write(UUID id, long time) {
        ReplicatedTable table = environment.tables().apply(id);
        TableStore.ChangeLog rows = table == null ? null : table.store().changeLog();
        ReplicatedTable log =
                rows == null ? null : environment.tables().apply(rows.store().name().id());
        if (table == null || rows == null || log == null) {
            return CompletableFuture.completedStage(null); // the feed was removed
        }
        MutationBatch event = ChangeCapture.event(table, ChangeKind.LOAD);
        MutationBatch batch = new MutationBatch();
        for (int i = 0; i < event.count(); i++) {
            ByteWriter mutation = event.mutation(i);
            int mark = ChangeMark.find(mutation.array(), 0, mutation.length());
            ChangeMark.stamp(mutation.array(), mark, time, id.getLeastSignificantBits());
            batch.add(log, rows.rowOf(mutation.array(), 0, mark, mutation.length()));
        }
        CompletableFuture<Void> result = new CompletableFuture<>();
        WriteCompletion end =
                new WriteCompletion(ConsistencyLevel.QUORUM, WriteType.UNLOGGED_BATCH) {
                    @Override
                    protected void written() {
                        result.complete(null);
                    }

                    @Override
                    protected void notWritten(CqlException failure) {
                        result.completeExceptionally(failure);
                    }
                };
        return writer.write(batch, end) ? CompletableFuture.completedStage(null) : result;
    }
}
