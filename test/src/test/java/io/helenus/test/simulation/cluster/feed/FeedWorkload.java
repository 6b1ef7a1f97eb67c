package io.helenus.test.simulation.cluster.feed;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.changefeed.horizon.ChangeOrder;
import io.helenus.engine.storage.metadatalog.Obligation;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.TableHistory;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.machine.Chance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A table with a change feed, and its consumers. Subclasses provide the writers.
abstract class FeedWorkload extends Workload {
    /// The start of a consumer that has scanned the table.
    ///
    /// @param position the query with `SINCE now()`
    /// @param end of the scan
    record Snapshot(Access position, long end, List<Map<String, @Nullable Object>> rows) {}

    private static final int PARTITIONS = 8;

    /// Its wipes are the periods without a feed. `TRUNCATE` keeps the feed.
    final TableHistory feeds = new TableHistory(scenario);

    /// Only `DROP` keeps a change out of the next feed for certain: a hint can outlast a disabled feed.
    final TableHistory drops = new TableHistory(scenario);

    /// The `TRUNCATE` statements that took effect without an acknowledgement. The event of a later one may stand for theirs.
    final Set<TableHistory.Wipe> interrupted = new HashSet<>();

    private final List<FeedConsumer> consumers = new ArrayList<>();
    private final Map<Integer, List<FeedChecker.Write>> writes = new HashMap<>();
    private long enabledAt;

    FeedWorkload(Scenario scenario, String name, double probability) {
        super(scenario, name, probability);
        options.put("cdc", "{'enabled': true}");
    }

    abstract void write(Chance chance, int p);

    /// @param snapshot null for a consumer that begins with the oldest change
    abstract FeedChecker newChecker(List<Integer> partitions, @Nullable Snapshot snapshot);

    boolean takesSnapshots() {
        return false;
    }

    @Override
    public final int partitions() {
        return PARTITIONS;
    }

    final FeedConsumer addConsumer(
            String restriction, IntPredicate selects, ConsistencyLevel level) {
        consumers.add(
                new FeedConsumer(
                        scenario,
                        this,
                        restriction,
                        IntStream.range(0, PARTITIONS).filter(selects).boxed().toList(),
                        level));
        return consumers.getLast();
    }

    final List<FeedChecker.Write> writesOf(int p) {
        return writes.computeIfAbsent(p, _ -> new ArrayList<>());
    }

    @Override
    public void create(@Nullable UUID id) {
        super.create(id);
        if (enabledAt == Long.MAX_VALUE) {
            drops.wipes.getLast().end();
        }
        feedHasBegun();
    }

    @Override
    public void drop() {
        feedWillEnd();
        drops.beginWipe();
        super.drop();
    }

    final void feedWillEnd() {
        feeds.beginWipe();
        enabledAt = Long.MAX_VALUE;
    }

    final void feedHasBegun() {
        if (enabledAt == Long.MAX_VALUE) {
            feeds.wipes.getLast().end();
        }
        enabledAt = scenario.world.now();
    }

    /// `Long.MAX_VALUE` while there may be no feed.
    final long enabledAt() {
        return enabledAt;
    }

    @Override
    public final void act(Chance chance) {
        if (chance.happens(0.35)) {
            chance.pick(consumers).poll(chance);
        } else {
            write(chance, chance.nextInt(PARTITIONS));
        }
    }

    final boolean mayHaveLoads() {
        return scenario.plan.has("merge") || !history.wipes.isEmpty();
    }

    final boolean wasCalm(long since) {
        return !scenario.health.had(since, Long.MAX_VALUE, Disturbance.Kind.values());
    }

    /// Whether no node has lost what it had stored.
    final boolean keepsEveryCopy() {
        return scenario.losses.isEmpty()
                && !scenario.health.had(0, Long.MAX_VALUE, Disturbance.Kind.ROLLED_BACK);
    }

    /// Whether a poll must find the event of a `TRUNCATE`, which is a write at `QUORUM`.
    final boolean promisesEvent(TableHistory.Wipe wipe, Access poll) {
        return scenario.losses.isEmpty()
                && (poll.level == ConsistencyLevel.QUORUM && !scenario.plan.has("sloppy-quorum")
                        || !scenario.health.had(
                                wipe.begin,
                                poll.end(),
                                Disturbance.Kind.DOWN,
                                Disturbance.Kind.STOPPING,
                                Disturbance.Kind.UNRESPONSIVE,
                                Disturbance.Kind.NETWORK,
                                Disturbance.Kind.FULL_DISK));
    }

    /// Consumers catch up before the final repair, which would hide a change that is on too few replicas.
    @Override
    public void settle() {
        scenario.awaitQuiet(15 * SECOND); // for the failure detector and late messages
        // A driver that has restarted begins its wait for the coordinator of a TRUNCATE anew.
        scenario.await("left-over follow-up work", this::owedTruncateEvent);
        // A restarted node loads its holds when a feed is first used.
        scenario.cql.insist(() ->
                new Query(ConsistencyLevel.ALL, "SELECT p FROM CHANGES OF " + table + " LIMIT 1"));
        for (SimulatedNode node : scenario.cluster.nodes()) {
            scenario.await(
                    "left-over hold",
                    () -> node.isServing() && orderOf(node).holds() == 0 ? null : node);
            if (wasCalm(0) && orderOf(node).statistics().fencedWrites() > 0) {
                throw new Violation("fenced write", "on " + node + ", although all nodes were up");
            }
        }
        consumers.forEach(FeedConsumer::catchUp);
    }

    private @Nullable Obligation owedTruncateEvent() {
        return scenario.cluster.state().automation().obligations().keySet().stream()
                .filter(owed -> owed.kind() == Obligation.Kind.TRUNCATE_EVENT)
                .findFirst()
                .orElse(null);
    }

    private static ChangeOrder orderOf(SimulatedNode node) {
        return node.node().changeOrder();
    }

    /// A new consumer must find the whole feed too, wherever it has been streamed to.
    @Override
    public void check() {
        super.check();
        // The final repair can bring further late changes.
        scenario.await(
                "unfinished audit",
                () ->
                        scenario.cluster.serving().stream()
                                .filter(node -> !node.node().changeAudit().isCaughtUp())
                                .findFirst()
                                .orElse(null));
        addConsumer("", _ -> true, ConsistencyLevel.QUORUM);
        consumers.forEach(FeedConsumer::catchUp);
        var rows =
                scenario.cql
                        .insist(() -> new Query(ConsistencyLevel.ALL, "SELECT * FROM " + table))
                        .rows();
        consumers.forEach(consumer -> consumer.checkCopy(rows));
    }
}
