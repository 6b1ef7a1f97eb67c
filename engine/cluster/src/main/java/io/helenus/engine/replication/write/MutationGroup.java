package io.helenus.engine.replication.write;

import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.write.Durability;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/// Mutations with the same replicas. Each replica gets them in one message and applies them atomically. One thread.
public final class MutationGroup {
    private final TableReplicas placement;
    private final ReplicaSet replicas;
    private ByteWriter payload;
    private int graceSeconds = Integer.MAX_VALUE;

    MutationGroup(TableReplicas placement, ReplicaSet replicas) {
        this(placement, replicas, Durability.CONFIGURED);
    }

    private MutationGroup(TableReplicas placement, ReplicaSet replicas, Durability durability) {
        this.placement = placement;
        this.replicas = replicas;
        payload = WritePayload.begin(durability, 0);
    }

    public static List<MutationGroup> of(MutationBatch batch) {
        List<MutationGroup> groups = new ArrayList<>();
        for (int i = 0; i < batch.count(); i++) {
            ReplicatedTable table = batch.table(i);
            in(groups, table, replicas(table, batch.mutation(i)), Durability.CONFIGURED)
                    .add(table, batch.mutation(i));
        }
        return groups;
    }

    /// Gives the changes of a batch the streams that its groups give them, so that a replay writes the same log rows.
    public static void placeChanges(MutationBatch batch) {
        for (int i = 0; i < batch.count(); i++) {
            ReplicatedTable table = batch.table(i);
            ByteWriter mutation = batch.mutation(i);
            table.placeChange(mutation.array(), 0, mutation.length(), replicas(table, mutation));
        }
    }

    /// The one for some replicas, which is a new one if there was none.
    static MutationGroup in(
            List<MutationGroup> groups,
            ReplicatedTable table,
            ReplicaSet replicas,
            Durability durability) {
        for (MutationGroup group : groups) {
            if (group.replicas == replicas) {
                return group;
            }
        }
        MutationGroup made = new MutationGroup(table.replicas(), replicas, durability);
        groups.add(made);
        return made;
    }

    public static ReplicaSet replicas(ReplicatedTable table, ByteWriter mutation) {
        int at = MutationReader.partitionOffset(mutation.array(), 0, mutation.length());
        return table.replicas().of(RowKeys.token(mutation.array(), at));
    }

    void add(ReplicatedTable table, ByteWriter mutation) {
        add(table, mutation.array(), 0, mutation.length());
    }

    void add(ReplicatedTable table, byte[] mutation, int offset, int length) {
        if (payload.length()
                == 1) { // most groups have one mutation, which is then copied only once
            payload = WritePayload.begin(WritePayload.durability(payload.array()), length);
        }
        WritePayload.add(payload, table.id(), mutation, offset, length);
        table.placeChange(payload.array(), payload.length() - length, length, replicas);
        graceSeconds = Math.min(graceSeconds, table.graceSeconds());
    }

    /// Adds a row of a table's change log.
    void addLogRow(ReplicatedTable base, ByteWriter row) {
        WritePayload.add(
                payload, base.changeFeed().history().logId(), row.array(), 0, row.length());
        graceSeconds = Math.min(graceSeconds, base.graceSeconds());
    }

    /// Adds to a table of each replica's own.
    void addNote(UUID table, byte[] mutation, int offset, int length) {
        WritePayload.add(payload, table, mutation, offset, length);
    }

    /// Whether no other node could have any of it.
    boolean isHereOnly() {
        return placement.areHereOnly();
    }

    ReplicaSet replicas() {
        return replicas;
    }

    /// Nobody may change it.
    byte[] payload() {
        return payload.length() == payload.array().length ? payload.array() : payload.toArray();
    }

    /// For which deletions stay in its tables, at least.
    int graceSeconds() {
        return graceSeconds;
    }

    /// One that has not begun.
    ///
    /// @param ageSeconds since it was asked for
    /// @throws io.helenus.engine.error.CqlException.Unavailable if too few replicas are up
    public WriteRound round(
            ReplicaClient calls,
            ConsistencyLevel level,
            WriteType type,
            int ageSeconds,
            WriteRound.Listener listener) {
        WriteRound round =
                new WriteRound(
                        calls,
                        placement,
                        replicas,
                        level,
                        type,
                        payload(),
                        graceSeconds - ageSeconds,
                        (type == WriteType.COUNTER
                                        ? calls.timeouts().counterWrite()
                                        : calls.timeouts().write())
                                .toNanos(),
                        listener);
        round.backdate(ageSeconds);
        return round;
    }
}
