package io.helenus.engine.cluster.placement;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.ReplicationStrategy;
import io.helenus.gossip.ring.Ring;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The replicas and replica counts of all keyspaces with the same replication, at one cluster state. Immutable.
public final class ReplicaLayout {
    private static final Placement NOWHERE =
            Placement.of(Ring.EMPTY, new ReplicationStrategy.Simple(0));

    public final boolean isAlone;
    final ReplicaCounts counts;
    final Placement placement; // of no meaning if this node is alone
    final ReplicaSet[] sets; // by range of the placement
    private final List<ReplicaCounts> others;
    private final int readable; // levels that a node that is alone can be read at, a bit each
    private final int writable;

    private ReplicaLayout(
            boolean isAlone,
            ReplicaCounts counts,
            List<ReplicaCounts> others,
            Placement placement,
            ReplicaSet[] sets,
            int readable,
            int writable) {
        this.isAlone = isAlone;
        this.counts = counts;
        this.others = others;
        this.placement = placement;
        this.sets = sets;
        this.readable = readable;
        this.writable = writable;
    }

    /// There is no other node.
    static ReplicaLayout alone(ReplicaCounts counts) {
        int here = Math.min(1, counts.here());
        int reads = 0;
        int writes = 0;
        for (ConsistencyLevel level : ConsistencyLevel.values()) {
            boolean reached = here >= counts.required(level);
            if (level != ConsistencyLevel.ANY && reached) {
                reads |= 1 << level.code();
            }
            if (reached) {
                writes |= 1 << level.code();
            }
        }
        // Who has asked a moment ago whether it is so, and was told that it is not, finds nobody
        // up.
        ReplicaSet[] nobody = {ReplicaSet.NONE};
        return new ReplicaLayout(true, counts, List.of(), NOWHERE, nobody, reads, writes);
    }

    /// @param others by which other nodes may read, before or after the number of replicas changes
    /// @param sets by range of the placement
    static ReplicaLayout spread(
            ReplicaCounts counts,
            List<ReplicaCounts> others,
            Placement placement,
            ReplicaSet[] sets) {
        return new ReplicaLayout(false, counts, others, placement, sets, 0, 0);
    }

    /// See [ReplicatedTable#onExistingReplicas].
    ReplicaLayout onExistingReplicas() {
        if (isAlone) {
            return alone(counts.limitedTo(1));
        }
        int existing = 0;
        for (ReplicaSet set : sets) {
            existing = Math.max(existing, set.size());
        }
        return spread(counts.limitedTo(existing), others, placement, sets);
    }

    /// Whether the keyspace is moving from one replication to another, or gains replicas by a bootstrap.
    boolean isRelocating() {
        return !others.isEmpty();
    }

    /// Whether a node that is alone can be read at a level; another one may turn out to be unable later.
    boolean isReadable(ConsistencyLevel level) {
        return !isAlone || (readable >>> level.code() & 1) != 0;
    }

    boolean isWritable(ConsistencyLevel level) {
        return !isAlone || (writable >>> level.code() & 1) != 0;
    }

    /// The acknowledgements that a write needs: those of its level, plus one per pending replica. While the number of
    /// replicas changes, the old and the new quorums must find the write, because other nodes may read with either.
    int requiredForWrite(ReplicaSet replicas, ConsistencyLevel level) {
        int required = counts.required(level);
        OptionalInt other =
                isRelocating() && isQuorum(level)
                        ? smallestOtherQuorum(level)
                        : OptionalInt.empty();
        if (other.isEmpty()) {
            return required + replicas.pending(level);
        }
        int smaller = Math.min(required, other.getAsInt());
        // Pending replicas never suffice: their data is discarded if the change is
        // superseded or the ring changes first.
        int atLeast = Math.max(required, replicas.pending(level) + 1);
        return Math.max(atLeast, replicas.writes(level) - smaller + 1);
    }

    private OptionalInt smallestOtherQuorum(ConsistencyLevel level) {
        return others.stream()
                .filter(moving -> !(level.isLocal() && isLocalQuorumUnchanged(moving)))
                .mapToInt(moving -> moving.required(level))
                .min();
    }

    /// No node reads a local quorum by a replication that has no replica here.
    private boolean isLocalQuorumUnchanged(ReplicaCounts moving) {
        return moving.here() == 0 && counts.here() > 0;
    }

    private static boolean isQuorum(ConsistencyLevel level) {
        return switch (level) {
            case QUORUM, SERIAL, LOCAL_QUORUM, LOCAL_SERIAL, EACH_QUORUM -> true;
            case ANY, ONE, TWO, THREE, ALL, LOCAL_ONE -> false;
        };
    }

    /// How many have to take a write in each data centre, at EACH_QUORUM; null if rows are not placed by data centre.
    @Nullable Map<String, Integer> quorumsForWrite(ReplicaSet replicas) {
        if (counts.byDatacenter().isEmpty()) {
            return null;
        }
        Map<String, Integer> quorums = new TreeMap<>();
        if (!isRelocating()) {
            for (String name : counts.byDatacenter().keySet()) {
                quorums.put(name, counts.quorumIn(name) + replicas.pendingIn(name));
            }
            return quorums;
        }
        TreeSet<String> names = new TreeSet<>(counts.byDatacenter().keySet());
        others.forEach(moving -> names.addAll(moving.byDatacenter().keySet()));
        for (String name : names) {
            int quorum = counts.quorumIn(name);
            int smaller =
                    others.stream()
                            .mapToInt(moving -> moving.quorumIn(name))
                            .reduce(quorum, Math::min);
            quorums.put(name, Math.max(quorum, replicas.writesIn(name) - smaller + 1));
        }
        return quorums;
    }
}
