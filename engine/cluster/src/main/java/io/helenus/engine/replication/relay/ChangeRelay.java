package io.helenus.engine.replication.relay;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.health.Capability;
import io.helenus.engine.cluster.health.ReplicaHealth;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replication.CoordinatorComponents;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.TableTrait;
import io.helenus.engine.schema.options.DecisionScope;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The entry point: runs the lanes that fall to this node. It has no thread or timer unless a DynamoDB table with a change feed is
/// global, or has several data centres or its own replication. Any thread.
public final class ChangeRelay {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeRelay.class);

    /// How often the lanes are assigned again, because nodes may have failed.
    private static final long ASSIGN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// A cut or a restart fails fewer steps before the failure detector notices it.
    private static final int FAILURES_BEFORE_WARNING = 30;

    private record LaneId(UUID table, UUID log, int index) {}

    private final ClusterMetadata cluster;
    private final ReplicaHealth health;
    private final CoordinatorComponents replication;
    private final CoordinatorEnvironment environment;
    private final Executor workers;
    private final PageExchange pages;
    private final BackgroundTask task;
    private volatile Map<LaneId, Loop> loops = Map.of(); // written by the task
    private volatile boolean isStopped;

    /// When this region began to serve the tables that it has gained since the node started. Never iterated.
    private final Map<UUID, Long> addedMicros = new ConcurrentHashMap<>();

    /// @param workers run each task on a virtual thread
    public ChangeRelay(
            ClusterMetadata cluster,
            ReplicaHealth health,
            CoordinatorComponents replication,
            Executor workers) {
        this.cluster = cluster;
        this.health = health;
        this.replication = replication;
        this.workers = workers;
        environment = replication.coordinator.environment();
        pages = new PageExchange(replication, workers);
        task =
                environment
                        .tasks()
                        .define("change_relay", "Relaying the changes of other regions")
                        .runOn(workers)
                        .retryWith(Backoff.fixed(ASSIGN_NANOS))
                        .logFailures()
                        .build(this::assign);
    }

    public void start() {
        cluster.addListener((before, after) -> {
            if (before != null && !before.relocations().equals(after.relocations())) {
                noteAdditions(before, after);
                // A region may be added and removed again within one pause.
                loops.values().forEach(Loop::wake);
            }
            changed(after);
        });
        changed(cluster.state());
    }

    /// A small table can be streamed between two steps of its lanes, which then have not raised the timestamp floor.
    private void noteAdditions(ClusterState before, ClusterState after) {
        String region = environment.replicas().datacenter();
        addedMicros.keySet().removeIf(table -> after.schema().table(table) == null);
        if (after.operations().failovers().containsKey(region)) {
            return; // the failback stores the floor
        }
        for (ReplicationGroup group : before.relocatingGroups()) {
            ReplicationGroup same = after.schema().counterpartOf(group);
            if (same != null
                    && before.readBy(group).factorIn(region) == 0
                    && after.readBy(same).factorIn(region) > 0) {
                long now = environment.clock().micros();
                same.tables().forEach(table -> addedMicros.put(table.id(), now));
            }
        }
    }

    private void changed(ClusterState state) {
        if (!tables(state).isEmpty()) {
            task.schedule(0);
        }
    }

    public void stop() {
        isStopped = true;
        task.stop();
    }

    /// How far the feeds of this region are behind the other regions, in the lanes of this node.
    public long lagMicros() {
        long now = environment.clock().micros();
        return now
                - loops.values().stream()
                        .mapToLong(loop -> loop.relay.owedMicros())
                        .reduce(now, Math::min);
    }

    /// Those that are global, or may have been: the changes of a region that has left may be unrelayed.
    private static List<TableSchema> tables(ClusterState state) {
        return state.schema().tablesWith(TableTrait.CHANGE_FEED).stream()
                .filter(table -> table.options().dynamodb().isSet() && !table.isIncomplete())
                .filter(table ->
                        table.options().dynamodb().scope() != DecisionScope.CLUSTER
                                || table.options().replication().isPresent()
                                || factors(state, table).size() > 1)
                .toList();
    }

    private static Map<String, Integer> factors(ClusterState state, TableSchema table) {
        return Objects.requireNonNull(state.schema().groupOf(table.id()))
                .replication()
                .factorByDatacenter();
    }

    private Next assign() {
        ClusterState state = cluster.state();
        String region = environment.replicas().datacenter();
        List<UUID> drivers =
                state.nodes().values().stream()
                        .filter(node -> node.member().location().dataCenter().equals(region))
                        .filter(node ->
                                node.state() == NodeState.NORMAL
                                        && health.can(node.member(), Capability.DRIVE))
                        .map(ClusterNode::hostId)
                        .toList();
        int self = drivers.indexOf(cluster.hostId());
        List<TableSchema> tables = tables(state);
        Map<LaneId, Loop> assigned = new LinkedHashMap<>();
        for (TableSchema table : tables) {
            UUID log = table.options().changeFeed().history().logId();
            boolean isHere = self >= 0 && factors(state, table).getOrDefault(region, 0) > 0;
            for (int index = 0; isHere && index < FeedLane.COUNT; index++) {
                if (Math.floorMod(log.hashCode() + index, drivers.size()) == self) {
                    LaneId id = new LaneId(table.id(), log, index);
                    assigned.put(
                            id,
                            Objects.requireNonNullElseGet(
                                    loops.get(id), () -> new Loop(id, table.toString())));
                }
            }
        }
        Collection<Loop> earlier = loops.values();
        loops = assigned;
        assigned.values().stream()
                .filter(loop -> !earlier.contains(loop))
                .forEach(loop -> loop.schedule(0));
        return tables.isEmpty() ? Next.IDLE : Next.after(ASSIGN_NANOS);
    }

    /// Repeats the steps of a lane for as long as it is assigned to this node.
    private final class Loop {
        final LaneRelay relay = new LaneRelay(replication, pages, workers);

        private final LaneId id;
        private final String name;
        private int failures;
        private volatile CompletableFuture<Void> pause = new CompletableFuture<>();
        private volatile boolean isWoken;

        Loop(LaneId id, String name) {
            this.id = id;
            this.name = name;
        }

        void schedule(long delayNanos) {
            CompletableFuture<Void> over = new CompletableFuture<>();
            pause = over;
            Callbacks.whenComplete(
                    over,
                    (_, _) -> {
                        if (!isStopped && loops.get(id) == this) {
                            workers.execute(this::run);
                        }
                    });
            environment.timer().after(delayNanos, () -> over.complete(null));
            if (isWoken) {
                over.complete(null);
            }
        }

        /// Ends the pause, or skips the next one if a step is running.
        void wake() {
            isWoken = true;
            pause.complete(null);
        }

        private void run() {
            isWoken = false;
            schedule(step());
        }

        private long step() {
            try {
                environment
                        .clock()
                        .requireInSync(); // a clock that is ahead would skip changes as expired
                FeedLane lane = FeedLane.find(environment.tables(), id.table, id.log, id.index);
                long pauseNanos =
                        lane == null
                                ? LaneRelay.PAUSE_NANOS_MAX
                                : relay.step(
                                        lane,
                                        cluster.state().operations().failovers().keySet(),
                                        addedMicros.getOrDefault(id.table, 0L));
                failures = 0;
                return pauseNanos;
            } catch (RuntimeException e) {
                task.reportError(name + ": " + e.getMessage());
                if (++failures == FAILURES_BEFORE_WARNING) {
                    LOG.warn(
                            "Cannot relay the changes of other regions to the feed of table {}; retrying. Cause: {}",
                            name,
                            e.toString());
                }
                return LaneRelay.PAUSE_NANOS_MAX;
            }
        }
    }
}
