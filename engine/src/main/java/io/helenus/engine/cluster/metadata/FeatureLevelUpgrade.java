package io.helenus.engine.cluster.metadata;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlans;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.messaging.Timer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Raises the cluster's feature level once every node has announced a release that supports a higher one.
/// Each metadata member tries; the first proposal wins and the others change nothing. Any thread.
final class FeatureLevelUpgrade implements ClusterListener {
    private static final Logger LOG = LoggerFactory.getLogger(FeatureLevelUpgrade.class);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ClusterMetadata cluster;
    private final Timer timer;
    private final BiPredicate<ClusterNode, Integer> runsAtLevel;
    private final AtomicBoolean inProgress = new AtomicBoolean();

    /// @param runsAtLevel whether another node is up and its connections show that it supports a level. A node
    ///     that is down may be in the middle of a rollback, whatever it announced last.
    FeatureLevelUpgrade(
            ClusterMetadata cluster, Timer timer, BiPredicate<ClusterNode, Integer> runsAtLevel) {
        this.cluster = cluster;
        this.timer = timer;
        this.runsAtLevel = runsAtLevel;
    }

    @Override
    public void changed(@Nullable ClusterState before, ClusterState after) {
        if (before != null && before.featureLevel() != after.featureLevel()) {
            LOG.info(
                    "The cluster's feature level rose from {} to {}; older releases cannot join any more",
                    before.featureLevel(),
                    after.featureLevel());
        }
        check();
    }

    /// Proposes the higher level if there is one, and retries until the cluster has it.
    void check() {
        ClusterState state = cluster.current();
        if (state == null
                || !state.members().contains(cluster.hostId())
                || cluster.halted() != null) {
            return;
        }
        int level = state.supportedFeatureLevel();
        if (level <= state.featureLevel() || !inProgress.compareAndSet(false, true)) {
            return;
        }
        boolean allRunIt =
                state.nodes().values().stream()
                        .allMatch(node ->
                                node.hostId().equals(cluster.hostId())
                                        || runsAtLevel.test(node, level));
        if (allRunIt) {
            Callbacks.whenComplete(
                    cluster.propose(ClusterPlans.raiseFeatureLevel()), (_, _) -> checkLater());
        } else {
            checkLater();
        }
    }

    private void checkLater() {
        timer.after(
                RETRY_NANOS,
                () -> {
                    inProgress.set(false);
                    check();
                });
    }
}
