package io.helenus.engine.replication.view.update;

import io.helenus.engine.cluster.placement.RequestTimeouts;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replication.batchlog.BatchIds;
import io.helenus.engine.replication.batchlog.Batchlog;
import io.helenus.engine.replication.replica.GroupCallback;
import io.helenus.engine.replication.replica.GroupCommit;
import io.helenus.engine.replication.replica.PartitionLocks;
import io.helenus.engine.replication.replica.PartitionLocks.Turn;
import io.helenus.engine.replication.replica.ViewMaintenance;
import io.helenus.engine.replication.replica.protocol.RequestDroppedException;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.view.update.ViewUpdateSender.Sending;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.engine.storage.AttachedViews;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.WriteOutcome;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.util.clock.WallClock;
import io.helenus.engine.util.threads.StripedPool;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RestartException;
import io.helenus.sstable.model.RowKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies writes to tables that have materialized views. It computes the view updates under the partition locks and
/// writes them in the same commit log record as the base write, so a crash keeps both or neither. Writes that wait
/// for a lock share a record ([GroupCommit]).
///
/// These locks are separate from the partition locks of LWTs and counters. The lock order is fixed: a holder of one of
/// those may wait for one of these, never the reverse. Any thread.
public final class BaseTableWriter implements ViewMaintenance {
    private static final Logger LOG = LoggerFactory.getLogger(BaseTableWriter.class);
    private static final int MICROS = 1_000_000;
    private static final UUID PAXOS = SystemSchema.paxos().id();

    private final StorageEngine storage;
    private final PartitionLocks queues;
    private final GroupCommit<Queued> groups;
    private final PartitionLocks memory;

    /// One lock for each table, which [IncomingBaseRows] holds while its gate is closed. A waiter holds no partition lock.
    private final PartitionLocks gates;

    private final Executor executor;
    private final WallClock wallMicros;
    private final StripedPool<ReadContext> idle = new StripedPool<>();
    private final List<IncomingBaseRows> recording = new CopyOnWriteArrayList<>();
    private LargeBaseWrite.Place place; // set before the first write

    /// [#passTo] has to be called before the first write.
    @SuppressWarnings("NullAway.Init")
    public BaseTableWriter(StorageEngine storage, CoordinatorEnvironment environment) {
        this.storage = storage;
        executor = environment.queued();
        wallMicros = environment.wallMicros();
        queues = environment.newLocks(RequestTimeouts::write);
        groups = new GroupCommit<>(queues, storage::recordBytesMax, this::writeGroup);
        memory = environment.newLocks(RequestTimeouts::write);
        gates = environment.newLocks(RequestTimeouts::write);
    }

    public void passTo(ViewUpdateSender replicas, Batchlog batchlog, BatchIds ids) {
        place = new LargeBaseWrite.Place(storage, replicas, batchlog, ids, executor, memory);
    }

    @Override
    public WriteOutcome write(WriteBatch batch, Durability durability, WriteCallback later) {
        Turn turn = queues.tryEnter(GroupCommit.tokens(batch));
        if (turn == null) {
            groups.enqueue(new Queued(batch.copy(), durability, later));
            return WriteOutcome.LATER;
        }
        boolean isOver = true;
        try {
            TableStore gated = gatedTable(batch);
            if (gated != null) {
                enqueueAfterGate(gated, new Queued(batch.copy(), durability, later));
                return WriteOutcome.LATER;
            }
            WriteOutcome outcome =
                    write(batch, durability, ReadMode.CACHED, new InTurn(turn, later));
            isOver = outcome == WriteOutcome.APPLIED;
            return outcome;
        } catch (RestartException _) { // nothing was written
            isOver = false;
            Queued write = new Queued(batch.copy(), durability, later);
            executor.execute(() -> groups.resume(write, turn));
            return WriteOutcome.LATER;
        } finally {
            if (isOver) {
                turn.end();
            }
        }
    }

