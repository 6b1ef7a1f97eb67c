package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterPlans;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.GroupChange;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.LastCopies;
import io.helenus.engine.cluster.MemberPlacement;
import io.helenus.engine.cluster.MembershipChange;
import io.helenus.engine.cluster.MoveChange;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.cluster.StagedChange;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.metadata.ClusterListener;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.maintenance.streaming.RangeFetch;
import io.helenus.engine.maintenance.streaming.Stall;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs this node's bootstrap, replacement, move and decommission, and the removal of dead nodes. Each operation blocks one thread.
public final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    private static final long JOIN_NANOS = TimeUnit.SECONDS.toNanos(60); // without a majority
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(5);

    /// Checks that the data of leaving nodes fits the others.
    @FunctionalInterface
    public interface SpaceCheck {
        CompletionStage<Optional<String>> refusal(ClusterState state, Set<UUID> leaving);
    }

    /// An operation that this node is driving.
    private record Driven(String name, CompletionStage<Outcome> end) {}

    private final ClusterMetadata cluster;
    private final MembershipChange entry;
    private final TopologyChangeDriver steps;
    private final Timer timer;
    private final Executor threads;
    private final Predicate<ClusterNode> isUp;
    private final Map<UUID, Driven> driven = new HashMap<>(); // by subject; guarded by itself
    private final AtomicInteger busy = new AtomicInteger(); // join steps in progress
    private volatile @Nullable RangeMovements movements;
    private volatile SpaceCheck space =
            (_, _) -> CompletableFuture.completedStage(Optional.empty());
    private volatile StepPolicy policy = StepPolicy.SINGLE_STEP;
    private volatile boolean decommissioning;
    private volatile @Nullable MembershipChange decommission; // while this node drives it
    private volatile Supplier<CompletionStage<Void>> handover =
            () -> CompletableFuture.completedStage(null);

    /// @param entry the change that joins this node to the cluster
    /// @param threads runs each decommission, move or removal on a thread that may block
    public Membership(
            ClusterMetadata cluster,
            MembershipChange entry,
            TopologyChangeDriver steps,
            Timer timer,
            Executor threads,
            Predicate<ClusterNode> isUp) {
        this.isUp = isUp;
        this.cluster = cluster;
        this.entry = entry;
        this.steps = steps;
        this.timer = timer;
        this.threads = threads;
    }

    /// Must be called before any node joins or leaves.
    ///
    /// @param hintHandover hands this node's hints and batchlog over to other nodes
    public void movesRowsWith(RangeMovements rows, Supplier<CompletionStage<Void>> hintHandover) {
        movements = rows;
        handover = hintHandover;
    }

    public void takesStepsBy(StepPolicy steps) {
        policy = steps;
    }

    /// Proposes a change. An operation that it starts takes several steps, if it is large enough.
    CompletionStage<Outcome> proposeWithSteps(ClusterPlanner start) {
        return policy.propose(cluster, start);
    }

    public void checksSpaceWith(SpaceCheck check) {
        space = check;
    }

    /// Completes with a refusal if the data of some nodes does not fit the others. A decommission that has begun is not checked.
    CompletionStage<Optional<Outcome>> checkSpace(Set<UUID> leaving, boolean isForced) {
        ClusterState state = cluster.state();
        boolean canBegin =
                leaving.stream()
                        .map(state::node)
                        .allMatch(node ->
                                node != null
                                        && node.state() == NodeState.NORMAL
                                        && isUp.test(node));
        if (isForced || !canBegin) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        Function<String, Outcome> refused =
                text -> new Outcome.Refused(state, new InvalidTransformationException(text));
        return space.refusal(state, leaving).thenApply(why -> why.map(refused));
    }

    /// Null unless streaming to this node for a topology change makes no progress.
    public @Nullable Stall stall() {
        RangeMovements rows = movements;
        return rows == null ? null : rows.stall();
    }

    /// Opens a fetch that is not part of a topology change.
    public RangeFetch openFetch(String operation) {
        return Objects.requireNonNull(movements, "a node with peers can stream")
                .fetcher()
                .open(operation);
    }

    /// Takes the steps into the cluster that are left, and returns as soon as this node serves reads. The other steps of a
    /// large bootstrap follow in the background.
    ///
    /// @throws IOException if the cluster does not take this node in
    public void enter() throws IOException {
        enter(entry);
    }

    /// Like [#enter()], with the tokens of a dead node.
    public void replace(ClusterPlans.Joining self, UUID dead, boolean acceptsDataLoss)
            throws IOException {
        enter(
                MembershipChange.replace(self, dead)
                        .keepingLastCopies(
                                acceptsDataLoss ? null : MembershipOptions.acceptanceOfLoss(dead)));
    }

    private void enter(MembershipChange change) throws IOException {
        CompletableFuture<Outcome> serving = new CompletableFuture<>();
        ClusterListener listener =
                (_, state) -> {
                    ClusterNode self = state.node(entry.hostId());
                    if (self != null && state.isPartlyHandedOver(self)) {
                        if (serving.complete(new Outcome.Unchanged(state))) {
                            LOG.info(
                                    "This node serves a part of its token ranges, and opens its client ports. Its {} continues; see 'helenus node status'",
                                    OperationKind.of(state, self));
                        }
                    }
                };
        cluster.addListener(listener);
        try {
            listener.changed(null, cluster.state());
            Outcome outcome =
                    TopologyChangeDriver.await(serving.applyToEither(join(change), each -> each));
            if (!(outcome instanceof Outcome.Unchanged)) {
                throw new IOException(outcome.told("This node cannot join the cluster"));
            }
        } finally {
            cluster.removeListener(listener);
        }
    }

    /// Continues this node's bootstrap or replacement. Completes like [#leave].
    CompletionStage<Outcome> resumeJoin() {
        return join(entry);
    }

    /// A registered node waits for a metadata majority without limit: writes to its ranges count on it, so exiting would make the
    /// outage worse.
    private CompletionStage<Outcome> join(MembershipChange change) {
        return drive(
                entry.hostId(),
                "bootstrap",
                () -> {
                    busy.incrementAndGet();
                    try {
                        RingMover mover = new RingMover();
                        Outcome outcome = steps.take(change, mover, JOIN_NANOS);
                        while (isOpen(outcome)
                                && cluster.halted() == null
                                && cluster.state().node(entry.hostId()) != null) {
                            outcome = steps.take(change, mover, JOIN_NANOS);
                        }
                        ClusterState state = cluster.state();
                        ClusterNode self = state.node(entry.hostId());
                        if (outcome instanceof Outcome.Unchanged
                                && self != null
                                && self.state().shown() != NodeState.LEAVING) {
                            LOG.info("This node has joined {}", state);
                        }
                        return outcome;
                    } finally {
                        busy.decrementAndGet();
                    }
                });
    }

    /// Does what is up to this node once it is in the cluster, such as becoming a metadata member.
    public void keepUp(ClusterState state) {
        ClusterNode self = state.node(cluster.hostId());
        boolean isNext =
                self != null
                        && self.state() == NodeState.NORMAL
                        && entry.next(state) instanceof StagedChange.Change;
        if (!isNext || !busy.compareAndSet(0, 1)) {
            return;
        }
        Callbacks.whenComplete(
                cluster.propose(entry.planner()),
                (outcome, failure) -> {
                    busy.decrementAndGet();
                    if (failure != null) {
                        return; // the node ends
                    }
                    long pause = isOpen(outcome) ? AGAIN_NANOS : 0;
                    timer.after(pause, () -> keepUp(cluster.state()));
                });
    }

    private static boolean isOpen(Outcome outcome) {
        return outcome instanceof Outcome.Unavailable || outcome instanceof Outcome.Unknown;
    }

    /// Decommissions this node. Completes with the last outcome, which is `Unchanged` if the node has left.
    ///
    /// @param endOfRequests stops serving clients; runs once streaming has finished
    /// @param isForced whether fewer nodes may remain than a keyspace has replicas, and the check of their disk space is skipped
    /// @param epoch the present one; an abort after it ends the operation
    public CompletionStage<Outcome> leave(Runnable endOfRequests, boolean isForced, long epoch) {
        UUID self = cluster.hostId();
        TopologyChangeDriver.Mover mover =
                new RingMover() {
                    @Override
                    public void settled(ClusterState state) throws IOException {
                        endOfRequests.run();
                        var _ = TopologyChangeDriver.await(handover.get());
                    }
                };
        return drive(
                self,
                "decommission",
                () -> {
                    decommissioning = true;
                    MembershipChange change =
                            MembershipChange.leave(self).forced(isForced).withLiveness(isUp);
                    decommission = change;
                    try {
                        Optional<Outcome> refusal =
                                TopologyChangeDriver.await(checkSpace(Set.of(self), isForced));
                        Outcome outcome =
                                refusal.isPresent()
                                        ? refusal.get()
                                        : steps.take(change.unlessAbortedAfter(epoch), mover, 0);
                        decommissioning = !(outcome instanceof Outcome.Refused);
                        return outcome;
                    } finally {
                        decommission = null;
                    }
                });
    }

    /// This node's decommission, if it has yet to begin in a state.
    @Nullable MembershipChange waitingDecommission(ClusterState state) {
        ClusterNode self = state.node(cluster.hostId());
        return self != null && self.state() == NodeState.NORMAL ? decommission : null;
    }

    /// Whether this process was asked to leave the cluster.
    public boolean isDecommissioning() {
        return decommissioning;
    }

    /// Removes another node that is permanently down. Completes like [#leave].
    ///
    /// @param acceptsDataLoss whether the node may have the last copy of some rows; a removal that has begun is not checked
    public CompletionStage<Outcome> remove(UUID hostId, long epoch, boolean acceptsDataLoss) {
        return drive(
                hostId,
                "removal",
                () -> {
                    MembershipChange change =
                            MembershipChange.remove(hostId, cluster.hostId())
                                    .keepingLastCopies(
                                            acceptsDataLoss ? null : LastCopies.BY_OPTION);
                    Outcome outcome =
                            steps.take(change.unlessAbortedAfter(epoch), new RingMover(), 0);
                    if (outcome instanceof Outcome.Unchanged) {
                        refillMembers();
                    }
                    return outcome;
                });
    }

    /// Replaces a removed metadata member at once, with a node that is up.
    private void refillMembers() throws IOException {
        ClusterPlanner refill =
                state ->
                        state.members().size() < ClusterState.MEMBERS_TARGET
                                ? MemberPlacement.next(state, isUp, _ -> true)
                                : null;
        while (refill.plan(cluster.state()) != null
                && TopologyChangeDriver.await(cluster.propose(refill))
                        instanceof Outcome.Committed) {
            LOG.info("The metadata members are {}", cluster.state().members());
        }
    }

    /// Moves this node to another token. Completes like [#leave].
    public CompletionStage<Outcome> move(long token, long epoch) {
        UUID self = cluster.hostId();
        return drive(
                self,
                "move to token " + token,
                () -> steps.take(new MoveChange(self, token, epoch), new RingMover(), 0));
    }

    /// Takes the remaining steps of the cluster's group. Completes like [#leave].
    CompletionStage<Outcome> driveGroup() {
        return drive(
                cluster.state().clusterId(),
                "group operation",
                () -> steps.take(new GroupChange(isUp), new RingMover(), 0));
    }

    /// Whether this node is running a decommission, move or removal of a node.
    boolean isDriving(UUID hostId) {
        synchronized (driven) {
            return driven.containsKey(hostId);
        }
    }

    /// Starts an operation on a thread of its own, or joins the same one if it is running.
    private CompletionStage<Outcome> drive(UUID subject, String name, Callable<Outcome> operation) {
        CompletableFuture<Outcome> end = new CompletableFuture<>();
        Driven running;
        synchronized (driven) {
            running = driven.putIfAbsent(subject, new Driven(name, end));
        }
        if (running != null) {
            String refusal =
                    "Its %s is in progress; wait for that to finish, or abort it"
                            .formatted(running.name());
            return running.name().equals(name)
                    ? running.end()
                    : CompletableFuture.completedStage(
                            new Outcome.Refused(
                                    cluster.state(), new InvalidTransformationException(refusal)));
        }
        threads.execute(() -> {
            try {
                Outcome outcome = operation.call();
                forget(subject);
                boolean _ = end.complete(outcome);
            } catch (Exception e) {
                forget(subject);
                boolean _ = end.completeExceptionally(e);
            }
        });
        return end;
    }

    private void forget(UUID subject) {
        synchronized (driven) {
            driven.remove(subject);
        }
    }

    /// Streams for the ring change that goes first.
    private class RingMover implements TopologyChangeDriver.Mover {
        private final HandoverDriver handovers =
                new HandoverDriver(
                        cluster,
                        steps,
                        policy,
                        (state, subject) ->
                                Objects.requireNonNull(movements, "a node with peers can stream")
                                        .move(state, subject));

        @Override
        public boolean move(ClusterState state) throws IOException {
            return handovers.advance(state, Objects.requireNonNull(state.nextToMove()));
        }

        @Override
        public CompletionStage<Outcome> propose(ClusterMetadata log, ClusterPlanner planner) {
            return policy.propose(log, planner);
        }
    }
}
