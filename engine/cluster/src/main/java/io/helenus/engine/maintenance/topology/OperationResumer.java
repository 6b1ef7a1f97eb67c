package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.MoveChange;
import io.helenus.engine.cluster.NodeOperation;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.health.Capability;
import io.helenus.engine.cluster.health.ReplicaHealth;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Resumes a bootstrap, decommission, move or removal that is in the metadata log but has no driver, because its driver has
/// restarted, died or failed. A node resumes its own bootstrap, decommission or move. A removal is resumed by its coordinator
/// or, while that is down or behind, by the first node that is neither; two drivers at once are harmless. Any thread.
public final class OperationResumer {
    private static final Logger LOG = LoggerFactory.getLogger(OperationResumer.class);
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final ClusterMetadata cluster;
    private final Membership membership;
    private final ReplicaHealth health;
    private final LongFunction<CompletionStage<?>> decommission;

    /// Each has a task, because this node's decommission may be waiting for a removal.
    private final Watch own;

    private final Watch removals;

    /// Resumes one operation at a time, and waits for its end.
    private final class Watch {
        private final boolean isForRemovals;
        private final BackgroundTask task;
        private boolean hasResumed; // the last run has; the next one only begins to watch again

        Watch(BackgroundTasks tasks, String name, String operations, boolean isForRemovals) {
            this.isForRemovals = isForRemovals;
            task =
                    tasks.define(name, "Resuming an interrupted " + operations)
                            .retryWith(Backoff.fixed(RETRY_NANOS))
                            .build(this::check);
        }

        private Next check() {
            ClusterState state = cluster.state();
            ClusterNode node = hasResumed ? null : subject(state);
            CompletionStage<?> resumed =
                    node != null && isDue(state, node) ? resume(state, node) : null;
            hasResumed = resumed != null;
            if (node == null || resumed == null) {
                return hasOperation(state) ? Next.after(CHECK_NANOS) : Next.IDLE;
            }
            LOG.info("Resuming the {} of node {}", OperationKind.of(state, node), node);
            return Next.when(resumed.handle((result, failure) -> ended(node, result, failure)));
        }

        private boolean isDue(ClusterState state, ClusterNode node) {
            return isForRemovals == (OperationKind.of(state, node) == OperationKind.REMOVAL)
                    && !membership.isDriving(node.hostId());
        }
    }

    /// @param decommission resumes this node's decommission, which is in progress at the given epoch
    public OperationResumer(
            ClusterMetadata cluster,
            Membership membership,
            BackgroundTasks tasks,
            ReplicaHealth health,
            LongFunction<CompletionStage<?>> decommission) {
        this.cluster = cluster;
        this.membership = membership;
        this.health = health;
        this.decommission = decommission;
        own = new Watch(tasks, "topology_resume", "decommission or move", false);
        removals = new Watch(tasks, "removal_resume", "removal", true);
    }

    /// To be called with the present state, and with each later one.
    public void changed(ClusterState state) {
        if (hasOperation(state)) {
            own.task.schedule(CHECK_NANOS);
            removals.task.schedule(CHECK_NANOS);
        }
    }

    private static boolean hasOperation(ClusterState state) {
        return state.nextToMove() != null;
    }

    /// All members of a leaving group take part at once. They learn of their decommission here.
    private @Nullable ClusterNode subject(ClusterState state) {
        ClusterNode self = state.node(cluster.hostId());
        boolean leavesInGroup =
                self != null
                        && state.operations().isInGroup(self.hostId())
                        && self.state().shown() == NodeState.LEAVING;
        return leavesInGroup ? self : state.nextToMove();
    }

    private static Next ended(
            ClusterNode node, @Nullable Object result, @Nullable Throwable failure) {
        String error = null;
        if (failure != null) {
            error = Objects.requireNonNullElse(failure.getCause(), failure).getMessage();
        } else if (result instanceof Outcome outcome && !(outcome instanceof Outcome.Unchanged)) {
            error = outcome.told("It was not committed");
        }
        if (error == null) {
            return Next.after(0);
        }
        LOG.warn("The resumed operation of node {} has stopped: {}", node, error);
        return Next.failed(error);
    }

    /// @return null if the operation is for another node to drive
    private @Nullable CompletionStage<?> resume(ClusterState state, ClusterNode node) {
        UUID hostId = node.hostId();
        if (state.operations().of(hostId) instanceof NodeOperation.Removal(UUID coordinator)) {
            return drivesRemoval(state, coordinator)
                    ? membership.remove(hostId, state.epoch(), false)
                    : null;
        }
        if (!hostId.equals(cluster.hostId())) {
            return null;
        }
        Long token = MoveChange.targetOf(state, hostId);
        if (token != null) {
            return membership.move(token, state.epoch());
        }
        if (node.state().shown() == NodeState.JOINING) {
            return membership.resumeJoin();
        }
        return OperationKind.of(state, node) == OperationKind.DECOMMISSION
                ? decommission.apply(state.epoch())
                : null;
    }

    private boolean drivesRemoval(ClusterState state, UUID coordinator) {
        ClusterNode driver = state.node(coordinator);
        return driver != null && health.can(driver.member(), Capability.DRIVE)
                ? coordinator.equals(cluster.hostId())
                : health.isDriver(state, node -> node.state() == NodeState.NORMAL);
    }
}
