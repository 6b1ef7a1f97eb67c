package io.helenus.engine.replication.view.update;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.replication.read.PositionRange;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.replication.read.ReadExecutor;
import io.helenus.engine.replication.read.RowAccess;
import io.helenus.engine.replication.replica.ReplicaWriter;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.view.FormerValues;
import io.helenus.engine.replication.view.ReturningRows;
import io.helenus.engine.replication.view.ViewKey;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.util.threads.StripedPool;
import io.helenus.gossip.Endpoint;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RestartException;
import io.helenus.sstable.model.RowCursor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Keeps a write to a view replica from reviving deleted values. If the write brings a row back that has values which it does not mention
/// ([ReturningRows]), it waits until this has read the base row from its replicas, and has deleted the values that none of them has. The
/// view row stays dead meanwhile. If the check fails, so does the write, and a hint or the batchlog repeats it. Any thread.
public final class ReturningRowCheck implements ReplicaWriter.ViewRowCheck {
    /// A larger mutation is not searched on an event loop.
    private static final int CACHED_BYTES_MAX = 64 << 10;

    /// Each is tried if too few replicas are up for the one before.
    private static final List<ConsistencyLevel> LEVELS =
            List.of(
                    ConsistencyLevel.ALL,
                    ConsistencyLevel.QUORUM,
                    ConsistencyLevel.LOCAL_QUORUM,
                    ConsistencyLevel.ONE);

    /// A pending replica that misses the tombstones gets them by repair.
    private static final ResponseHandler IGNORED =
            new ResponseHandler() {
                @Override
                public void onResponse(Endpoint from, Message response) {}

                @Override
                public void onFailure(Endpoint from, RequestFailure failure) {}
            };

    private final StorageEngine storage;
    private final CoordinatorEnvironment environment;
    private final ReplicaClient calls;
    private final StripedPool<ReadContext> idle = new StripedPool<>();

    public ReturningRowCheck(
            StorageEngine storage, CoordinatorEnvironment environment, ReplicaClient calls) {
        this.storage = storage;
        this.environment = environment;
        this.calls = calls;
    }

    /// Whether a mutation has to wait for the check.
    ///
    /// @throws RestartException if the mode is `CACHED`, and that takes the disk or long
    boolean isNeeded(TableStore view, ByteWriter mutation, ReadMode mode) {
        return ReturningRows.hasMarkers(view)
                && search(view, mutation.array(), 0, mutation.length(), mode, _ -> true);
    }

    @Override
    public boolean isNeeded(WriteBatch batch) {
        try {
            for (int i = 0; i < batch.count(); i++) {
                if (ReturningRows.hasMarkers(batch.table(i))
                        && search(batch, i, ReadMode.CACHED, _ -> true)) {
                    return true;
                }
            }
            return false;
        } catch (
                RuntimeException
                        _) { // a restart; any other recurs in the check, and fails the write
            return true;
        }
    }

    @Override
    public void check(WriteBatch batch, WriteCallback task, Runnable write) {
        Runnable check =
                () -> {
                    try {
                        deleteFormerValues(batch);
                    } catch (RuntimeException e) {
                        task.failed(e);
                        return;
                    }
                    write.run();
                };
        try {
            environment.queued().execute(check);
        } catch (RejectedExecutionException e) {
            task.failed(e);
        }
    }

    private void deleteFormerValues(WriteBatch batch) {
        for (int i = 0; i < batch.count(); i++) {
            TableStore view = batch.table(i);
            Predicate<FormerValues> delete =
                    values -> {
                        deleteUnlessInBase(view, values);
                        return false;
                    };
            boolean _ = ReturningRows.hasMarkers(view) && search(batch, i, ReadMode.FILL, delete);
        }
    }

    private boolean search(
            WriteBatch batch, int i, ReadMode mode, Predicate<FormerValues> visitor) {
        return search(
                batch.table(i), batch.array(i), batch.offset(i), batch.length(i), mode, visitor);
    }

