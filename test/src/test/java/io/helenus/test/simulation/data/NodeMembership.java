package io.helenus.test.simulation.data;

import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlans;
import io.helenus.engine.cluster.MembershipChange;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.maintenance.topology.Membership;
import io.helenus.engine.maintenance.topology.OperationResumer;
import io.helenus.engine.maintenance.topology.RangeMovements;
import io.helenus.engine.maintenance.topology.StreamProgress;
import io.helenus.engine.maintenance.topology.TopologyChangeDriver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Calls the product's [Membership] for one process, and repeats an operation whose outcome is unknown, as an
/// operator would.
final class NodeMembership {
    private static final long RETRY_NANOS = SECOND / 2;

    private final NodeProcess process;
    private final Membership membership;
    private final OperationResumer resumer;
    private final RangeMovements movements;
    private final Executor threads;
    private final Set<UUID> inProgress = new HashSet<>(); // never iterated
    private @Nullable String failure; // of the last operation, as its operator sees it

    /// @param handover hands this node's hints and batchlog over to other nodes
    NodeMembership(
            NodeProcess process,
            FollowedCluster cluster,
            TopologyChangeDriver steps,
            RangeMovements movements,
            Supplier<CompletionStage<Void>> handover,
            Executor threads) {
        this.process = process;
        this.movements = movements;
        this.threads = threads;
        Predicate<ClusterNode> isUp =
                node -> node.hostId().equals(cluster.hostId()) || process.sees(node.endpoint());
        MembershipChange join =
                MembershipChange.join(
                        cluster.hostId(),
                        ClusterPlans.register(
                                joining(process.node.registration()),
                                process.node.registration().tokens(),
                                new SplittableRandom(1)));
        membership = new Membership(cluster, join, steps, process::later, threads, isUp);
        membership.movesRowsWith(movements, handover);
        resumer =
                new OperationResumer(cluster, membership, process.tasks, isUp, this::decommission);
    }

    private static ClusterPlans.Joining joining(ClusterNode self) {
        return new ClusterPlans.Joining(
                self.hostId(),
                self.endpoint(),
                self.nativeEndpoint(),
                self.location(),
                self.release(),
                self.tokens().size(),
                DataCluster.REPLICAS);
    }

    private CompletionStage<Outcome> decommission(long epoch) {
        return membership.leave(this::stopServing, true, epoch);
    }

    /// Lets the node resume an operation that has lost its driver.
    void resume() {
        resumer.changed(process.node.state());
    }

    /// Starts a move, without repeating it if it fails.
    void move(long token) {
        var _ = membership.move(token, process.node.state().epoch());
    }

    /// Like [#leave], without repeating it if it fails.
    void leaveOnce(UUID hostId) {
        long epoch = process.node.state().epoch();
        var _ =
                hostId.equals(process.node.hostId())
                        ? decommission(epoch)
                        : membership.remove(hostId, epoch);
    }

    /// Starts or resumes the bootstrap.
    void enter() {
        UUID hostId = process.node.hostId();
        inProgress.add(hostId);
        threads.execute(() -> {
            try {
                UUID dead = process.node.replaces;
                if (dead == null) {
                    membership.enter();
                } else {
                    membership.replace(joining(process.node.registration()), dead);
                }
                inProgress.remove(hostId);
            } catch (IOException | RuntimeException e) {
                failed(hostId, e);
            }
        });
    }

    /// Decommissions this node, or removes another one that is permanently down.
    void leave(UUID hostId) {
        if (!inProgress.add(hostId)) {
            return;
        }
        CompletionStage<Outcome> end =
                hostId.equals(process.node.hostId())
                        ? decommission(process.node.state().epoch())
                        : membership.remove(hostId, process.node.state().epoch());
        var _ =
                end.whenComplete((outcome, thrown) -> {
                    if (thrown instanceof Exception e) {
                        failed(hostId, e);
                    } else {
                        ended(hostId, outcome);
                    }
                });
    }

    private void stopServing() {
        try {
            var _ = TopologyChangeDriver.await(process.endRequests());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void ended(UUID hostId, Outcome outcome) {
        process.say(() -> "has ended the change of %s: %s".formatted(hostId, outcome));
        inProgress.remove(hostId);
        if (outcome instanceof Outcome.Unknown) {
            process.later(RETRY_NANOS, () -> leave(hostId));
        } else if (!(outcome instanceof Outcome.Unchanged)) {
            failed(hostId, new IOException(outcome.told("A node cannot leave")));
        }
    }

    private void failed(UUID hostId, Exception cause) {
        inProgress.remove(hostId);
        failure = cause.getMessage();
        process.later(0, () -> process.failed("a change of the cluster fails", cause));
    }

    /// Streaming progress, and why the last operation failed.
    String told() {
        StreamProgress report = movements.report();
        return (report == null ? "" : report.toString()) + (failure == null ? "" : failure);
    }
}
