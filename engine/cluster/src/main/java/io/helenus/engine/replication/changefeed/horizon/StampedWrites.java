package io.helenus.engine.replication.changefeed.horizon;

import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.fairness.ScheduledLevel;
import io.helenus.engine.cluster.placement.ClusterEpochs;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.changefeed.capture.Audience;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.replication.request.ClientErrors;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.replication.write.MutationBatch;
import io.helenus.engine.replication.write.WriteCompletion;
import io.helenus.engine.schema.options.DecisionScope;
import io.helenus.engine.storage.changefeed.ChangeMark;
import io.helenus.engine.util.tracing.Trace;
import io.helenus.sstable.model.ByteWriter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Gives the changes of a plain write or batch their time, and holds the horizon below it until the write has ended. Any
/// thread; nothing blocks.
public final class StampedWrites {
    /// Writes a batch whose changes are stamped.
    @FunctionalInterface
    public interface Writer {
        /// @param end called if this returns false
        /// @return whether the write is done
        boolean write(MutationBatch batch, WriteCompletion end);
    }

    private final ChangeClock clock;
    private final ClockLimit limit;
    private final HorizonReplica local;
    private final ClockRounds clocks;
    private final ClientErrors errors;
    private final ClusterEpochs epochs;
    private final long origin;

    StampedWrites(HorizonFinder.Shared shared, ClockLimit limit, ClientErrors errors, long origin) {
        clock = shared.clock();
        local = shared.local();
        clocks = shared.clocks();
        epochs = shared.environment().epochs();
        this.limit = limit;
        this.errors = errors;
        this.origin = origin;
    }

    /// Whether a mutation has a change that lacks its time.
    public static boolean needsStamp(ReplicatedTable table, ByteWriter mutation) {
        int mark = table.findChange(mutation.array(), 0, mutation.length());
        return mark != ChangeMark.NONE
                && ChangeMark.time(mutation.array(), mark) == ChangeMark.UNSTAMPED;
    }

    public static boolean needsStamp(MutationBatch batch) {
        for (int i = 0; i < batch.count(); i++) {
            if (needsStamp(batch.table(i), batch.mutation(i))) {
                return true;
            }
        }
        return false;
    }

    /// Sets the time of all changes of a batch, in place, and marks those that a consumer could miss for the audit.
    ///
    /// @param held the level of their hold; null without one
    void stamp(MutationBatch batch, long time, @Nullable ConsistencyLevel held) {
        boolean audits = epochs.featureLevel() >= FeatureLevel.AUDITED_CHANGES;
        for (int i = 0; i < batch.count(); i++) {
            ReplicatedTable table = batch.table(i);
            ByteWriter mutation = batch.mutation(i);
            int mark = table.findChange(mutation.array(), 0, mutation.length());
            if (mark == ChangeMark.NONE) {
                continue;
            }
            ChangeMark.stamp(mutation.array(), mark, time, origin);
            if (!audits
                    || table.replicas().areHereOnly()
                    || table.scope() != DecisionScope.CLUSTER) {
                continue;
            }
            if (held == null && !ChangeMark.isEvent(mutation.array(), mark)) {
                ChangeMark.audit(mutation.array(), mark);
            } else if (table.replicas().spansDatacenters()) {
                // An event is repeated until a quorum has it.
                Audience certain =
                        Audience.of(
                                table.replicas(), held == null ? ConsistencyLevel.QUORUM : held);
                ChangeMark.auditExcept(mutation, mark, certain.tag());
                batch.mutationsChanged();
            }
        }
    }

    /// A change time that holds the horizon back until it is closed.
    public final class Reservation implements AutoCloseable {
        private final ChangeClock.Ticket ticket = clock.begin();

        private Reservation() {}

        public void stamp(MutationBatch batch) {
            StampedWrites.this.stamp(batch, ticket.time, null);
        }

        @Override
        public void close() {
            ticket.end();
        }
    }

    /// Takes the time of a write to one partition before its mutation is known. Unlike the other methods, it blocks.
    ///
    /// @throws CqlException if too few replicas respond
    public Reservation reserve(ReplicatedTable table, long token, ConsistencyLevel level) {
        var _ = BlockingWaiter.resultOf(local.loaded());
        if (!table.replicas().areHereOnly()) {
            Quorums quorums = new Quorums(level);
            quorums.add(table.replicas(), token, true);
            CompletableFuture<Boolean> isMet = new CompletableFuture<>();
            clocks.run(quorums, isMet::complete);
            if (!Boolean.TRUE.equals(BlockingWaiter.resultOf(isMet))) {
                throw quorums.timeout(errors, WriteType.SIMPLE);
            }
        }
        return new Reservation();
    }

