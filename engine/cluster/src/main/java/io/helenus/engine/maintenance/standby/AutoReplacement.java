package io.helenus.engine.maintenance.standby;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterPlans;
import io.helenus.engine.cluster.ClusterPlans.Joining;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.LastCopies;
import io.helenus.engine.cluster.OperationChecks;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.cluster.PlaceholderAddress;
import io.helenus.engine.cluster.disk.DiskUsage;
import io.helenus.engine.cluster.disk.Disks;
import io.helenus.engine.cluster.health.Capability;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.cluster.health.ReplicaHealth;
import io.helenus.engine.cluster.identity.NodeNames;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.maintenance.availability.PeerViews;
import io.helenus.engine.maintenance.availability.QuorumCheck;
import io.helenus.engine.maintenance.topology.JoinPreparation;
import io.helenus.engine.maintenance.topology.MembershipOptions;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import io.helenus.gossip.ring.Member;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides when this node, a spare or one that has lost its data directory, replaces a dead node. The conditions must hold
/// in every check for the whole delay. Time is counted in checks, so a pause of this node adds none.
public final class AutoReplacement {
    private static final Logger LOG = LoggerFactory.getLogger(AutoReplacement.class);
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// Lets a member that has only changed its address register the new one.
    private static final Duration WIPED_DELAY = Duration.ofSeconds(30);

    /// @param delay `auto_replace_after`
    public record Options(boolean isSpare, boolean replacesWiped, Duration delay) {}

    private final ClusterMetadata cluster;
    private final StandbyNodes standby;
    private final PeerViews peers;
    private final Predicate<ClusterNode> isUp;
    private final ReplicaHealth health;
    private final Disks disks;
    private final BackgroundTasks tasks;
    private final Options options;
    private final CompletableFuture<Optional<UUID>> vacancy = new CompletableFuture<>();
    private volatile @Nullable String status;

    // Owned by the task.
    private @Nullable UUID candidate;
    private long checks;

    public AutoReplacement(
            ClusterMetadata cluster,
            StandbyNodes standby,
            PeerViews peers,
            Predicate<ClusterNode> isUp,
            ReplicaHealth health,
            Disks disks,
            BackgroundTasks tasks,
            Options options) {
        this.cluster = cluster;
        this.standby = standby;
        this.peers = peers;
        this.isUp = isUp;
        this.health = health;
        this.disks = disks;
        this.tasks = tasks;
        this.options = options;
    }

    /// Completes with the node to replace, or with none if this node is to bootstrap. Called once.
    CompletionStage<Optional<UUID>> watch(Joining self) {
        if (options.isSpare) {
            standby.announce(self, StandbyNodes.Role.SPARE);
        } else if (predecessor(cluster.state(), self) == null) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        tasks.define("auto_replace", "Watching for a dead node to replace")
                .retryWith(Backoff.fixed(CHECK_NANOS))
                .logFailures()
                .build(() -> check(self))
                .schedule(JoinPreparation.HEARD_ROUNDS * CHECK_NANOS);
        return vacancy;
    }

    /// What this node waits for; null if it does not.
    public @Nullable String status() {
        return vacancy.isDone() ? null : status;
    }

    private static boolean isNamed(Joining self) {
        return NodeNames.read(self.release()).isPresent();
    }

    /// The member that this node was before it lost its data. If it has lost that again as a replacement, there are two,
    /// and the result is the replacement.
    private @Nullable ClusterNode predecessor(ClusterState state, Joining self) {
        return state.nodes().values().stream()
                .filter(node -> options.replacesWiped && isPredecessor(node, self))
                .max(Comparator.comparing(node -> isUnfinishedJoiner(state, node)))
                .orElse(null);
    }

    /// A node with a name ignores addresses, which pass from one pod to another. An address counts even if an earlier
    /// attempt has already given its member a placeholder.
    private static boolean isPredecessor(ClusterNode node, Joining self) {
        return isNamed(self)
                ? NodeNames.read(node.release()).equals(NodeNames.read(self.release()))
                        && node.location().equals(self.location())
                : node.endpoint().equals(self.endpoint())
                        || node.endpoint()
                                .equals(PlaceholderAddress.of(node.hostId(), self.endpoint()));
    }

