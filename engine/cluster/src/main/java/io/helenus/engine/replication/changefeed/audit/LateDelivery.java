package io.helenus.engine.replication.changefeed.audit;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.replication.changefeed.capture.Audience;
import io.helenus.engine.replication.changefeed.capture.ChangeCapture;
import io.helenus.engine.replication.changefeed.capture.LateChange;
import io.helenus.engine.replication.changefeed.horizon.StampedWrites;
import io.helenus.engine.replication.read.ReadExecutor;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.replication.write.FutureCompletion;
import io.helenus.engine.replication.write.MutationBatch;
import io.helenus.engine.replication.write.ReplicatedWrites;
import io.helenus.engine.storage.changefeed.AuditRow;
import io.helenus.engine.storage.changefeed.ChangeId;
import io.helenus.engine.storage.changefeed.ChangeKind;
import io.helenus.engine.storage.changefeed.ChangeMark;
import io.helenus.engine.storage.changefeed.ChangeRecord;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.sstable.model.ByteWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs again, at the present, the changes that consumers may have missed. Any thread that may block.
final class LateDelivery {
    private static final Logger LOG = LoggerFactory.getLogger(LateDelivery.class);

    /// Concurrent writes share their fsyncs.
    private static final int CONCURRENCY = 32;

    record Owed(long stream, LocalLog.Change change, Audience audience) {}

    /// An event has a copy in every stream, but is repeated as a whole.
    private record Event(UUID log, ChangeId id, Audience audience) {}

    private final CoordinatorEnvironment environment;
    private final StampedWrites stamps;
    private final StampedWrites.Writer writer;
    private final ReplicatedWrites repairs;
    private final Supplier<ReadExecutor> reads;
    private final Consumer<RuntimeException> onFailure;
    private final LongAdder delivered = new LongAdder();
    private final Set<Event> repeatedEvents = ConcurrentHashMap.newKeySet(); // never iterated

    LateDelivery(
            CoordinatorEnvironment environment,
            StampedWrites stamps,
            StampedWrites.Writer writer,
            ReplicatedWrites repairs,
            Supplier<ReadExecutor> reads,
            Consumer<RuntimeException> onFailure) {
        this.environment = environment;
        this.stamps = stamps;
        this.writer = writer;
        this.repairs = repairs;
        this.reads = reads;
        this.onFailure = onFailure;
    }

    long delivered() {
        return delivered.sum();
    }

    /// To be called at the end of a round.
    void forgetEvents() {
        repeatedEvents.clear();
    }

    /// @return those that have to be tried again
    List<Owed> deliver(AuditedFeed feed, List<Owed> owed) {
        Queue<Owed> left = new ConcurrentLinkedQueue<>(owed);
        var running = new CompletableFuture<?>[Math.min(CONCURRENCY, owed.size())];
        Arrays.setAll(
                running,
                _ ->
                        CompletableFuture.runAsync(
                                () -> deliverUntilFailure(feed, left), environment.queued()));
        var _ = BlockingWaiter.resultOf(CompletableFuture.allOf(running));
        return List.copyOf(left);
    }

    private void deliverUntilFailure(AuditedFeed feed, Queue<Owed> left) {
        for (Owed next = left.poll(); next != null; next = left.poll()) {
            try {
                deliver(feed, next);
            } catch (RuntimeException e) {
                left.add(next);
                onFailure.accept(e);
                return;
            }
        }
    }

    private void deliver(AuditedFeed feed, Owed owed) {
        environment.clock().requireInSync(); // the change gets its time from the system clock
        ReplicatedTable table = feed.base();
        ChangeId id = owed.change.id();
        ChangeKind kind = owed.change.record().kind();
        if (kind == ChangeKind.WRITE) {
            deliverWrite(feed, owed);
        } else if (!repeatedEvents.contains(new Event(feed.log().id(), id, owed.audience))) {
            writeEvent(ChangeCapture.repeatedEvent(table, kind, id), owed);
            repeatedEvents.add(new Event(feed.log().id(), id, owed.audience));
        }
        ByteWriter note = feed.mutation(owed.stream, AuditRow.delivered(id, owed.audience.tag()));
        write(new MutationBatch().add(feed.log(), note), owed.audience.level());
    }

    private void deliverWrite(AuditedFeed feed, Owed owed) {
        ReplicatedTable table = feed.base();
        ChangeRecord original = owed.change.record();
        ConsistencyLevel level = owed.audience.level();
        ConsistencyLevel readLevel = repeatWrite(feed, owed) ? level : ConsistencyLevel.ALL;
        // The time precedes the read, so that the rows include every earlier change that has been
        // acknowledged.
        try (StampedWrites.Reservation time = stamps.reserve(table, original.token(), level);
                ReadExecutor rows = reads.get()) {
            ByteWriter change =
                    LateChange.of(
                            table.onExistingReplicas(),
                            original,
                            command -> rows.open(command, readLevel, true),
                            TimeUnit.MICROSECONDS.toSeconds(environment.clock().micros()),
                            audienceOf(owed));
            if (change != null) {
                MutationBatch batch = new MutationBatch().add(table, change);
                time.stamp(batch);
                write(batch, level);
                delivered.increment();
            }
        } catch (CqlException e) {
            if (e.code() != ErrorCode.INVALID) {
                throw e;
            }
            LOG.warn(
                    "The change feed of {} gets a load event instead of a late write: {}",
                    table.store(),
                    e.getMessage());
            writeEvent(ChangeCapture.event(table, ChangeKind.LOAD), owed);
        }
    }

    /// The rows must be read from a replica that has the write, and a repair may have copied only its change.
    ///
    /// @return whether a quorum has it now
    private boolean repeatWrite(AuditedFeed feed, Owed owed) {
        long now = environment.clock().micros();
        if (feed.base().replicas().areHereOnly() || !feed.canRepeat(owed.change.id(), now)) {
            return false;
        }
        ByteWriter write = LateChange.copy(owed.change.record().delta(new MutationReader()));
        FutureCompletion end = new FutureCompletion(owed.audience.level(), WriteType.SIMPLE);
        if (!repairs.repeat(
                feed.base(), write, AuditedFeed.ageSeconds(owed.change.id(), now), end)) {
            var _ = BlockingWaiter.resultOf(end.result);
        }
        return true;
    }

    private static long audienceOf(Owed owed) {
        ChangeRecord original = owed.change.record();
        return original.isGuaranteed() || original.audience() == ChangeMark.EVERYONE
                ? owed.audience.tag()
                : original.audience();
    }

    private void writeEvent(MutationBatch event, Owed owed) {
        for (int i = 0; i < event.count(); i++) {
            ChangeMark.restrict(event.mutation(i), audienceOf(owed));
        }
        event.mutationsChanged();
        write(event, owed.audience.level());
    }

    private void write(MutationBatch batch, ConsistencyLevel level) {
        FutureCompletion end = new FutureCompletion(level, WriteType.UNLOGGED_BATCH);
        if (!writer.write(batch, end)) {
            var _ = BlockingWaiter.resultOf(end.result);
        }
    }
}
