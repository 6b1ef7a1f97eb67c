package io.helenus.engine.maintenance.standby;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlans;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.cluster.health.Capability;
import io.helenus.engine.cluster.health.ReplicaHealth;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.maintenance.streaming.Stall;
import io.helenus.engine.maintenance.topology.Membership;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Aborts this node's automatic replacement if its own disk stalls the streaming, so that another node can take over. Any
/// other cause would stall that node too, and a bootstrap as well, so the replacement then keeps retrying. So does one that
/// serves reads already, because it has acknowledged writes.
public final class ReplacementWatch {
    private static final Logger LOG = LoggerFactory.getLogger(ReplacementWatch.class);
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ClusterMetadata cluster;
    private final Membership membership;
    private final ReplicaHealth health;

    public ReplacementWatch(ClusterMetadata cluster, Membership membership, ReplicaHealth health) {
        this.cluster = cluster;
        this.membership = membership;
        this.health = health;
    }

    /// Watches until this node has joined.
    public void start(BackgroundTasks tasks) {
        tasks.define(
                        "auto_replace_watch",
                        "Watching this node's automatic replacement for a lack of disk space")
                .retryWith(Backoff.fixed(CHECK_NANOS))
                .logFailures()
                .build(this::check)
                .schedule(CHECK_NANOS);
    }

    private Next check() {
        ClusterState state = cluster.current();
        ClusterNode self = state == null ? null : state.node(cluster.hostId());
        if (state == null || self == null) {
            return Next.after(CHECK_NANOS);
        }
        if (OperationKind.of(state, self) != OperationKind.REPLACEMENT || state.servesReads(self)) {
            return Next.IDLE;
        }
        Stall stall = membership.stall();
        if (stall == null
                || !stall.isOverLimit()
                || state.automation().isPaused()
                || (!stall.lacksDiskSpace() && health.can(self.member(), Capability.TAKE_WRITES))) {
            return Next.after(CHECK_NANOS);
        }
        LOG.error(
                "Aborting the automatic replacement after {} s without progress: {}",
                stall.duration().toSeconds(),
                stall.obstacle());
        return Next.when(
                cluster.propose(
                                ClusterPlans.abort(
                                        self.hostId(), OperationKind.REPLACEMENT, _ -> true))
                        .thenApply(_ -> Next.after(CHECK_NANOS)));
    }
}
