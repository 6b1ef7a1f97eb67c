package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.RelocationChange;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.health.ReplicaHealth;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import io.helenus.engine.util.clock.MonotonicClock;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Moves the data of a keyspace or a table to its new replicas after its replication has changed. The first live node drives the
/// change, and the next one starts over if it dies or falls behind; two concurrent drivers are harmless. The changes of different
/// groups run concurrently, each on its own thread, because they spend most of their time waiting for writes to end.
public final class ReplicationChangeDriver {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationChangeDriver.class);
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long QUEUE_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /// A change that gives up its proposal has to stream again.
    private static final long PROPOSAL_RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long PROPOSAL_GAP_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int RUNNING_MAX = 64;

    /// They share the memory and bandwidth of the nodes that stream.
    private static final int STREAMING_MAX = 4;

    private final ClusterMetadata cluster;
    private final TopologyChangeDriver steps;
    private final RangeMovements movements;
    private final ReplicaHealth health;
    private final BackgroundTask task;
    private final Executor workers;
    private final Timer timer;
    private final MonotonicClock nanoTime;
    private final AtomicReference<CompletableFuture<Void>> lastProposal =
            new AtomicReference<>(CompletableFuture.completedFuture(null));

    // By group id.
    private final Set<String> running = new ConcurrentSkipListSet<>();
    private final Set<String> streaming = new ConcurrentSkipListSet<>();
    private final Map<String, String> failures = new ConcurrentSkipListMap<>();

    /// @param workers run each task on a virtual thread
    public ReplicationChangeDriver(
            ClusterMetadata cluster,
            TopologyChangeDriver steps,
            Executor workers,
            BackgroundTasks tasks,
            RangeMovements movements,
            ReplicaHealth health) {
        this.cluster = cluster;
        this.steps = steps;
        this.movements = movements;
        this.health = health;
        this.workers = workers;
        timer = movements.fetcher().environment().timer();
        nanoTime = movements.fetcher().environment().nanoTime();

        task =
                tasks.define("replication_change", "Streaming data after a replication change")
                        .onlyIf(() -> !cluster.state().relocations().isEmpty())
                        .onLeader(this::isLeader, CHECK_NANOS)
                        .retryWith(Backoff.fixed(CHECK_NANOS))
                        .build(this::dispatch);
    }

    /// To be called with the present state, and with each later one.
    public void changed(ClusterState state) {
        if (!state.relocations().isEmpty()) {
            task.schedule(0);
        }
    }

    private boolean isLeader() {
        return health.isDriver(
                cluster.state(),
                node -> node.hostId().equals(cluster.hostId()) || node.state() == NodeState.NORMAL);
    }

    /// Starts a thread for each change that has none.
    private Next dispatch() {
        ClusterState state = cluster.state();
        failures.keySet().retainAll(state.relocations().keySet());
        long active = running.stream().filter(this::isAdvancing).count();
        for (ReplicationGroup group : state.relocatingGroups()) {
            if (active < RUNNING_MAX && running.add(group.id())) {
                active += isAdvancing(group.id()) ? 1 : 0;
                workers.execute(() -> run(group));
            }
        }
        return failures.values().stream()
                .findFirst()
                .map(Next::failed)
                .orElse(Next.after(CHECK_NANOS));
    }

    /// A change that has failed or whose streaming is delayed does not count towards the limits, so that it holds up no other.
    private boolean isAdvancing(String group) {
        return !failures.containsKey(group) && !movements.isRelocationDelayed(group);
    }

    private void run(ReplicationGroup group) {
        try {
            String why = relocate(group);
            if (why == null) {
                failures.remove(group.id());
                LOG.info("The replication change of {} is complete", group);
                return;
            }
            if (!why.equals(failures.put(group.id(), why))) {
                LOG.warn("Cannot complete the replication change of {}: {}; retrying", group, why);
            }
            TopologyChangeDriver.sleep(timer, CHECK_NANOS);
        } catch (IOException _) {
            // The node is shutting down.
        } finally {
            running.remove(group.id());
            task.schedule(0);
        }
    }

    /// @return why it has failed; null if it is complete
    private @Nullable String relocate(ReplicationGroup group) {
        try {
            Outcome outcome =
                    steps.take(
                            new RelocationChange(group.id()),
                            new GroupMover(group.id()),
                            PROPOSAL_RETRY_NANOS);
            return outcome instanceof Outcome.Unchanged
                    ? null
                    : outcome.told("The metadata change was not committed");
        } catch (IOException | RuntimeException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private final class GroupMover implements TopologyChangeDriver.Mover {
        private final String id;

        GroupMover(String id) {
            this.id = id;
        }

        @Override
        public boolean move(ClusterState state) throws IOException {
            steps.drainWrites(state);
            ReplicationGroup group = state.schema().group(id);
            if (group == null) {
                return true; // it was dropped
            }
            while (!beginStreaming(id)) {
                TopologyChangeDriver.sleep(timer, QUEUE_POLL_NANOS);
            }
            try {
                movements.relocate(state, group);
            } finally {
                streaming.remove(id);
            }
            return true;
        }

        /// One at a time, and with gaps. The last proposer needs no prepare, so an unbroken series would starve the other nodes'
        /// proposals, which take twice as long.
        @Override
        public CompletionStage<Outcome> propose(ClusterMetadata log, ClusterPlanner planner) {
            CompletableFuture<Void> over = new CompletableFuture<>();
            return lastProposal
                    .getAndSet(over)
                    .thenCompose(_ -> {
                        long begin = nanoTime.getAsLong();
                        return CompletableFuture.completedStage(planner)
                                .thenCompose(log::propose)
                                .whenComplete((_, _) ->
                                        timer.after(
                                                Math.min(
                                                        PROPOSAL_GAP_NANOS_MAX,
                                                        2 * (nanoTime.getAsLong() - begin)),
                                                () -> over.complete(null)));
                    });
        }
    }

    private synchronized boolean beginStreaming(String id) {
        return streaming.stream().filter(each -> !movements.isRelocationDelayed(each)).count()
                        < STREAMING_MAX
                && streaming.add(id);
    }
}
