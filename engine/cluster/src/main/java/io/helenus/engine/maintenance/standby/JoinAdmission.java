package io.helenus.engine.maintenance.standby;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlans.Joining;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.disk.DiskUsage;
import io.helenus.engine.cluster.disk.Disks;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.maintenance.topology.JoinPreparation;
import io.helenus.engine.maintenance.topology.TopologyChangeDriver;
import io.helenus.engine.util.clock.MonotonicClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds a new node back until its bootstrap group is complete, or until there is a dead node for it to replace.
public final class JoinAdmission implements JoinPreparation.Policy {
    private static final Logger LOG = LoggerFactory.getLogger(JoinAdmission.class);

    /// The more data a node has, the more it costs to miss a group: a second of waiting for each GiB.
    private static final long BYTES_PER_WINDOW_SECOND = 1L << 30;

    /// Less data than this streams again in less time than a node would wait for a group.
    private static final long SMALL_BYTES = 64 << 20;

    private static final long SIZED_WINDOW_SECONDS_MAX = 120;

    /// @param initialTokens a node that has any joins alone
    /// @param groupWindow the least time without a further arrival after which a group is complete
    public record Options(
            List<Long> initialTokens, Duration groupWindow, long gossipIntervalNanos) {}

    private final ClusterMetadata cluster;
    private final StandbyNodes standby;
    private final AutoReplacement replacement;
    private final Disks disks;
    private final Options options;
    private final MonotonicClock nanoTime;
    private final GroupAllocation allocation;

    public JoinAdmission(
            ClusterMetadata cluster,
            StandbyNodes standby,
            AutoReplacement replacement,
            Disks disks,
            Options options,
            MonotonicClock nanoTime,
            RandomGenerator random) {
        this.cluster = cluster;
        this.standby = standby;
        this.replacement = replacement;
        this.disks = disks;
        this.options = options;
        this.nanoTime = nanoTime;
        allocation = new GroupAllocation(disks, random);
    }

    @Override
    public @Nullable UUID awaitVacancy(Joining self) throws IOException {
        return TopologyChangeDriver.await(replacement.watch(self)).orElse(null);
    }

    @Override
    public void awaitGroup(Joining self, JoinPreparation.Gossip gossip) throws IOException {
        boolean mayGroup =
                mayGroup(cluster.state()) && cluster.state().node(self.endpoint()) == null;
        if (mayGroup) {
            standby.announce(self, StandbyNodes.Role.JOINER);
        }
        Set<UUID> seen = new TreeSet<>();
        int quietRounds = 0;
        while (quietRounds
                        < (mayGroup ? windowRounds(!seen.isEmpty()) : JoinPreparation.HEARD_ROUNDS)
                && cluster.state().node(self.hostId()) == null) {
            if (quietRounds == 0 && seen.isEmpty()) {
                gossip.awaitRoundWithAll();
            } else {
                gossip.awaitRound();
            }
            quietRounds++;
            for (Joining other : standby.joiners(cluster.state())) {
                if (mayGroup && seen.add(other.hostId())) {
                    LOG.info(
                            "Node {} is starting too; waiting to bootstrap as a group",
                            other.endpoint());
                    quietRounds = 0;
                }
            }
        }
    }

    private boolean mayGroup(ClusterState state) {
        return state.hasUserTables() && options.initialTokens.isEmpty();
    }

    /// @param hasOthers whether other nodes wait too, which all members have to hear of
    private long windowRounds(boolean hasOthers) {
        long bytes = 0;
        for (ClusterNode node : cluster.state().nodes().values()) {
            DiskUsage disk = disks.of(node.endpoint());
            bytes = Math.max(bytes, disk == null ? 0 : disk.dataBytes());
        }
        long sized =
                TimeUnit.SECONDS.toNanos(
                        Math.min(SIZED_WINDOW_SECONDS_MAX, bytes / BYTES_PER_WINDOW_SECOND));
        return Math.max(
                hasOthers || bytes >= SMALL_BYTES ? JoinPreparation.HEARD_ROUNDS : 1,
                Math.max(sized, options.groupWindow.toNanos()) / options.gossipIntervalNanos);
    }

    @Override
    public List<ClusterNode> allocate(Joining self, ClusterState state) {
        if (!options.initialTokens.isEmpty()) {
            return List.of(self.withTokens(options.initialTokens));
        }
        List<Joining> group = new ArrayList<>(List.of(self));
        if (mayGroup(state)) {
            // Writes wait for a registered node, so all coordinators must have heard of it.
            long heardBy =
                    nanoTime.getAsLong()
                            - JoinPreparation.HEARD_ROUNDS * options.gossipIntervalNanos;
            standby.live(state)
                    .filter(each ->
                            each.role() == StandbyNodes.Role.JOINER
                                    && each.sinceNanos() - heardBy <= 0)
                    .forEach(each -> group.add(each.node()));
        }
        return allocation.allocate(state.ringOfAll(), group);
    }
}
