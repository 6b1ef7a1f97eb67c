package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.StagedChange;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.barrier.WriteBarrier;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.cluster.metadata.EpochFence;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.util.clock.MonotonicClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the steps of a [StagedChange] and blocks until it ends. Several threads may run different changes.
public final class TopologyChangeDriver {
    private static final Logger LOG = LoggerFactory.getLogger(TopologyChangeDriver.class);
    private static final long FOLLOW_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long FENCE_AFTER_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// Does the work between the entries in the log.
    public interface Mover {
        /// Works towards giving nodes the rows that they need. It first has to [drain][#drainWrites] the writes that bypass them.
        ///
        /// @return whether they have all rows that the state is about
        boolean move(ClusterState state) throws IOException;

        /// All nodes go by a state that has to [settle][StagedChange.Settle].
        default void settled(ClusterState state) throws IOException {}

        /// Proposes the change's next entry, now or when it is due.
        default CompletionStage<Outcome> propose(ClusterMetadata cluster, ClusterPlanner planner) {
            return cluster.propose(planner);
        }
    }

    private final ClusterMetadata cluster;
    private final EpochFence fence;
    private final WriteBarrier barrier;
    private final Predicate<ClusterNode> isUp;
    private final Timer timer;
    private final MonotonicClock nanoTime;

    public TopologyChangeDriver(
            ClusterMetadata cluster,
            EpochFence fence,
            WriteBarrier barrier,
            Predicate<ClusterNode> isUp,
            Timer timer,
            MonotonicClock nanoTime) {
        this.cluster = cluster;
        this.fence = fence;
        this.barrier = barrier;
        this.isUp = isUp;
        this.timer = timer;
        this.nanoTime = nanoTime;
    }

    /// @param patienceNanos for which it is tried again without a majority
    /// @return the outcome that ended it; unchanged if all is done
    public Outcome take(StagedChange change, Mover mover, long patienceNanos) throws IOException {
        ClusterState state = cluster.state();
        long deadline = nanoTime.getAsLong() + patienceNanos;
        WaitLog waits = newWaitLog();
        while (true) {
            StagedChange.Step step;
            try {
                step = change.next(state);
            } catch (InvalidTransformationException e) {
                return new Outcome.Refused(state, e);
            }
            boolean isProposal = step instanceof StagedChange.Change;
            switch (step) {
                case StagedChange.Done _ -> {
                    return new Outcome.Unchanged(state);
                }
                case StagedChange.Change _ -> {
                    Outcome outcome = await(mover.propose(cluster, change.planner()));
                    switch (outcome) {
                        case Outcome.Committed(_, ClusterState after) -> {
                            state = latest(after);
                            deadline = nanoTime.getAsLong() + patienceNanos;
                        }
                        case Outcome.Unchanged(ClusterState after) -> state = latest(after);
                        case Outcome.Refused _ -> {
                            return outcome;
                        }
                        case Outcome.Unavailable _, Outcome.Unknown _ -> {
                            if (nanoTime.getAsLong() - deadline >= 0 || !shouldRetry(outcome)) {
                                return outcome;
                            }
                            state = cluster.state();
                        }
                    }
                }
                case StagedChange.Wait(String why) -> {
                    waits.waiting(why, state);
                    state = later(state);
                }
                case StagedChange.Settle(ClusterState now) -> {
                    settle(now);
                    mover.settled(now);
                    change.settled(now);
                    state = cluster.state();
                }
                case StagedChange.MoveRows(ClusterState now) -> {
                    if (mover.move(now)) {
                        change.moved(now);
                    }
                    state = cluster.state();
                }
            }
            if (!isProposal) { // time spent streaming or waiting is not time without a majority
                deadline = nanoTime.getAsLong() + patienceNanos;
            }
        }
    }

    /// Whether a proposal has failed for lack of a majority, which may return. Logs a warning if so.
    boolean shouldRetry(Outcome outcome) {
        boolean lacksMajority =
                outcome instanceof Outcome.Unavailable || outcome instanceof Outcome.Unknown;
        if (!lacksMajority || cluster.halted() != null) {
            return false;
        }
        LOG.warn("{}; retrying", outcome.told("No metadata majority"));
        return true;
    }

    WaitLog newWaitLog() {
        return new WaitLog(LOG, nanoTime, isUp);
    }

    /// Blocks until all live nodes go by a state, and no write is under way that does not.
    public void drainWrites(ClusterState state) throws IOException {
        List<ClusterNode> followed;
        do { // a node that comes up meanwhile may be behind
            followed = liveNodes(state);
            follow(state);
            var _ = await(barrier.earlierWrites());
        } while (!followed.containsAll(liveNodes(state)));
    }

    private List<ClusterNode> liveNodes(ClusterState state) {
        return state.nodes().values().stream().filter(isUp).toList();
    }

