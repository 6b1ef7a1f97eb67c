package io.helenus.engine.replication.paxos;

import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.storage.write.Durability;
import io.helenus.sstable.model.ByteWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds the write that commits a decided proposal: its mutation, and the commit marker and registers in `system.paxos`.
final class PaxosCommit {
    /// Acceptors keep their state this long, or as long as the table keeps tombstones.
    static final int KEPT_SECONDS_MIN = 3 * 60 * 60;

    private static final int KEPT_SECONDS_MAX = 20 * 365 * 24 * 60 * 60;

    private PaxosCommit() {}

    /// The TTL of the Paxos state.
    ///
    /// @param table null if it has been dropped
    static int keptSeconds(@Nullable ReplicatedTable table) {
        return Math.clamp(
                table == null ? 0 : table.graceSeconds(), KEPT_SECONDS_MIN, KEPT_SECONDS_MAX);
    }

    /// @param table null if it has been dropped, which discards the mutation
    /// @param to the replicas that get it; null if this node is the only one
    /// @return see [WritePayload]
    static byte[] payload(
            PaxosKey key,
            @Nullable ReplicatedTable table,
            Proposal proposal,
            @Nullable ReplicaSet to) {
        RegisterChange register = RegisterChange.of(proposal);
        byte[] mutation = register == null ? proposal.change() : register.mutation();
        // The next proposer repeats a lost commit, from the proposal that a quorum has synced.
        boolean isBare = register != null && !register.isSynced();
        ByteWriter payload = WritePayload.begin(isBare ? Durability.LOGGED : Durability.DURABLE);
        List<byte[]> elements = table == null ? List.of() : MutationList.elements(mutation);
        if (table != null) {
            add(payload, table, elements, to);
        }
        // A restore expects the marker directly after the mutations.
        PaxosStateRow rows = new PaxosStateRow();
        addState(payload, rows.commit(key, keptSeconds(table), proposal.ballot(), register));
        for (ExpiringRegister each : ExpiringRegister.among(key.table(), elements)) {
            addState(payload, rows.expiringRegister(each));
        }
        return payload.toArray();
    }

    /// A synced write of a decided mutation, without a commit marker.
    static byte[] mutationOnly(ReplicatedTable table, byte[] mutation, @Nullable ReplicaSet to) {
        ByteWriter payload = WritePayload.begin(Durability.DURABLE);
        add(payload, table, MutationList.elements(mutation), to);
        return payload.toArray();
    }

    private static void addState(ByteWriter payload, ByteWriter row) {
        WritePayload.add(payload, PaxosStateRow.table(), row.array(), 0, row.length());
    }

    private static void add(
            ByteWriter payload,
            ReplicatedTable table,
            List<byte[]> elements,
            @Nullable ReplicaSet to) {
        for (byte[] mutation : elements) {
            if (ExpiringRegister.isEncodedIn(mutation)) {
                continue;
            }
            WritePayload.add(payload, table.id(), mutation, 0, mutation.length);
            if (to != null) {
                table.placeChange(
                        payload.array(), payload.length() - mutation.length, mutation.length, to);
            }
        }
    }
}
