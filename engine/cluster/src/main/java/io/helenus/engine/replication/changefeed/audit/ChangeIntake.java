package io.helenus.engine.replication.changefeed.audit;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replication.changefeed.horizon.ChangeOrder;
import io.helenus.engine.replication.replica.RecoveryGate;
import io.helenus.engine.replication.replica.ReplicaWriter;
import io.helenus.engine.replication.replica.WriteOrigin;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.schema.ChangeLogTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.WriteOutcome;
import io.helenus.engine.storage.changefeed.AuditRow;
import io.helenus.engine.storage.changefeed.ChangeId;
import io.helenus.engine.storage.changefeed.ChangeMark;
import io.helenus.engine.storage.changefeed.ChangeRecord;
import io.helenus.engine.storage.changefeed.ChangeStreams;
import io.helenus.engine.storage.coverage.Purpose;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.storage.write.Durability;
import io.helenus.sstable.file.CorruptSSTableException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Registers the audited changes that this replica stores, and notes those that are late. Any thread; a write that needs the disk
/// first continues on the coordinator's executor.
final class ChangeIntake implements ReplicaWriter.ChangeCheck {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeIntake.class);

    /// One change of a write.
    private static final class Arrival {
        final ReplicatedTable log;
        final long stream;
        final ChangeId id;
        final RecentChanges.Tally tally;

        /// Whether the replica has the change already, or has noted it as late.
        boolean isClassified;

        Arrival(ReplicatedTable log, long stream, ChangeId id, RecentChanges.Tally tally) {
            this.log = log;
            this.stream = stream;
            this.id = id;
            this.tally = tally;
        }
    }

    private final CoordinatorEnvironment environment;
    private final ChangeOrder order;
    private final RecentChanges recent;
    private final LocalLog local;
    private final ReplicaWriter writes;
    private final RecoveryGate gate;

    ChangeIntake(
            CoordinatorEnvironment environment,
            ChangeOrder order,
            RecentChanges recent,
            LocalLog local,
            ReplicaWriter writes,
            RecoveryGate gate) {
        this.environment = environment;
        this.order = order;
        this.recent = recent;
        this.local = local;
        this.writes = writes;
        this.gate = gate;
    }

    @Override
    public boolean isNeeded(WriteBatch batch, WriteOrigin origin) {
        for (int i = 0; i < batch.count(); i++) {
            if (batch.table(i).changeLog() != null || hasLogRows(batch.table(i), origin)) {
                return true;
            }
        }
        return false;
    }

    /// Streaming and a catch-up after lost writes restore what the range's replicas had in time, so their rows are not late.
    private boolean hasLogRows(TableStore table, WriteOrigin origin) {
        return (origin == WriteOrigin.REPAIR || origin == WriteOrigin.HINT)
                && ChangeLogTable.isLog(table.name().table())
                && gate.admits(table.name().id(), Purpose.CHANGE_FEED);
    }

    @Override
    public void check(
            WriteBatch batch,
            WriteOrigin origin,
            boolean isFenced,
            WriteCallback task,
            Consumer<WriteCallback> store) {
        Write write = new Write(isFenced, task);
        boolean mayRepeat = false;
        for (int i = 0; i < batch.count(); i++) {
            if (batch.table(i).changeLog() != null) {
                write.addMarked(batch, i);
            } else if (hasLogRows(batch.table(i), origin)) {
                write.addLogRows(batch, i);
                mayRepeat = true;
            }
        }
        if (write.arrivals.isEmpty()) {
            store.accept(task);
        } else if (!mayRepeat && write.isOrdinary()) {
            store.accept(write);
        } else {
            Callbacks.whenComplete(
                    order.loaded().thenComposeAsync(_ -> write.prepare(), environment.queued()),
                    (_, failure) -> {
                        if (failure == null) {
                            store.accept(write);
                        } else {
                            write.end(Callbacks.cause(failure));
                        }
                    });
        }
    }

    private final class Write implements WriteCallback {
        final List<Arrival> arrivals = new ArrayList<>(1);
        private final boolean isFenced;
        private final WriteCallback task;

        Write(boolean isFenced, WriteCallback task) {
            this.isFenced = isFenced;
            this.task = task;
        }

        void addMarked(WriteBatch batch, int part) {
            byte[] array = batch.array(part);
            int mark = ChangeMark.find(array, batch.offset(part), batch.length(part));
            TableStore.ChangeLog log = batch.table(part).changeLog();
            if (mark != ChangeMark.NONE
                    && ChangeMark.isAudited(array, mark)
                    && log != null
                    && log.isOpen()) {
                add(log.store(), ChangeMark.stream(array, mark), ChangeMark.id(array, mark));
            }
        }

        void addLogRows(WriteBatch batch, int part) {
            byte[] array = batch.array(part);
            MutationReader in =
                    new MutationReader().wrap(array, batch.offset(part), batch.length(part));
            ChangeRecord record = new ChangeRecord();
            for (var each = in.next(); each != MutationReader.Operation.END; each = in.next()) {
                ChangeId id =
                        each == MutationReader.Operation.ENTRY
                                ? ChangeStreams.idAt(array, in.positionOffset())
                                : null;
                if (id != null
                        && id.time() >= 0
                        && record.wrap(array, in.valueOffset(), in.valueLength())
                        && record.isAudited()) {
                    add(batch.table(part), in.token(), id);
                }
            }
        }

        private void add(TableStore store, long stream, ChangeId id) {
            switch (environment.tables().lookup(store.name().id())) {
                case Lookup.Open(ReplicatedTable log) ->
                        arrivals.add(
                                new Arrival(
                                        log,
                                        stream,
                                        id,
                                        recent.begin(log.id(), stream, id.time())));
                // Its store was open just now, so the log is being dropped.
                case Lookup.Ended(_), Lookup.NotYetKnown(_), Lookup.Unavailable(_) -> {}
            }
        }

        /// Whether nothing has to be read or written first.
        boolean isOrdinary() {
            for (Arrival each : arrivals) {
                if (!order.isLoaded()
                        || !order.checkpoint().covers(each.id.time())
                        || isLate(each)) {
                    return false;
                }
            }
            return true;
        }

        private boolean isLate(Arrival arrival) {
            return order.isLate(arrival.log, arrival.id.time(), isFenced);
        }

        /// The notes and the checkpoint precede the changes, so that a crash cannot leave a change without them.
        CompletionStage<Void> prepare() {
            var _ = order.checkpoint().load();
            classifyRepeats();
            long oldest = arrivals.stream().mapToLong(each -> each.id.time()).min().orElseThrow();
            return order.checkpoint().lower(oldest).thenCompose(_ -> noteLate());
        }

        /// Batchlog replay and repair also send changes that the replica has stored in time.
        private void classifyRepeats() {
            Map<Map.Entry<TableStore, Long>, List<Arrival>> byStream = new LinkedHashMap<>();
            arrivals.forEach(each ->
                    byStream.computeIfAbsent(
                                    Map.entry(each.log.store(), each.stream),
                                    _ -> new ArrayList<>())
                            .add(each));
            byStream.forEach((stream, all) -> {
                try {
                    Set<ChangeId> stored =
                            local.existing(
                                    stream.getKey(),
                                    stream.getValue(),
                                    all.stream().map(each -> each.id).toList());
                    all.forEach(each -> each.isClassified = stored.contains(each.id));
                } catch (CorruptSSTableException e) {
                    // The write may be the one that replaces the damaged rows.
                    LOG.debug(
                            "Cannot look up changes in {}; they count as new", stream.getKey(), e);
                }
            });
        }

        private CompletionStage<Void> noteLate() {
            WriteBatch notes = new WriteBatch();
            for (Arrival each : arrivals) {
                AuditedFeed feed =
                        each.isClassified || !isLate(each)
                                ? null
                                : AuditedFeed.find(environment.tables(), each.log.id());
                if (feed != null) {
                    each.isClassified = true;
                    notes.add(
                            each.log.store(),
                            feed.mutation(
                                    each.stream, AuditRow.late(each.id, environment.hostId())));
                }
            }
            CompletableFuture<Void> written = new CompletableFuture<>();
            WriteCallback later =
                    WriteCallback.of(() -> written.complete(null), written::completeExceptionally);
            if (notes.count() == 0
                    || writes.write(notes, Durability.CONFIGURED, later) == WriteOutcome.APPLIED) {
                written.complete(null);
            }
            return written;
        }

        @Override
        public void applied() {
            if (isFenced) { // it has passed the fence, and is about to be acknowledged
                end(null);
            } else {
                endAfterNotes(null);
            }
        }

        /// The change may be stored nevertheless.
        @Override
        public void failed(Throwable failure) {
            endAfterNotes(failure);
        }

        /// A consumer may have passed the change while it was being written.
        private void endAfterNotes(@Nullable Throwable failure) {
            Callbacks.whenComplete(
                    CompletableFuture.completedStage(null).thenCompose(_ -> noteLate()),
                    (_, unnoted) -> {
                        Throwable first =
                                failure != null || unnoted == null
                                        ? failure
                                        : Callbacks.cause(unnoted);
                        end(first);
                    });
        }

        void end(@Nullable Throwable failure) {
            arrivals.forEach(
                    each -> each.tally.end(each.id, failure == null && !each.isClassified));
            if (failure == null) {
                task.applied();
            } else {
                task.failed(failure);
            }
        }

        @Override
        public boolean isExpired() {
            return task.isExpired();
        }
    }
}