    private boolean search(
            TableStore store,
            byte[] mutation,
            int offset,
            int length,
            ReadMode mode,
            Predicate<FormerValues> visitor) {
        TableSchema view = environment.tables().schemaOf(store.name().id());
        TableSchema base =
                view != null && ReturningRows.canRevive(view)
                        ? environment.tables().schemaOf(view.baseId())
                        : null;
        // A restore merges the rows of several replicas, so the view can be ahead of every base
        // row.
        if (view == null || base == null || base.isBeingRestored()) {
            return false;
        }
        if (mode == ReadMode.CACHED && length > CACHED_BYTES_MAX) {
            throw RestartException.WORK;
        }
        ReadContext known = idle.poll();
        ReadContext context = known == null ? storage.newReadContext() : known;
        try {
            return new ReturningRows(store, view, base, nowSeconds())
                    .search(
                            new MutationReader().wrap(mutation, offset, length),
                            context,
                            mode,
                            visitor);
        } catch (CorruptSSTableException e) {
            // Healing replaces the row. Failing the write would block the hints behind it.
            storage.noteDamage(e);
            return false;
        } finally {
            idle.add(context);
        }
    }

    private long nowSeconds() {
        return TimeUnit.MILLISECONDS.toSeconds(calls.nowMillis());
    }

    private void deleteUnlessInBase(TableStore store, FormerValues values) {
        TableSchema schema = environment.tables().schemaOf(store.name().id());
        if (schema == null) {
            return;
        }
        // The base write that has sent the update may still hold the lock that a read repair needs.
        ReplicatedTable base =
                environment
                        .tables()
                        .lookup(schema.baseId())
                        .orElseThrow()
                        .onExistingReplicas()
                        .withoutReadRepair();
        for (int i = 0; !values.isEmpty(); i++) {
            try {
                compare(values, base, LEVELS.get(i));
                break;
            } catch (CqlException e) {
                if (e.code() != ErrorCode.UNAVAILABLE || i == LEVELS.size() - 1) {
                    throw e;
                }
                // A replica that is down may have the only copy of a write. Like purging, this
                // assumes that the others have every write from before the grace period.
                values.removeRecent();
            }
        }
        ReplicatedTable view = environment.tables().lookup(schema.id()).orElseThrow();
        values.delete(
                view.incarnation(),
                (int) nowSeconds(),
                mutation -> write(view, values.token(), mutation));
    }

    private void compare(FormerValues values, ReplicatedTable base, ConsistencyLevel level) {
        ViewKey key = values.baseKey();
        ReadCommand command = new ReadCommand();
        var _ =
                command.partition(base, null, List.of(PositionRange.row(key.position())), false)
                        .writeBytes(key.partition());
        try (ReadExecutor reads = new ReadExecutor(storage.newReadContext(), calls);
                RowAccess access = reads.open(command, level, true);
                RowCursor row = access.range(0, 0)) {
            values.removeKeptBy(row);
        } catch (CorruptSSTableException e) { // which is not the view's
            storage.noteDamage(e);
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    /// Each replica checks its own row, except a pending one, which may have yet to stream the values.
    private void write(ReplicatedTable view, long token, ByteWriter tombstones) {
        ByteWriter payload = WritePayload.begin(Durability.CONFIGURED);
        WritePayload.add(payload, view.id(), tombstones.array(), 0, tombstones.length());
        long epoch = calls.messageEpoch();
        for (ReplicaNode pending : view.replicas().of(token).alivePending()) {
            if (!pending.isSelf()) {
                long timeoutNanos = calls.timeouts().write().toNanos();
                calls.writeAlone(
                        pending, ByteBuffer.wrap(payload.toArray()), epoch, timeoutNanos, IGNORED);
            }
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        calls.localWrites()
                .enqueue(
                        new WriteBatch().add(view.store(), tombstones),
                        Durability.CONFIGURED,
                        WriteCallback.of(() -> done.complete(null), done::completeExceptionally));
        var _ = BlockingWaiter.resultOf(done);
    }
}
