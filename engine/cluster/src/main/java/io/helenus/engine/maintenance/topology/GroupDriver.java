package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlans;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.LastCopies;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.health.ReplicaHealth;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Drives the group that joins, leaves or shifts tokens, and keeps dead nodes from blocking it. The [ReplicaHealth#driver]
/// does both, and the next one resumes if it dies; two concurrent drivers are harmless. Any thread.
public final class GroupDriver {
    private static final Logger LOG = LoggerFactory.getLogger(GroupDriver.class);
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ClusterMetadata cluster;
    private final ReplicaHealth health;
    private final Membership membership;
    private final BalancingWatch balancing;
    private final Predicate<ClusterNode> isUp;
    private final Duration joinerTimeout;
    private final BackgroundTask steps;
    private final BackgroundTask watch;

    /// Consecutive checks in which each node was down. A pause of this node adds none. Owned by the watch.
    private final Map<UUID, Long> downChecks = new TreeMap<>();

    /// @param joinerTimeout how long a joining member may be down before it is dropped
    public GroupDriver(
            ClusterMetadata cluster,
            ReplicaHealth health,
            Membership membership,
            BalancingWatch balancing,
            BackgroundTasks tasks,
            Predicate<ClusterNode> isUp,
            Duration joinerTimeout) {
        this.cluster = cluster;
        this.health = health;
        this.membership = membership;
        this.balancing = balancing;
        this.isUp = isUp;
        this.joinerTimeout = joinerTimeout;
        steps =
                tasks.define(
                                "group_operation",
                                "Streaming for a group of nodes that joins, leaves or is balanced")
                        .onlyIf(() -> !cluster.state().group().isEmpty())
                        .onLeader(this::isLeader, CHECK_NANOS)
                        .retryWith(Backoff.ofMillis(2_000, 30_000))
                        .logFailures()
                        .build(this::drive);
        watch =
                tasks.define("group_watch", "Watching a group's operation for dead nodes")
                        .retryWith(Backoff.fixed(CHECK_NANOS))
                        .logFailures()
                        .build(this::check);
    }

    /// To be called with the present state, and with each later one.
    public void changed(ClusterState state) {
        if (!state.group().isEmpty()) {
            steps.schedule(0);
            watch.schedule(CHECK_NANOS);
        }
    }

    public void stop() {
        steps.stop();
        watch.stop();
    }

    private boolean isLeader() {
        return health.isDriver(cluster.state(), node -> node.state() == NodeState.NORMAL);
    }

    private Next drive() {
        return Next.when(
                membership
                        .driveGroup()
                        .thenApply(outcome -> {
                            if (outcome instanceof Outcome.Unchanged) {
                                LOG.info("The operation of the group has ended");
                                return Next.IDLE;
                            }
                            String error =
                                    outcome.told("The operation of the group cannot proceed");
                            LOG.warn("{}; retrying", error);
                            return Next.failed(error);
                        }));
    }

    private Next check() {
        ClusterState state = cluster.state();
        List<ClusterNode> group = state.group();
        if (group.isEmpty() || !state.isStreamingFor(group.getFirst())) {
            downChecks.clear();
            balancing.reset();
            return Next.IDLE;
        }
        // Without a majority in sight, this node may be the one that is cut off.
        boolean mayAct =
                !state.automation().isPaused()
                        && 2 * cluster.membersDown().size() < state.members().size();
        if (mayAct && group.getFirst().state() == NodeState.NORMAL) {
            return Next.when(
                    balancing.check(state, isLeader()).thenApply(_ -> Next.after(CHECK_NANOS)));
        }
        balancing.reset();
        for (ClusterNode node : state.nodes().values()) {
            if (!mayAct || isUp.test(node)) {
                downChecks.remove(node.hostId());
                continue;
            }
            Duration down =
                    Duration.ofNanos(downChecks.merge(node.hostId(), 1L, Long::sum) * CHECK_NANOS);
            if (node.state() == NodeState.JOINING
                    && group.contains(node)
                    && LastCopies.on(state, Set.of(node.hostId())).isEmpty()
                    && down.compareTo(joinerTimeout) > 0
                    && isLeader()) {
                LOG.warn(
                        "Dropping node {} from its bootstrap group: it has been down for {} s (bootstrap_group_timeout)",
                        node,
                        down.toSeconds());
                return drop(node);
            }
        }
        return Next.after(CHECK_NANOS);
    }

    private Next drop(ClusterNode member) {
        return Next.when(
                cluster.propose(ClusterPlans.abort(member.hostId(), OperationKind.BOOTSTRAP))
                        .thenApply(_ -> Next.after(CHECK_NANOS)));
    }
}