    /// Takes all rows of a table away, and of those that follow it, between two writes. The table goes first, with a note of
    /// the others: if the process ends in between, its next start truncates these, too.
    @Override
    public CompletionStage<?> truncate(TableStore table) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        queues.enterAll(turn -> {
            Callbacks.whenComplete(
                    truncateAll(table),
                    (_, failure) -> {
                        turn.end(); // until now the rows could still be read
                        boolean _ =
                                failure == null
                                        ? done.complete(null)
                                        : done.completeExceptionally(failure);
                    });
        });
        return done;
    }

    private CompletionStage<Void> truncateAll(TableStore table) {
        try {
            AttachedViews followers = table.followers();
            List<UUID> ids = followers == null ? List.of() : followers.tables();
            List<TableStore> views = requireViews(table);
            return table.truncate(ids)
                    .thenCompose(_ -> truncate(views))
                    .thenRunAsync(() -> endTruncations(table), executor);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static CompletableFuture<Void> truncate(List<TableStore> views) {
        return CompletableFuture.allOf(
                views.stream().map(TableStore::truncate).toArray(CompletableFuture[]::new));
    }

    /// The views that have not been dropped. Throws unless all of them are open.
    private List<TableStore> requireViews(TableStore base) {
        AttachedViews views = base.followers();
        List<UUID> ids = views == null ? List.of() : views.tables();
        return ids.stream()
                .map(storage::lookup)
                .filter(view -> !view.hasEnded())
                .map(Lookup::orElseRefuseWrite)
                .toList();
    }

    private static void endTruncations(TableStore table) {
        try {
            table.endTruncations();
        } catch (IOException e) {
            LOG.warn(
                    "Cannot record the end of the truncation of table {}; its views are truncated and rebuilt at the next start",
                    table,
                    e);
        }
    }

    /// Builds the next part of a view from the existing base rows.
    ///
    /// @param from key of the first row, or what it begins with
    /// @return the view updates, once they are written locally
    public CompletionStage<AttachedViews.Existing> tell(
            TableStore table, UUID follower, byte[] from, long schemaEpoch) {
        CompletableFuture<AttachedViews.Existing> done = new CompletableFuture<>();
        Supplier<AttachedViews.Existing> rows = () -> existing(table, follower, from, schemaEpoch);
        long token = RowKeys.token(Arrays.copyOf(from, RowKeys.TOKEN_BYTES), 0);
        lockForBuild(table, token, turn -> buildPart(table, rows, turn, done));
        return done;
    }

    /// Holding any partition lock excludes a truncation.
    private void lockForBuild(TableStore table, long token, PartitionLocks.Task build) {
        queues.enter(
                turn -> {
                    if (recording.stream().noneMatch(each -> each.delaysBuildOf(table))) {
                        build.run(turn);
                        return;
                    }
                    turn.end();
                    enterGate(
                            table,
                            gate -> {
                                gate.end();
                                lockForBuild(table, token, build);
                            });
                },
                token);
    }

    private void buildPart(
            TableStore table,
            Supplier<AttachedViews.Existing> rows,
            Turn turn,
            CompletableFuture<AttachedViews.Existing> done) {
        if (!storage.mayWrite()) {
            storage.whenMayWrite(() -> executor.execute(() -> buildPart(table, rows, turn, done)));
            return;
        }
        try {
            AttachedViews.Existing existing = rows.get();
            List<AttachedViews.Write> updates =
                    place.replicas().ofReplicatedRows(table, existing.writes());
            new ViewUpdateWriter(
                            place,
                            updates,
                            new InTurn(
                                    turn,
                                    WriteCallback.of(
                                            () -> done.complete(existing),
                                            done::completeExceptionally)))
                    .begin();
        } catch (RuntimeException e) {
            turn.end();
            done.completeExceptionally(e);
        }
    }

    private AttachedViews.Existing existing(
            TableStore table, UUID follower, byte[] from, long schemaEpoch) {
        AttachedViews followers = table.followers();
        if (followers == null) {
            return new AttachedViews.Existing(List.of(), 0, null);
        }
        long now = wallMicros.getAsLong() / MICROS;
        ReadContext known = idle.poll();
        ReadContext context = known == null ? storage.newReadContext() : known;
        try {
            return followers.existing(table, follower, from, context, schemaEpoch, now);
        } finally {
            idle.add(context);
        }
    }

    /// Begins to prepare a table for SSTables of another replica.
    ///
    /// @param files have nothing outside the ranges, and stay open until the result is closed
    /// @param isObsolete whether their rows must not be written any more
    public IncomingBaseRows incoming(
            TableStore table, RangeSet ranges, List<SSTable> files, BooleanSupplier isObsolete) {
        IncomingBaseRows rows = new IncomingBaseRows(this, table, ranges, files, isObsolete);
        recording.add(rows);
        return rows;
    }

    void stopRecording(IncomingBaseRows rows) {
        recording.remove(rows);
    }

    /// Queues for a table's gate, without a timeout.
    void enterGate(TableStore table, PartitionLocks.Task task) {
        gates.enter(task, gateKey(table));
    }

    private static long gateKey(TableStore table) {
        return table.name().id().getLeastSignificantBits();
    }

    /// The table for whose gate a write has to wait; null if there is none. The caller holds the write's partition locks.
    private @Nullable TableStore gatedTable(WriteBatch batch) {
        if (!recording.isEmpty()) {
            for (IncomingBaseRows each : recording) {
                if (each.delays(batch)) {
                    return each.table();
                }
            }
        }
        return null;
    }

    private void enqueueAfterGate(TableStore table, Queued write) {
        gates.enter(
                gate -> {
                    gate.end();
                    groups.enqueue(write);
                },
                write::isExpired,
                write::failed,
                gateKey(table));
    }

    PartitionLocks locks() {
        return queues;
    }

    /// For a caller that holds the partition locks, and may block.
    CompletionStage<Void> writeDurably(WriteBatch batch) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        WriteCallback end =
                WriteCallback.of(() -> done.complete(null), done::completeExceptionally);
        writeLocked(batch, Durability.DURABLE, end, end::failed);
        return done;
    }

    /// Releases the partition locks when the write ends.
    record InTurn(Turn turn, WriteCallback callback) implements WriteCallback {
        @Override
        public void applied() {
            turn.end();
            callback.applied();
        }

        @Override
        public void failed(Throwable failure) {
            turn.end();
            callback.failed(failure);
        }

        @Override
        public boolean isExpired() {
            return callback.isExpired();
        }
    }

    /// A write that waits for its partition locks.
    private record Queued(WriteBatch batch, Durability durability, WriteCallback callback)
            implements GroupCommit.Member {
        /// A Paxos commit stays alone, because a backup takes each record for one commit. Its proposer has formed a group already.
        @Override
        public @Nullable Object groupKey() {
            for (int i = 0; i < batch.count(); i++) {
                if (batch.table(i).name().id().equals(PAXOS)) {
                    return null;
                }
            }
            return durability;
        }

        @Override
        public boolean isExpired() {
            return callback.isExpired();
        }

        @Override
        public void failed(Throwable failure) {
            callback.failed(failure);
        }
    }

    private void writeGroup(GroupCommit<Queued>.Group group) {
        List<Queued> members = group.members();
        TableStore gated = gatedTable(group.batch());
        if (gated != null) {
            group.turn().end();
            members.forEach(write -> enqueueAfterGate(gated, write));
            return;
        }
        WriteCallback end =
                new InTurn(
                        group.turn(),
                        new GroupCallback(members.stream().map(Queued::callback).toList()));
        writeLocked(group.batch(), members.getFirst().durability(), end, group::abort);
    }

    /// Applies writes that have acquired their partition locks.
    ///
    /// @param onRefusal called instead of `end` if the write cannot begin
    private void writeLocked(
            WriteBatch batch,
            Durability durability,
            WriteCallback end,
            Consumer<RuntimeException> onRefusal) {
        if (end.isExpired()) {
            end.failed(RequestDroppedException.expired());
            return;
        }
        if (!storage.mayWrite()) {
            Runnable again = () -> writeLocked(batch, durability, end, onRefusal);
            storage.whenMayWrite(() -> executor.execute(again));
            return;
        }
        WriteOutcome outcome;
        try {
            outcome = write(batch, durability, ReadMode.FILL, end);
        } catch (RuntimeException e) {
            onRefusal.accept(e);
            return;
        }
        if (outcome == WriteOutcome.APPLIED) {
            end.applied();
        }
    }

    private WriteOutcome write(
            WriteBatch batch, Durability durability, ReadMode mode, WriteCallback later) {
        while (true) {
            WriteBatch all = new WriteBatch();
            List<AttachedViews.Changes> changes = begin(batch, all);
            List<AttachedViews.Write> follow = next(changes, mode);
            if (!changes.isEmpty() || bytes(follow) > AttachedViews.PART_BYTES_MAX) {
                return writeInParts(batch, durability, mode, later);
            }
            Sending sending = place.replicas().add(follow, all, mode);
            if (!follow.isEmpty() && !ViewUpdateWriter.fits(all, storage)) {
                return writeInParts(batch, durability, mode, later);
            }
            WriteCallback end = sending == null ? later : sending.before(later);
            try {
                WriteOutcome outcome = storage.write(all, durability, end);
                if (sending != null && outcome == WriteOutcome.APPLIED) {
                    sending.begin();
                }
                return outcome;
            } catch (RuntimeException e) {
                if (!all.lacksFollowing()) {
                    throw e;
                }
                // A follower has come or gone: nothing was written.
            }
        }
    }

    /// Computes the view updates anew, so that none of them stays in memory while the write waits.
    private WriteOutcome writeInParts(
            WriteBatch batch, Durability durability, ReadMode mode, WriteCallback later) {
        if (mode == ReadMode.CACHED) {
            throw RestartException.WORK;
        }
        // A later failure leaves a batchlog entry, and each failed replay of it would add another.
        for (int i = 0; i < batch.count(); i++) {
            var _ = requireViews(batch.table(i));
            TableStore.ChangeLog log = batch.table(i).changeLog();
            if (log != null) {
                var _ = log.store();
            }
        }
        WriteBatch base = new WriteBatch();
        List<AttachedViews.Changes> changes = begin(batch, base);
        Runnable restart =
                () -> executor.execute(() -> writeLocked(batch, durability, later, later::failed));
        new LargeBaseWrite(
                        place,
                        base,
                        durability,
                        () -> changes.isEmpty() ? null : next(changes, ReadMode.FILL),
                        restart,
                        later)
                .begin();
        return WriteOutcome.LATER;
    }

    /// Begins to compute the view updates of a batch.
    ///
    /// @param all gets the batch, and who was asked
    private List<AttachedViews.Changes> begin(WriteBatch batch, WriteBatch all) {
        if (!recording.isEmpty()) {
            recording.forEach(each -> each.noteWrite(batch));
        }
        Set<TableStore> tables = new LinkedHashSet<>();
        for (int i = 0; i < batch.count(); i++) {
            all.add(batch.table(i), batch.array(i), batch.offset(i), batch.length(i));
            tables.add(batch.table(i));
        }
        List<AttachedViews.Changes> changes = new ArrayList<>(tables.size());
        long now = wallMicros.getAsLong() / MICROS;
        for (TableStore table : tables) {
            AttachedViews followers = table.followers();
            if (followers != null) {
                all.follows(table, followers);
                changes.add(
                        followers.changes(
                                table,
                                batch,
                                now,
                                place.replicas().isOnlyReplica(table),
                                more -> addSpellings(all, table, followers, more)));
            }
        }
        return changes;
    }

    /// Omits them if the record is full, because a failure would block a hint or a repair for ever.
    private void addSpellings(
            WriteBatch all, TableStore table, AttachedViews views, ByteWriter mutation) {
        // A large write also removes its batchlog row in this record.
        int bytes = mutation.length() + 3 * ViewUpdateWriter.FRAMING_BYTES;
        if (ViewUpdateWriter.recordBytes(all) + bytes <= storage.recordBytesMax()) {
            all.add(table, mutation).follows(table, views);
        }
    }

    /// @param changes of which those leave that have no more
    /// @return the next part of them
    private List<AttachedViews.Write> next(List<AttachedViews.Changes> changes, ReadMode mode) {
        List<AttachedViews.Write> follow = new ArrayList<>();
        ReadContext known = idle.poll();
        ReadContext context = known == null ? storage.newReadContext() : known;
        try {
            boolean isWhole = true;
            while (isWhole && !changes.isEmpty() && bytes(follow) < AttachedViews.PART_BYTES_MAX) {
                AttachedViews.Changes first = changes.getFirst();
                follow.addAll(first.next(context, mode));
                isWhole = !first.hasMore();
                if (isWhole) {
                    changes.removeFirst();
                }
            }
        } finally {
            idle.add(context);
        }
        return follow;
    }

    private static long bytes(List<AttachedViews.Write> updates) {
        long bytes = 0;
        for (AttachedViews.Write update : updates) {
            bytes += update.bytes();
        }
        return bytes;
    }
}