    /// @param batch borrowed until this returns
    /// @param end called if this returns false
    /// @return whether the write is done
    public boolean write(MutationBatch batch, WriteCompletion end, Writer writer) {
        return new Write(batch, end, writer).begin();
    }

    /// One write. Each step returns whether the write is done; a step that has to wait continues through [#resume].
    private final class Write extends WriteCompletion {
        private final WriteCompletion end;
        private final Writer writer;
        private MutationBatch batch;
        private boolean isBorrowed = true;
        private @Nullable Trace trace;
        private @Nullable ScheduledLevel serviceLevel;
        private volatile ChangeClock.@Nullable Ticket ticket;
        private volatile boolean isReplicated;

        Write(MutationBatch batch, WriteCompletion end, Writer writer) {
            super(end.consistency(), end.type());
            this.batch = batch;
            this.end = end;
            this.writer = writer;
        }

        boolean begin() {
            if (!local.isLoaded()) {
                return after(local.loaded(), this::begin);
            }
            Quorums quorums = batch.isHereOnly() ? null : quorums();
            if (quorums == null || quorums.areMetByThisNode()) {
                return stamp();
            }
            Trace.tell(() -> "Reading the change feed clocks of the replicas");
            detach();
            clocks.run(quorums, isMet -> resume(() -> clocksRead(quorums, isMet)));
            return false;
        }

        /// Null at `ANY`, where no replica has to respond.
        private @Nullable Quorums quorums() {
            if (consistency() == ConsistencyLevel.ANY) {
                return null;
            }
            Quorums quorums = new Quorums(consistency());
            for (int i = 0; i < batch.count(); i++) {
                ReplicatedTable table = batch.table(i);
                ByteWriter mutation = batch.mutation(i);
                if (!table.replicas().areHereOnly() && needsStamp(table, mutation)) {
                    long token = ChangeMark.token(mutation.array(), 0, mutation.length());
                    quorums.add(table.replicas(), token, true);
                }
            }
            return quorums;
        }

        private boolean clocksRead(Quorums quorums, boolean isMet) {
            if (!isMet) {
                throw quorums.timeout(errors, type());
            }
            // Other replicas may have been read from in between, and have no fence below that.
            return quorums.areCurrent() ? stamp() : begin();
        }

        private boolean stamp() {
            ChangeClock.Ticket begun = clock.begin();
            ticket = begun;
            StampedWrites.this.stamp(batch, begun.time, null);
            CompletionStage<Void> stored = batch.isHereOnly() ? limit.write(begun.time) : null;
            return stored == null ? send() : after(stored, this::send);
        }

        private boolean send() {
            boolean isDone;
            try {
                isDone = writer.write(batch, this);
            } catch (RuntimeException | Error e) {
                settled();
                throw e;
            }
            if (isDone) {
                acknowledge();
            }
            return isDone;
        }

        private boolean after(CompletionStage<Void> stage, BooleanSupplier step) {
            detach();
            Callbacks.whenComplete(
                    stage,
                    (_, failure) -> {
                        if (failure == null) {
                            resume(step);
                        } else {
                            notWritten(
                                    errors.ofWrite(
                                            Callbacks.cause(failure), consistency(), type()));
                        }
                    });
            return false;
        }

        /// Takes what the write needs to continue on another thread.
        private void detach() {
            if (isBorrowed) {
                isBorrowed = false;
                batch = batch.copy();
                trace = Trace.current();
                serviceLevel = ScheduledLevel.current();
            }
        }

        private void resume(BooleanSupplier step) {
            Runnable run = () -> take(step);
            Trace traced = trace;
            Runnable inTrace = traced == null ? run : () -> traced.run(run);
            if (serviceLevel == null) {
                inTrace.run();
            } else {
                serviceLevel.run(inTrace);
            }
        }

        private void take(BooleanSupplier step) {
            try {
                if (!step.getAsBoolean()) {
                    return;
                }
            } catch (RuntimeException e) {
                end.failed(e);
                return;
            }
            end.applied();
        }

        private void acknowledge() {
            ChangeClock.Ticket open = ticket;
            if (open != null && isReplicated) {
                open.acknowledge();
            } else {
                settled();
            }
        }

        @Override
        public void acknowledgedBy(ReplicaNode replica) {
            end.acknowledgedBy(replica);
        }

        @Override
        public void replicating() {
            isReplicated = true;
        }

        @Override
        protected void written() {
            acknowledge();
            end.applied();
        }

        @Override
        protected void notWritten(CqlException failure) {
            settled();
            end.failed(failure);
        }

        @Override
        public void settled() {
            ChangeClock.Ticket open = ticket;
            if (open != null) {
                open.end();
            }
        }
    }
}
