package io.helenus.engine.replication.view.update;

import io.helenus.engine.cluster.barrier.WritesInFlight;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableCatalog;
import io.helenus.engine.cluster.placement.ViewReplicaPairing;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replication.batchlog.BatchIds;
import io.helenus.engine.replication.batchlog.Batchlog;
import io.helenus.engine.replication.batchlog.BatchlogEntry;
import io.helenus.engine.replication.replica.WriteOrigin;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.storage.AttachedViews;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.storage.write.Durability;
import io.helenus.gossip.Endpoint;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Routes view updates to the view replicas that [ViewReplicaPairing] chooses. An update for another node is stored in this
/// node's batchlog, in the same commit log record as the base write, until that node has acknowledged it or its hint is
/// fsynced. Any thread.
public final class ViewUpdateSender {
    /// The view updates that are hinted within one such period share an fsync at its end.
    private static final long HINT_SYNC_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final StorageEngine storage;
    private final ReplicaClient calls;
    private final Batchlog batchlog;
    private final TableCatalog tables;
    private final BatchIds ids;
    private final ReturningRowCheck returning;

    public ViewUpdateSender(
            StorageEngine storage,
            ReplicaClient calls,
            Batchlog batchlog,
            TableCatalog tables,
            BatchIds ids,
            ReturningRowCheck returning) {
        this.storage = storage;
        this.calls = calls;
        this.batchlog = batchlog;
        this.tables = tables;
        this.ids = ids;
        this.returning = returning;
    }

    /// Null while a table is being created or dropped. Updates then stay local, and the view's build distributes the rows.
    private @Nullable ReplicatedTable placement(UUID id) {
        Lookup<ReplicatedTable> found = tables.lookup(id);
        return switch (found) {
            case Lookup.Open(ReplicatedTable table) -> table;
            case Lookup.Ended(_), Lookup.NotYetKnown(_) -> null;
            case Lookup.Unavailable(_) -> throw found.failure();
        };
    }

    boolean isOnlyReplica(TableStore base) {
        ReplicatedTable table = placement(base.name().id());
        return table != null && table.replicas().areHereOnly();
    }

    /// Drops the updates built from base rows that this node no longer replicates. Such rows remain until a cleanup and miss
    /// later writes, so they would add view rows that no base replica ever removes.
    List<AttachedViews.Write> ofReplicatedRows(TableStore base, List<AttachedViews.Write> updates) {
        ReplicatedTable table = placement(base.name().id());
        if (table == null || table.replicas().areHereOnly()) {
            return updates;
        }
        return updates.stream()
                .filter(each -> isWrittenHere(table.replicas().of(each.token())))
                .toList();
    }

    private static boolean isWrittenHere(ReplicaSet replicas) {
        for (int i = 0; i < replicas.writes(); i++) {
            if (replicas.write(i).isSelf()) {
                return true;
            }
        }
        return false;
    }

    /// Adds the local view updates to a batch, and a batchlog row for the remote ones. A local update that has to wait for a
    /// [ReturningRowCheck] counts as remote.
    ///
    /// @return what has to be sent once the batch is written; null if nothing
    /// @throws io.helenus.sstable.model.RestartException if the mode is `CACHED` and a view row is not in memory
    @Nullable Sending add(List<AttachedViews.Write> writes, WriteBatch batch, ReadMode mode) {
        long nowMicros = TimeUnit.MILLISECONDS.toMicros(calls.nowMillis());
        long epoch = calls.messageEpoch();
        Sending sending = null;
        ReplicatedTable table = null;
        for (AttachedViews.Write write : writes) {
            Lookup<TableStore> view = storage.lookup(write.table());
            if (view.hasEnded()) {
                continue;
            }
            TableStore here = view.orElseRefuseWrite();
            if (table == null || !table.id().equals(write.table())) {
                table = placement(write.table());
            }
            ByteWriter mutation = write.mutation();
            ViewReplicaPairing pairing = table == null ? null : table.replicas().pairing(nowMicros);
            if (table == null || pairing == null || pairing.layout().isAlone) {
                batch.add(here, mutation);
                continue;
            }
            int at = MutationReader.partitionOffset(mutation.array(), 0, mutation.length());
            long token = RowKeys.token(mutation.array(), at);
            boolean isLogged = false;
            for (ReplicaNode node :
                    pairing.targets(write.token(), token, write.timestamp(), nowMicros)) {
                if (node.isSelf() && !returning.isNeeded(here, mutation, mode)) {
                    batch.add(here, mutation);
                    continue;
                }
                sending = sending == null ? new Sending(ids.next(), epoch) : sending;
                sending.add(node, table, mutation);
                if (!isLogged) { // batchlog replay writes it to all view replicas
                    sending.batch.add(here, mutation);
                    isLogged = true;
                }
            }
        }
        TableStore kept = sending == null ? null : BatchlogEntry.store(storage);
        if (sending != null && kept != null) {
            byte[] row = BatchlogEntry.keep(sending.id, sending.batch);
            sending.batch.clear();
            batch.add(kept, row, 1, row.length - 1);
        }
        return sending;
    }

