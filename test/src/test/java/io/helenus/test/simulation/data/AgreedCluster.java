package io.helenus.test.simulation.data;

import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.engine.cluster.ClusterCodec;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.LogEntry;
import io.helenus.engine.schema.Schema;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The schema and the nodes that a cluster has agreed on. They change while nodes work, and each follows in its own
/// time: how they agree is simulated in [io.helenus.test.simulation].
public final class AgreedCluster {
    static final UUID ID = new UUID(7, 7);
    static final String NAME = "simulated";
    private static final int MOVING = -1;

    private final DataCluster cluster;
    private ClusterState latest;
    private long placement; // the epoch since which rows are where they are, or move
    private boolean isMoving;
    private @Nullable DataNode withheld;

    /// @param nodes all in the cluster
    AgreedCluster(DataCluster cluster, List<ClusterNode> nodes, Schema schema) {
        this.cluster = cluster;
        latest = ClusterState.create(ID, NAME, nodes.getFirst(), schema);
        for (ClusterNode node : nodes.subList(1, nodes.size())) {
            enter(new ClusterTransformation.Register(node));
            enter(new ClusterTransformation.FinishJoin(node.hostId()));
            if (latest.members().size() < ClusterState.MEMBERS_TARGET) {
                enter(new ClusterTransformation.AddMember(node.hostId()));
            }
        }
    }

    public ClusterState latest() {
        return latest;
    }

    /// Keeps a running node from hearing of later changes.
    public void withholdFrom(DataNode node) {
        withheld = node;
    }

    /// All nodes hear of a change, sooner or later.
    void apply(ClusterTransformation change) {
        enter(change);
        ClusterState state = latest;
        cluster.simulation.say(() -> "all have agreed on %s: %s".formatted(state, change));
        for (DataNode node : cluster.nodes) {
            NodeProcess process = node.process();
            if (process != null && node != withheld) {
                process.later(cluster.simulation.spread(MILLI, SECOND), () -> node.follow(state));
            }
        }
    }

    private void enter(ClusterTransformation change) {
        ClusterState before = latest;
        long epoch = latest.epoch() + 1;
        latest =
                latest.apply(
                        new LogEntry(
                                epoch,
                                new UUID(1, epoch),
                                latest.lastProposer(),
                                ByteBuffer.wrap(ClusterCodec.encode(change))));
        if (!placesAs(before, latest)) {
            placement = epoch;
            isMoving = !latest.ringChanges().isEmpty() || !latest.relocations().isEmpty();
        }
    }

    /// Whether each node has followed the last change, running or not.
    public boolean isFollowed() {
        return cluster.nodes.stream().allMatch(node -> node.state().epoch() == latest.epoch());
    }

    /// Where rows are: another number whenever they belong to other nodes.
    ///
    /// @return [#MOVING] if some are about to move, or not all nodes know who has them
    long placement() {
        if (isMoving) {
            return MOVING;
        }
        for (DataNode node : cluster.nodes) {
            if (node.state().epoch() < placement) {
                return MOVING;
            }
        }
        return placement;
    }

    /// Whether nothing has moved since rows had a placement.
    boolean isStill(long before) {
        return before != MOVING && before == placement;
    }

    private static boolean placesAs(ClusterState one, ClusterState other) {
        return one.ring().equals(other.ring())
                && one.ringChanges().equals(other.ringChanges())
                && one.relocations().equals(other.relocations());
    }
}
