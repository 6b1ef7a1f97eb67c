package io.helenus.engine.cluster.placement;

import io.helenus.engine.coordinator.ConsistencyLevel;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The natural and pending replicas of a token range, nearest first. Immutable, apart from the liveness of its nodes.
public final class ReplicaSet {
    public static final ReplicaSet NONE = new ReplicaSet(List.of(), List.of(), List.of());

    private final ReplicaNode[] natural;
    private final ReplicaNode[] pending;
    private final ReplicaNode[] others;
    private final List<ReplicaNode> outgoing;

    /// The array of the [ReplicaLayout] that has this set or the one that it is a part of; null if there is none.
    final ReplicaSet @Nullable [] origin;

    private volatile @Nullable ReplicaSet local; // created on first use, like the next
    private volatile @Nullable ReplicaSet remote;

    /// @param natural have the keys: reads and writes go there
    /// @param pending are about to have them: writes go there as well
    /// @param others may stand in for those that are down, the first ones first
    public ReplicaSet(
            List<ReplicaNode> natural, List<ReplicaNode> pending, List<ReplicaNode> others) {
        this(natural, pending, others, List.of(), null);
    }

    /// @param outgoing the natural and pending replicas that lose the range when its movement ends
    ReplicaSet(
            List<ReplicaNode> natural,
            List<ReplicaNode> pending,
            List<ReplicaNode> others,
            List<ReplicaNode> outgoing,
            ReplicaSet @Nullable [] origin) {
        this.origin = origin;
        this.outgoing = outgoing;
        this.others = others.toArray(new ReplicaNode[0]);
        this.natural = natural.toArray(new ReplicaNode[0]);
        this.pending = pending.toArray(new ReplicaNode[0]);
    }

    /// The replicas in this node's data centre. If that loses the range, none counts as outgoing, so that the region can finish
    /// its transactions before it is streamed.
    public ReplicaSet local() {
        ReplicaSet known = local;
        if (known == null) {
            known =
                    only(
                            ReplicaNode::isInLocalDatacenter,
                            losesLocalDatacenter() ? List.of() : outgoing);
            local = known;
        }
        return known;
    }

    /// The replicas in the other data centres.
    public ReplicaSet remote() {
        ReplicaSet known = remote;
        if (known == null) {
            known = only(node -> !node.isInLocalDatacenter(), outgoing);
            remote = known;
        }
        return known;
    }

    /// Whether this node's data centre has replicas, and all of them are [outgoing][#isOutgoing].
    public boolean losesLocalDatacenter() {
        boolean hasLocal = false;
        for (int i = 0; !outgoing.isEmpty() && i < writes(); i++) {
            if (write(i).isInLocalDatacenter()) {
                if (!isOutgoing(write(i))) {
                    return false;
                }
                hasLocal = true;
            }
        }
        return hasLocal;
    }

    private ReplicaSet only(Predicate<ReplicaNode> isKept, List<ReplicaNode> leaving) {
        return new ReplicaSet(
                Stream.of(natural).filter(isKept).toList(),
                Stream.of(pending).filter(isKept).toList(),
                List.of(),
                leaving,
                origin);
    }

    public int size() {
        return natural.length;
    }

    public ReplicaNode get(int index) {
        return natural[index];
    }

    /// Whether a replica loses the range when its movement ends. Streaming may already have read its data, so a
    /// write needs the acknowledgement of at least one replica that is not outgoing.
    public boolean isOutgoing(ReplicaNode node) {
        return !outgoing.isEmpty() && outgoing.contains(node);
    }

    /// Whether no replica that keeps the range after its movement is up or has a substitute.
    boolean areOnlyOutgoingAlive(SloppyQuorumSubstitutes substitutes) {
        if (outgoing.isEmpty()) {
            return false;
        }
        for (int i = 0; i < writes(); i++) {
            ReplicaNode node = write(i);
            if (!isOutgoing(node) && (node.isUp() || substitutes.of(node) != null)) {
                return false;
            }
        }
        return true;
    }

    boolean hasStandIns() {
        return others.length > 0;
    }

