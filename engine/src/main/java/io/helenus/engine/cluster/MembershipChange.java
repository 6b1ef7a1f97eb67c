package io.helenus.engine.cluster;

import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.gossip.ring.Ring;
import io.helenus.gossip.ring.RingChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The steps by which one node bootstraps into its cluster or leaves it. Each step waits until all live nodes have
/// applied the previous one.
///
/// | node state | reads go to | writes also go to | the next step also waits for |
/// |---|---|---|---|
/// | joining | the old replicas | the node | streaming to the node |
/// | arrived | the node | the old replicas | |
/// | normal | the node | | |
/// | leaving | the node | the new replicas | streaming to the new replicas |
/// | departed | the new replicas | the node | the handover of its hints and batchlog |
///
/// Only one node streams at a time. A cluster without user tables does not wait.
public final class MembershipChange implements StagedChange {
    private static final Done DONE = new Done();

    /// Who has what, as far as a movement of rows depends on it. A keyspace that is made later has none to be moved.
    private record Layout(
            Ring ring, List<RingChange> changes, Map<String, ReplicationParams> keyspaces) {
        static Layout of(ClusterState state) {
            Map<String, ReplicationParams> keyspaces = new HashMap<>(); // asked, never iterated
            for (KeyspaceSchema keyspace : state.schema().keyspaces().values()) {
                keyspaces.put(keyspace.name(), state.readBy(keyspace));
            }
            return new Layout(state.ring(), state.ringChanges(), keyspaces);
        }

        boolean isStillOf(ClusterState state) {
            for (KeyspaceSchema keyspace : state.schema().keyspaces().values()) {
                ReplicationParams before = keyspaces.get(keyspace.name());
                if (before != null && !before.equals(state.readBy(keyspace))) {
                    return false;
                }
            }
            return ring.equals(state.ring()) && changes.equals(state.ringChanges());
        }
    }

    private final UUID hostId;
    private final @Nullable ClusterPlanner register; // null if it leaves
    private final boolean isDead;
    private volatile @Nullable Layout moved;
    private volatile @Nullable NodeState settled;

    private MembershipChange(UUID hostId, @Nullable ClusterPlanner register, boolean isDead) {
        this.hostId = hostId;
        this.register = register;
        this.isDead = isDead;
    }

    /// A node comes into the cluster and, if they are too few, becomes a metadata member. The node itself sees to it.
    ///
    /// @param register see [ClusterPlans#register]
    public static MembershipChange join(UUID hostId, ClusterPlanner register) {
        return new MembershipChange(hostId, register, false);
    }

    /// A node goes, and sees to it itself.
    public static MembershipChange leave(UUID hostId) {
        return new MembershipChange(hostId, null, false);
    }

    /// A dead node goes; another one sees to it.
    public static MembershipChange remove(UUID hostId) {
        return new MembershipChange(hostId, null, true);
    }

    public UUID hostId() {
        return hostId;
    }

    @Override
    public void moved(ClusterState state) {
        moved = Layout.of(state);
    }

    @Override
    public void settled(ClusterState state) {
        ClusterNode node = state.node(hostId);
        settled = node == null ? null : node.state();
    }

    @Override
    public Step next(ClusterState state) {
        ClusterNode node = state.node(hostId);
        return register == null ? nextOut(state, node) : nextIn(state, node, register);
    }

    private Step nextIn(
            ClusterState state, @Nullable ClusterNode node, ClusterPlanner registration) {
        boolean hasTables = !state.userTables().isEmpty();
        if (node == null) {
            requirePlaced(state, hasTables);
            ClusterNode other = hasTables ? state.nextToMove() : null;
            return other == null ? change(registration.plan(state)) : waitFor(other);
        }
        return switch (node.state()) {
            case JOINING -> {
                if (!hasTables) {
                    yield new Change(new ClusterTransformation.FinishJoin(hostId));
                }
                requirePlaced(state, true);
                yield move(state);
            }
            case ARRIVED -> settle(state, node, new ClusterTransformation.FinishJoin(hostId));
            case NORMAL -> {
                if (hostId.equals(state.suggestedMember())) {
                    yield new Change(new ClusterTransformation.AddMember(hostId));
                }
                yield change(ClusterPlans.placeRows().plan(state));
            }
            case LEAVING, DEPARTED -> DONE;
        };
    }

    private Step nextOut(ClusterState state, @Nullable ClusterNode node) {
        if (node == null) {
            return DONE;
        }
        boolean hasTables = !state.userTables().isEmpty();
        boolean isMember = state.members().contains(hostId);
        return switch (node.state()) {
            case JOINING -> new Change(new ClusterTransformation.Remove(hostId));
            case NORMAL, ARRIVED -> {
                UUID successor = isMember ? state.suggestedMember() : null;
                if (successor != null) { // there may be nobody else who decides yet
                    yield new Change(new ClusterTransformation.AddMember(successor));
                }
                requirePlaced(state, hasTables);
                ClusterNode other = hasTables ? state.nextToMove() : null;
                boolean isHeldUp =
                        other != null
                                && !other.hostId().equals(hostId)
                                && other.state() != NodeState.JOINING;
                if (other != null && isHeldUp && isDead && other.state() == NodeState.LEAVING) {
                    // It may wait for the dead one to take its rows. It begins again behind it.
                    yield new Change(new ClusterTransformation.CancelLeave(other.hostId()));
                }
                yield other != null && isHeldUp
                        ? waitFor(other)
                        : change(ClusterPlans.startLeave(hostId).plan(state));
            }
            case LEAVING -> {
                if (isMember) {
                    yield change(ClusterPlans.startLeave(hostId).plan(state));
                }
                requirePlaced(state, hasTables);
                yield hasTables
                        ? move(state)
                        : new Change(new ClusterTransformation.Remove(hostId));
            }
            case DEPARTED -> settle(state, node, new ClusterTransformation.Remove(hostId));
        };
    }

    private Step move(ClusterState state) {
        ClusterNode next = state.nextToMove();
        if (next != null && !next.hostId().equals(hostId)) {
            return waitFor(next);
        }
        Layout known = moved;
        return known != null && known.isStillOf(state)
                ? new Change(new ClusterTransformation.TakeOver(hostId))
                : new MoveRows(state);
    }

    private Step settle(ClusterState state, ClusterNode node, ClusterTransformation then) {
        return settled == node.state() ? new Change(then) : new Settle(state);
    }

    private static Step change(@Nullable ClusterTransformation transformation) {
        return transformation == null ? DONE : new Change(transformation);
    }

    private static Wait waitFor(ClusterNode other) {
        return new Wait(
                "Node %s is %s, and only one node can join or leave at a time; if it does not come back, remove it with 'helenus node removenode %s'"
                        .formatted(other, other.state(), other.hostId()));
    }

    private static void requirePlaced(ClusterState state, boolean hasTables) {
        if (hasTables && !state.hasRowsPlaced() && state.nodes().size() > 1) {
            throw new InvalidTransformationException(
                    "The data of this cluster has not been copied to its replicas yet: run 'helenus node repair' on one of its nodes first");
        }
    }
}
