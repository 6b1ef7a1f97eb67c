package io.helenus.engine.cluster.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Chooses the view replicas to which this node, as a base replica, sends a view update.
///
/// Normally each base replica updates one paired view replica. That reaches every view replica only if all base replicas
/// apply the write under the same layout. They may not when the write predates the layout (a hint, a repair, streaming, a
/// view build) or while ranges move, so then the update goes to all view replicas. Immutable.
///
/// @param sinceMicros when this node first used the layout for a view update
public record ViewReplicaPairing(ReplicaLayout layout, long sinceMicros) {
    /// A timestamp further ahead is no wall-clock time, and says nothing about the age of its write.
    private static final long AHEAD_MICROS_MAX = 60_000_000;

    ReplicaSet replicas(long token) {
        return layout.sets[layout.placement.indexOf(token)];
    }

    /// @param timestamp the oldest in the base write
    public List<ReplicaNode> targets(
            long baseToken, long viewToken, long timestamp, long nowMicros) {
        ReplicaSet base = replicas(baseToken);
        ReplicaSet view = replicas(viewToken);
        // SimpleStrategy may put base and view replicas into different data centres.
        boolean isLocalOnly = !layout.counts.byDatacenter().isEmpty();
        boolean isStable =
                timestamp > sinceMicros
                        && timestamp < nowMicros + AHEAD_MICROS_MAX
                        && !layout.isRelocating()
                        && base.hasSelf()
                        && base.writes() == base.size()
                        && view.writes() == view.size()
                        && counted(base, isLocalOnly) == counted(view, isLocalOnly);
        ReplicaNode paired = isStable ? paired(base, view, isLocalOnly) : null;
        return paired == null ? all(view, isLocalOnly) : List.of(paired);
    }

    /// A node that joins in steps may be a further replica of one row, and not yet of the other.
    private static int counted(ReplicaSet replicas, boolean isLocalOnly) {
        int count = 0;
        for (int i = 0; i < replicas.size(); i++) {
            count += !isLocalOnly || replicas.get(i).isInLocalDatacenter() ? 1 : 0;
        }
        return count;
    }

    private static List<ReplicaNode> all(ReplicaSet view, boolean isLocalOnly) {
        List<ReplicaNode> all = new ArrayList<>(view.writes());
        for (int i = 0; i < view.writes(); i++) {
            boolean isPending = i >= view.size();
            if (isPending || !isLocalOnly || view.write(i).isInLocalDatacenter()) {
                all.add(view.write(i));
            }
        }
        return all;
    }

    /// A replica of both rows is paired with itself; the others are paired in the order of their host ids.
    private static @Nullable ReplicaNode paired(
            ReplicaSet base, ReplicaSet view, boolean isLocalOnly) {
        if (view.hasSelf()) {
            return view.get(0);
        }
        int rank = rank(base.get(0), base, view, isLocalOnly);
        for (int i = 0; i < view.size(); i++) {
            ReplicaNode node = view.get(i);
            if (needsPair(node, base, isLocalOnly) && rank(node, view, base, isLocalOnly) == rank) {
                return node;
            }
        }
        return null;
    }

    /// How many replicas of its own row need a pair and have a smaller host id.
    private static int rank(
            ReplicaNode node, ReplicaSet own, ReplicaSet others, boolean isLocalOnly) {
        UUID hostId = node.member().hostId();
        int rank = 0;
        for (int i = 0; i < own.size(); i++) {
            ReplicaNode each = own.get(i);
            if (needsPair(each, others, isLocalOnly)
                    && each.member().hostId().compareTo(hostId) < 0) {
                rank++;
            }
        }
        return rank;
    }

    private static boolean needsPair(ReplicaNode node, ReplicaSet others, boolean isLocalOnly) {
        for (int i = 0; i < others.size(); i++) {
            if (others.get(i).equals(node)) {
                return false;
            }
        }
        return !isLocalOnly || node.isInLocalDatacenter();
    }
}
