package io.helenus.test.simulation.data;

import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlans;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.MembershipChange;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.topology.RangeMovements;
import io.helenus.engine.topology.StreamProgress;
import io.helenus.engine.topology.TopologyChangeDriver;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Brings the node of a process into its cluster, and nodes out of it, as `engine.node` does it.
final class NodeMembership {
    private static final long AGAIN_NANOS = SECOND / 2;

    private final NodeProcess process;
    private final FollowedCluster cluster;
    private final TopologyChangeDriver steps;
    private final RangeMovements movements;
    private final Supplier<CompletionStage<Void>> farewell;
    private final Executor threads;
    private final Set<UUID> underWay = new HashSet<>(); // asked, never iterated
    private @Nullable String failure; // of the last change, as its operator sees it

    /// @param farewell gives others what this node keeps for them
    NodeMembership(
            NodeProcess process,
            FollowedCluster cluster,
            TopologyChangeDriver steps,
            RangeMovements movements,
            Supplier<CompletionStage<Void>> farewell,
            Executor threads) {
        this.process = process;
        this.cluster = cluster;
        this.steps = steps;
        this.movements = movements;
        this.farewell = farewell;
        this.threads = threads;
    }

    /// Takes the steps into the cluster that are left.
    void enter() {
        ClusterNode self = process.node.registration();
        ClusterPlans.Joining joining =
                new ClusterPlans.Joining(
                        self.hostId(),
                        self.endpoint(),
                        self.nativeEndpoint(),
                        self.location(),
                        self.release(),
                        self.tokens().size(),
                        DataCluster.REPLICAS);
        take(
                MembershipChange.join(
                        self.hostId(),
                        ClusterPlans.register(joining, self.tokens(), new SplittableRandom(1))));
    }

    /// Takes a node out: this one, or another that is down for good.
    void leave(UUID hostId) {
        take(
                hostId.equals(cluster.hostId())
                        ? MembershipChange.leave(hostId)
                        : MembershipChange.remove(hostId));
    }

    private void take(MembershipChange change) {
        if (underWay.add(change.hostId())) {
            threads.execute(() -> takeSteps(change));
        }
    }

    private void takeSteps(MembershipChange change) {
        try {
            Outcome outcome = steps.take(change, new Work(change.hostId()), 0);
            process.say(() -> "has ended the change of %s: %s".formatted(change.hostId(), outcome));
            underWay.remove(change.hostId());
            if (outcome instanceof Outcome.Unknown) {
                process.later(AGAIN_NANOS, () -> take(change));
            } else if (!(outcome instanceof Outcome.Unchanged)) {
                throw new IOException(outcome.told("A node does not come or go"));
            }
        } catch (IOException | RuntimeException e) {
            underWay.remove(change.hostId());
            failure = e.getMessage();
            process.later(0, () -> process.failed("a change of the cluster fails", e));
        }
    }

    private final class Work implements TopologyChangeDriver.Mover {
        private final UUID hostId;

        Work(UUID hostId) {
            this.hostId = hostId;
        }

        @Override
        public void move(ClusterState state) throws IOException {
            ClusterNode subject = state.node(hostId);
            if (subject == null) {
                throw new IOException("No rows can be moved for " + hostId);
            }
            var _ = TopologyChangeDriver.await(movements.move(state, subject));
        }

        @Override
        public void settled(ClusterState state) throws IOException {
            ClusterNode subject = state.node(hostId);
            boolean isLeaving = subject != null && subject.state() == NodeState.DEPARTED;
            if (isLeaving && hostId.equals(cluster.hostId())) {
                var _ = TopologyChangeDriver.await(farewell.get());
            }
        }
    }

    /// How far the rows are that it fetches, and why the last change has failed.
    String told() {
        StreamProgress report = movements.report();
        return (report == null ? "" : report.toString()) + (failure == null ? "" : failure);
    }
}