    /// What is on its way to other nodes.
    final class Sending {
        private final UUID id;
        private final long epoch; // from before the view replicas were chosen
        private final WriteBatch batch = new WriteBatch(); // until the batchlog row is encoded
        private final Map<ReplicaNode, ByteWriter> payloads = new LinkedHashMap<>();
        private int graceSeconds = Integer.MAX_VALUE;
        private int open; // guarded by this, as the next
        private boolean isLost;
        private boolean hasHints;
        private long firstHintNanos;
        private @Nullable Runnable onSettled;

        private Sending(UUID id, long epoch) {
            this.id = id;
            this.epoch = epoch;
        }

        private void add(ReplicaNode node, ReplicatedTable table, ByteWriter mutation) {
            WritePayload.add(
                    payloads.computeIfAbsent(node, _ -> WritePayload.begin(Durability.CONFIGURED)),
                    table.id(),
                    mutation.array(),
                    0,
                    mutation.length());
            graceSeconds = Math.min(graceSeconds, table.graceSeconds());
        }

        /// What they follow from has been written here, and so has the row of the batchlog.
        void begin() {
            begin(null);
        }

        /// @param then runs when each node has acknowledged, has a hint, or is left to batchlog replay
        void begin(@Nullable Runnable then) {
            batchlog.keeps(id);
            long begunMillis = calls.nowMillis();
            synchronized (this) {
                open = payloads.size();
                onSettled = then;
            }
            payloads.forEach((node, payload) -> {
                byte[] bytes = payload.toArray();
                if (node.isSelf()) {
                    writeLocally(bytes);
                } else if (node.isUp()) {
                    long timeoutNanos = calls.timeouts().write().toNanos();
                    calls.writeAlone(
                            node,
                            ByteBuffer.wrap(bytes),
                            epoch,
                            timeoutNanos,
                            hintOnFailure(node, bytes, begunMillis));
                } else {
                    keep(node, bytes, begunMillis);
                }
            });
            payloads.clear();
        }

        /// Streaming from this node has to wait for the update, as for one from another node.
        private void writeLocally(byte[] payload) {
            WritesInFlight.Ticket ticket = calls.admission().writesInFlight().begin();
            Consumer<Boolean> end =
                    isApplied -> {
                        settled(isApplied && !calls.isOutdated(epoch));
                        ticket.end();
                    };
            calls.localWrites()
                    .admit(
                            payload,
                            WriteOrigin.CLIENT,
                            WriteCallback.of(() -> end.accept(true), _ -> end.accept(false)));
        }

        /// Begins as soon as that is written which has the row of the batchlog, and then says so.
        WriteCallback before(WriteCallback callback) {
            return new WriteCallback() {
                @Override
                public void applied() {
                    begin();
                    callback.applied();
                }

                @Override
                public void failed(Throwable failure) {
                    callback.failed(failure);
                }
            };
        }

        private void keep(ReplicaNode node, byte[] payload, long begunMillis) {
            synchronized (this) {
                if (!hasHints) {
                    hasHints = true;
                    firstHintNanos = calls.admission().nanoTime();
                }
            }
            boolean isBeingKept =
                    calls.keep(node, payload, begunMillis, graceSeconds, this::settled);
            if (!isBeingKept) {
                settled(false);
            }
        }

        /// @param isSafe whether the node has it, or will get it; else the batchlog goes on with it
        private void settled(boolean isSafe) {
            boolean isWritten;
            Runnable then;
            synchronized (this) {
                assert open > 0 : "A view replica was counted twice";
                isLost |= !isSafe;
                if (--open > 0) {
                    return;
                }
                isWritten = !isLost;
                then = onSettled;
            }
            if (isWritten && hasHints) {
                removeEntryAfterHintSync();
            } else if (isWritten) {
                batchlog.isWritten(id);
            }
            if (then != null) {
                then.run();
            }
        }

        /// A hint may be the update's only other copy, which no repair could restore after a power loss.
        private void removeEntryAfterHintSync() {
            long delay =
                    HINT_SYNC_NANOS - Math.floorMod(calls.admission().nanoTime(), HINT_SYNC_NANOS);
            calls.admission().timer().after(delay, this::syncHints);
        }

        private void syncHints() {
            Callbacks.whenComplete(
                    calls.forceKept(firstHintNanos),
                    (isSynced, failure) -> {
                        if (failure == null && isSynced) {
                            batchlog.isWritten(id);
                        }
                    });
        }

        private ResponseHandler hintOnFailure(ReplicaNode node, byte[] payload, long begunMillis) {
            return new ResponseHandler() {
                @Override
                public void onResponse(Endpoint from, Message response) {
                    settled(true);
                }

                @Override
                public void onFailure(Endpoint from, RequestFailure failure) {
                    keep(node, payload, begunMillis);
                }
            };
        }
    }
}