    /// The next node that can store a hint for a replica.
    ///
    /// @param taken for others
    @Nullable ReplicaNode standIn(ReplicaNode replica, Set<ReplicaNode> taken) {
        for (ReplicaNode other : others) {
            if (other.takesWrites()
                    && !taken.contains(other)
                    && other.datacenter().equals(replica.datacenter())) {
                return other;
            }
        }
        return null;
    }

    /// All that writes go to.
    public int writes() {
        return natural.length + pending.length;
    }

    public ReplicaNode write(int index) {
        return index < natural.length ? natural[index] : pending[index - natural.length];
    }

    /// Whether a node is a natural replica that keeps the range, and the range has no pending replica.
    public boolean isSettledAt(ReplicaNode node) {
        return isNatural(node) && pending.length == 0 && !isOutgoing(node);
    }

    /// Whether reads go to the same nodes in both sets.
    public boolean isReadLike(ReplicaSet other) {
        return size() == other.size() && Stream.of(natural).allMatch(other::isNatural);
    }

    private boolean isNatural(ReplicaNode node) {
        for (ReplicaNode each : natural) {
            if (each.equals(node)) {
                return true;
            }
        }
        return false;
    }

    /// Whether this node has the keys.
    public boolean hasSelf() {
        return natural.length > 0 && natural[0].isSelf();
    }

    /// Whether this node is the best replica for a read that needs only one.
    public boolean prefersSelf(ConsistencyLevel level) {
        return hasSelf()
                && (!natural[0].isStale() || fresherThan(natural[0].staleness(), level) == 0);
    }

    /// How many live replicas count for a level and have every write that they have acknowledged.
    public int intact(ConsistencyLevel level) {
        return fresherThan(Staleness.LOST_WRITES, level);
    }

    private int fresherThan(Staleness limit, ConsistencyLevel level) {
        int count = 0;
        for (ReplicaNode node : natural) {
            count +=
                    node.isUp() && node.countsFor(level) && limit.isWorseThan(node.staleness())
                            ? 1
                            : 0;
        }
        return count;
    }

    /// How many are up, of those that count for a level.
    public int alive(ConsistencyLevel level) {
        int alive = 0;
        for (ReplicaNode node : natural) {
            alive += node.isUp() && node.countsFor(level) ? 1 : 0;
        }
        return alive;
    }

    /// How many are about to have the keys, of those that count for a level: a write waits for as many more.
    public int pending(ConsistencyLevel level) {
        int count = 0;
        for (ReplicaNode node : pending) {
            count += node.countsFor(level) ? 1 : 0;
        }
        return count;
    }

    /// Those that writes go to, of those that count for a level.
    int writes(ConsistencyLevel level) {
        int count = 0;
        for (int i = 0; i < writes(); i++) {
            count += write(i).countsFor(level) ? 1 : 0;
        }
        return count;
    }

    /// Who is about to have the keys, of those that are up.
    public List<ReplicaNode> alivePending() {
        return Stream.of(pending).filter(ReplicaNode::isUp).toList();
    }

    int alivePending(ConsistencyLevel level) {
        int alive = 0;
        for (ReplicaNode node : pending) {
            alive += node.isUp() && node.countsFor(level) ? 1 : 0;
        }
        return alive;
    }

    /// How many of a data centre are up, those that are about to have the keys included.
    int aliveIn(String datacenter) {
        int alive = 0;
        for (int i = 0; i < writes(); i++) {
            ReplicaNode node = write(i);
            alive += node.isUp() && node.datacenter().equals(datacenter) ? 1 : 0;
        }
        return alive;
    }

    /// The same without those: who can be read from.
    int aliveNaturalIn(String datacenter) {
        int alive = 0;
        for (ReplicaNode node : natural) {
            alive += node.isUp() && node.datacenter().equals(datacenter) ? 1 : 0;
        }
        return alive;
    }

    int writesIn(String datacenter) {
        int count = 0;
        for (int i = 0; i < writes(); i++) {
            count += write(i).datacenter().equals(datacenter) ? 1 : 0;
        }
        return count;
    }

    int pendingIn(String datacenter) {
        int count = 0;
        for (ReplicaNode node : pending) {
            count += node.datacenter().equals(datacenter) ? 1 : 0;
        }
        return count;
    }

    @Override
    public String toString() {
        return List.of(natural) + " and " + List.of(pending);
    }
}
