package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.AutomaticReplication;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.health.Capability;
import io.helenus.engine.cluster.health.ReplicaHealth;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Proposes the changes of [AutomaticReplication] on the first live node. [ReplicationChangeDriver] then streams the data.
public final class AutomaticReplicationDriver {

    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ClusterMetadata cluster;
    private final ClusterPlanner planner;
    private final BackgroundTask task;
    private volatile @Nullable ClusterState settled; // the last state, if it needed no change

    public AutomaticReplicationDriver(
            ClusterMetadata cluster, BackgroundTasks tasks, ReplicaHealth health) {
        this.cluster = cluster;
        planner =
                state ->
                        AutomaticReplication.next(
                                state, node -> health.can(node, Capability.TAKE_RANGES));
        task =
                tasks.define(
                                "auto_replication",
                                "Adjusting replication factors to the number of nodes")
                        .onlyIf(() -> AutomaticReplication.isUnsettled(cluster.state()))
                        .onLeader(
                                () ->
                                        health.isDriver(
                                                cluster.state(),
                                                node -> node.state() == NodeState.NORMAL),
                                CHECK_NANOS)
                        .retryWith(Backoff.fixed(CHECK_NANOS))
                        .build(this::adjust);
    }

    /// To be called with the present state, and with each later one.
    public void changed(ClusterState state) {
        ClusterState known = settled;
        boolean isUnsettled =
                known == null
                        ? AutomaticReplication.isUnsettled(state)
                        : AutomaticReplication.isUnsettled(state, known);
        settled = isUnsettled ? null : state;
        if (isUnsettled) {
            task.schedule(CHECK_NANOS);
        }
    }

    private Next adjust() {
        if (planner.plan(cluster.state()) == null) {
            return Next.after(CHECK_NANOS);
        }
        return Next.when(
                cluster.propose(planner)
                        .thenApply(outcome ->
                                outcome instanceof Outcome.Committed
                                                || outcome instanceof Outcome.Unchanged
                                        ? Next.after(0)
                                        : Next.failed(
                                                outcome.told(
                                                        "The replication factor was not changed"))));
    }
}