    private static boolean isUnfinishedJoiner(ClusterState state, ClusterNode node) {
        return OperationKind.BOOTSTRAP.covers(OperationKind.of(state, node))
                && state.isStreamingFor(node);
    }

    private Next check(Joining self) {
        ClusterState state = cluster.state();
        ClusterNode wiped = predecessor(state, self);
        if (wiped == null && !options.isSpare) {
            boolean _ = vacancy.complete(Optional.empty());
            return Next.IDLE;
        }
        Duration delay =
                wiped != null && WIPED_DELAY.compareTo(options.delay) < 0
                        ? WIPED_DELAY
                        : options.delay;
        if (wiped != null && isNamed(self)) {
            return checkByName(state, self, wiped, delay);
        }
        List<ClusterNode> down = state.nodes().values().stream().filter(isUp.negate()).toList();
        ClusterNode abandoned = wiped == null ? deadReplacement(state, self, down) : null;
        if (abandoned != null) {
            return abortAfterDelay(abandoned, OperationKind.REPLACEMENT, delay);
        }
        if (down.size() != 1) {
            return waitBecause(
                    down.isEmpty() ? "all nodes are up" : "several nodes are down, " + down);
        }
        return replaceAfterDelay(state, self, down.getFirst(), QuorumCheck.STRICT, delay);
    }

    /// The name shows that the predecessor will not return, so other nodes may be down too, and one other replica suffices.
    private Next checkByName(ClusterState state, Joining self, ClusterNode wiped, Duration delay) {
        if (isUp.test(wiped)) {
            return waitBecause("%s has the same node_name, and is up".formatted(wiped));
        }
        if (isUnfinishedJoiner(state, wiped) && !state.automation().isPaused()) {
            return abortAfterDelay(wiped, OperationKind.BOOTSTRAP, delay);
        }
        LastCopies last = LastCopies.on(state, Set.of(wiped.hostId()));
        if (!last.isEmpty()) {
            return waitBecause(last.refusal(MembershipOptions.acceptanceOfLoss(wiped.hostId())));
        }
        return replaceAfterDelay(state, self, wiped, QuorumCheck.ONE_AT_A_TIME, delay);
    }

    private Next replaceAfterDelay(
            ClusterState state,
            Joining self,
            ClusterNode dead,
            QuorumCheck quorums,
            Duration delay) {
        String obstacle = obstacle(state, self, dead, quorums);
        if (obstacle != null) {
            return waitBecause(obstacle);
        }
        if (!hasStayedDown(dead, "replaces", delay)) {
            return Next.after(CHECK_NANOS);
        }
        // No peer can see a node up whose address this one has.
        return !isNamed(self) && predecessor(state, self) != null
                ? replace(dead)
                : ifDownForAll(dead, () -> CompletableFuture.completedStage(replace(dead)));
    }

    /// Counts one more check at which a node is down, and reports what this node is going to do.
    private boolean hasStayedDown(ClusterNode node, String action, Duration delay) {
        checks = node.hostId().equals(candidate) ? checks + 1 : 0;
        candidate = node.hostId();
        report(
                "This node %s %s if that stays down for %s s"
                        .formatted(action, node, delay.toSeconds()));
        return checks * CHECK_NANOS >= delay.toNanos();
    }

    private Next ifDownForAll(ClusterNode node, Supplier<CompletionStage<Next>> action) {
        return Next.when(
                peers.objection(node, view -> view.isUp() ? "sees it up" : null)
                        .thenCompose(objection -> {
                            if (objection.isEmpty()) {
                                return action.get();
                            }
                            String why =
                                    "%s is down for this node, but %s"
                                            .formatted(node, objection.get());
                            return CompletableFuture.completedStage(waitBecause(why));
                        }));
    }