    /// Blocks until all live nodes go by a state, and their earlier requests have arrived.
    void settle(ClusterState state) throws IOException {
        follow(state);
        awaitDelivery(state);
    }

    /// A proposal completes before this node has applied its entry.
    void awaitApplied(ClusterState state) throws IOException {
        awaitUntil(cluster.reached(state.epoch(), LOOK_NANOS), nanoTime() + LOOK_NANOS);
    }

    /// Blocks until a stage has ended in any way, or a time has come.
    void awaitUntil(CompletionStage<?> stage, long deadlineNanos) throws IOException {
        CompletableFuture<Void> any = new CompletableFuture<>();
        Callbacks.whenComplete(stage, (_, _) -> any.complete(null));
        if (!any.isDone()) {
            timer.after(Math.max(0, deadlineNanos - nanoTime()), () -> any.complete(null));
        }
        var _ = await(any);
    }

    void sleepUntil(long deadlineNanos) throws IOException {
        sleep(timer, Math.max(0, deadlineNanos - nanoTime()));
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    boolean isUp(ClusterNode node) {
        return isUp.test(node);
    }

    private ClusterState latest(ClusterState known) {
        ClusterState present = cluster.state();
        return present.epoch() > known.epoch() ? present : known;
    }

    private ClusterState later(ClusterState state) throws IOException {
        CompletableFuture<Void> any = new CompletableFuture<>();
        Callbacks.whenComplete(
                cluster.reached(state.epoch() + 1, LOOK_NANOS), (_, _) -> any.complete(null));
        var _ = await(any);
        ClusterState now = cluster.state();
        if (now.hasUserTables()
                && !TableOwnership.isSameLayout(state, now)
                && now.nextToMove() == null) { // the awaited operation may have just ended
            var _ = await(cluster.agreed(now.epoch(), LOOK_NANOS));
            awaitDelivery(now);
        }
        return now;
    }

    /// Lets requests from before a state reach their replicas, which refuse them once the next step has changed the layout
    /// again. Only availability depends on this.
    private void awaitDelivery(ClusterState state) throws IOException {
        if (state.hasUserTables()) {
            var _ = await(barrier.earlierRequests());
        }
    }

    /// Waits until each live node has applied a state, or is fenced until it has.
    private void follow(ClusterState state) throws IOException {
        long epoch = state.epoch();
        long fenceAtNanos = nanoTime.getAsLong() + FENCE_AFTER_NANOS;
        while (true) {
            List<ClusterNode> behind = await(cluster.agreed(epoch, FOLLOW_NANOS));
            boolean isOverdue = nanoTime.getAsLong() - fenceAtNanos >= 0;
            List<ClusterNode> awaited = isOverdue ? fenceAll(behind, epoch) : behind;
            if (awaited.isEmpty()) {
                return;
            }
            LOG.warn(
                    "The topology change is waiting for {} to reach epoch {}{}",
                    awaited,
                    epoch,
                    isOverdue
                            ? ". Fencing has failed; stop these nodes to let the change proceed"
                            : "");
        }
    }

    /// @return the nodes that have not acknowledged their fence
    private List<ClusterNode> fenceAll(List<ClusterNode> nodes, long epoch) throws IOException {
        List<CompletionStage<Boolean>> requests =
                nodes.stream().map(node -> fence.request(node, epoch, FOLLOW_NANOS)).toList();
        List<ClusterNode> unfenced = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            if (await(requests.get(i))) {
                LOG.warn(
                        "Node {} has not reached epoch {} and is fenced; the topology change does not wait for it",
                        nodes.get(i),
                        epoch);
            } else {
                unfenced.add(nodes.get(i));
            }
        }
        return unfenced;
    }

    /// Blocks until the timer fires or the thread is interrupted.
    public static void sleep(Timer timer, long nanos) throws IOException {
        CompletableFuture<Void> over = new CompletableFuture<>();
        timer.after(nanos, () -> over.complete(null));
        var _ = await(over);
    }

    /// Blocks until a stage has ended or the thread is interrupted.
    public static <T> T await(CompletionStage<T> stage) throws IOException {
        Thread waiting = Thread.currentThread();
        CompletableFuture<T> future = stage.toCompletableFuture();
        Callbacks.whenComplete(future, (_, _) -> LockSupport.unpark(waiting));
        while (!future.isDone()) {
            LockSupport.park(stage);
            if (waiting.isInterrupted()) {
                throw new IOException("The topology change was interrupted");
            }
        }
        try {
            return future.getNow(null);
        } catch (CompletionException | CancellationException e) {
            Throwable cause = Callbacks.cause(e);
            boolean isPlain = cause.getClass() == IOException.class; // its message says it all
            throw new IOException(
                    "The topology change failed: " + (isPlain ? cause.getMessage() : cause), cause);
        }
    }
}
