package io.helenus.engine.placement;

import io.helenus.engine.coordinator.ConsistencyLevel;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Who takes a write for replicas that are down, in keyspaces with a sloppy quorum: for each the next node of the ring
/// that is up, in the same data centre. It keeps the write as a hint and gives it to the replica when that is back.
/// Chosen for one write.
public final class SloppyQuorumSubstitutes {
    public static final SloppyQuorumSubstitutes NONE = new SloppyQuorumSubstitutes();

    private final Map<ReplicaNode, ReplicaNode> byReplica = new LinkedHashMap<>();

    private SloppyQuorumSubstitutes() {}

    public static SloppyQuorumSubstitutes of(ReplicaSet replicas) {
        if (!replicas.hasStandIns()) {
            return NONE;
        }
        SloppyQuorumSubstitutes chosen = new SloppyQuorumSubstitutes();
        Set<ReplicaNode> taken = new HashSet<>(); // asked, never iterated
        for (int i = 0; i < replicas.size(); i++) {
            ReplicaNode replica = replicas.get(i);
            ReplicaNode standIn = replica.isUp() ? null : replicas.standIn(replica, taken);
            if (standIn != null) {
                taken.add(standIn);
                chosen.byReplica.put(replica, standIn);
            }
        }
        return chosen;
    }

    public @Nullable ReplicaNode of(ReplicaNode replica) {
        return byReplica.get(replica);
    }

    /// For replicas that count for a level.
    int count(ConsistencyLevel level) {
        int count = 0;
        for (ReplicaNode replica : byReplica.keySet()) {
            count += level.counts(replica) ? 1 : 0;
        }
        return count;
    }

    int countIn(String datacenter) {
        int count = 0;
        for (ReplicaNode replica : byReplica.keySet()) {
            count += replica.datacenter().equals(datacenter) ? 1 : 0;
        }
        return count;
    }
}