    /// A node that has died while it streamed as a replacement, if this spare could replace the same node; else null.
    private @Nullable ClusterNode deadReplacement(
            ClusterState state, Joining self, List<ClusterNode> down) {
        if (down.size() != 2 || state.automation().isPaused()) {
            return null;
        }
        for (int i = 0; i < 2; i++) {
            ClusterNode dead = down.get(i);
            ClusterNode joiner = down.get(1 - i);
            if (joiner.hostId().equals(state.operations().replacementOf(dead.hostId()))
                    && state.isStreamingFor(joiner)
                    && dead.location().equals(self.location())
                    && unfitness(self, dead) == null) {
                return joiner;
            }
        }
        return null;
    }

    private Next abortAfterDelay(ClusterNode joiner, OperationKind kind, Duration delay) {
        ClusterPlanner abort = ClusterPlans.abort(joiner.hostId(), kind);
        try {
            var _ = abort.plan(cluster.state());
        } catch (InvalidTransformationException e) {
            return waitBecause(String.valueOf(e.getMessage()));
        }
        if (!hasStayedDown(joiner, "aborts the %s by".formatted(kind), delay)) {
            return Next.after(CHECK_NANOS);
        }
        return ifDownForAll(
                joiner,
                () -> {
                    LOG.warn("Aborting the {} by node {}, which is down", kind, joiner);
                    return cluster.propose(abort).thenApply(_ -> Next.after(CHECK_NANOS));
                });
    }

    private @Nullable String obstacle(
            ClusterState state, Joining self, ClusterNode dead, QuorumCheck quorums) {
        if (state.automation().isPaused()) {
            return "automation is paused";
        }
        if (!dead.location().equals(self.location())) {
            return "%s is down, but in another rack".formatted(dead);
        }
        try {
            OperationChecks.requireReplaceable(state, dead, self.location());
        } catch (InvalidTransformationException e) {
            return e.getMessage();
        }
        // A holder that is down counts against the quorums below. It may have lost its data too.
        if (state.automation().stopPermits().stream()
                .map(state::node)
                .anyMatch(holder -> holder != null && isUp.test(holder))) {
            return "another node is restarting";
        }
        ClusterNode other = state.nextToMove();
        if (other != null && !state.isStreamingFor(other)) {
            return "the operation of %s is finishing".formatted(other);
        }
        String unfit = unfitness(self, dead);
        if (unfit != null) {
            return "it " + unfit;
        }
        for (Joining spare : standby.spares(state)) {
            if (predecessor(state, self) == null
                    && spare.location().equals(self.location())
                    && spare.hostId().compareTo(self.hostId()) < 0
                    && unfitness(spare, dead) == null) {
                return "spare %s goes first".formatted(spare.endpoint());
            }
        }
        // A full replica is still a source, and needs the replacement most.
        Map<UUID, String> unable = health.lacking(state, Capability.STREAM);
        unable.remove(dead.hostId());
        return quorums.obstacle(state, dead, unable);
    }

    /// Why a waiting node cannot store the data of a dead one, as a sentence without its subject; null if it can.
    private @Nullable String unfitness(Joining node, ClusterNode dead) {
        Impairment obstacle =
                health.obstacle(
                        new Member(node.hostId(), node.endpoint(), node.location()),
                        Capability.TAKE_WRITES);
        if (obstacle != null) {
            return obstacle.text();
        }
        DiskUsage disk = disks.of(node.endpoint());
        DiskUsage lost = disks.of(dead.endpoint());
        return disk != null && lost != null && disk.plus(lost.dataBytes()).isFull()
                ? "has %s MiB free, too little for the %s MiB of %s"
                        .formatted(disk.freeBytes() >> 20, lost.dataBytes() >> 20, dead)
                : null;
    }

    private Next replace(ClusterNode dead) {
        LOG.warn(
                "Replacing node {} automatically: it has stayed down, and its ranges have enough live replicas",
                dead);
        boolean _ = vacancy.complete(Optional.of(dead.hostId()));
        return Next.IDLE;
    }

    private Next waitBecause(String reason) {
        candidate = null;
        report("This node replaces no node: " + reason);
        return Next.after(CHECK_NANOS);
    }

    private void report(String text) {
        if (!text.equals(status)) {
            LOG.info("{}", text);
            status = text;
        }
    }
}
