package io.helenus.test.simulation.cluster.feed;

import static io.helenus.test.simulation.machine.World.MICRO;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.Observation;
import io.helenus.test.simulation.cluster.model.TableHistory;
import io.helenus.test.simulation.cluster.rows.CellHistory;
import io.helenus.test.simulation.machine.Chance;
import io.helenus.test.simulation.machine.World;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Writes and deletes rows, and retries what fails. Each attempt has its own timestamp, which identifies it in the feed.
/// The table and the feed are checked against the same writes, so a replay of the feed equals the table.
public final class PlainFeedWorkload extends FeedWorkload {
    static final int ROWS = 3;

    private static final int ATTEMPTS_MAX = 3;

    private final Map<List<Integer>, CellHistory> cells = new HashMap<>();
    private final TableHistory permanentColumn = new TableHistory(scenario);
    private final boolean readsLocally;
    private final Chance levels = scenario.plan.chance("feed levels");
    private final double otherLevelShare = levels.oneOf(0.0, 0.3, 0.8);
    private long lastTimestamp;
    private int lastValue;

    public PlainFeedWorkload(Scenario scenario) {
        super(scenario, "feed", 0.15);
        scenario.plan.action(
                "enable-feed", scenario.plan.has(name) ? 0.4 : 0, 2, this::enableAgain);
        Chance chance = scenario.plan.chance("feed consumers");
        readsLocally = chance.nextBoolean() && scenario.plan.has("data-centres");
        ConsistencyLevel level =
                readsLocally ? ConsistencyLevel.LOCAL_QUORUM : ConsistencyLevel.QUORUM;
        if (chance.nextBoolean()) {
            addConsumer("", _ -> true, level);
        } else {
            long split = chance.nextLong();
            addConsumer(
                    " WHERE token(p) <= " + split, p -> scenario.cql.keys.token(p) <= split, level);
            addConsumer(
                    " WHERE token(p) > " + split, p -> scenario.cql.keys.token(p) > split, level);
        }
    }

    @Override
    protected String columns() {
        return "p int, c int, v int, PRIMARY KEY (p, c)";
    }

    @Override
    boolean takesSnapshots() {
        return true;
    }

    @Override
    FeedChecker newChecker(List<Integer> partitions, @Nullable Snapshot snapshot) {
        return new PlainFeedChecker(this, partitions, snapshot);
    }

    /// Starts a consumer from a snapshot, while writes from before the feed are still in flight.
    private void enableAgain(Step step) throws Exception {
        definition.lock();
        try {
            Disturbance altered = scenario.health.begin(Disturbance.Kind.TABLE, this);
            feedWillEnd();
            scenario.cql.define("ALTER TABLE " + table + " WITH cdc = {'enabled': false}");
            step.log("the feed is disabled");
            step.sleep(MILLI, 3 * SECOND);
            sendLateWrites(step);
            scenario.cql.define("ALTER TABLE " + table + " WITH cdc = {'enabled': true}");
            feedHasBegun();
            step.exercised("the feed is enabled");
            step.sleep(MILLI, 20 * MILLI);
            asClient(addConsumer("", _ -> true, ConsistencyLevel.QUORUM)::startFromSnapshot);
            altered.end();
        } finally {
            definition.unlock();
        }
    }

    private void sendLateWrites(Step step) {
        MessageFilter late =
                frame ->
                        FeedFaults.isWrite(frame)
                                ? step.chance.spread(200 * MILLI, 2 * SECOND)
                                : MessageFilter.DELIVER;
        Disturbance disturbance = scenario.health.begin(Disturbance.Kind.NETWORK, null);
        scenario.world.network.filters.add(late);
        for (int i = 0; i < partitions(); i++) {
            Chance own = step.chance.split();
            scenario.start("late write", () -> asClient(() -> act(own)));
        }
        step.sleep(10 * MILLI, 100 * MILLI);
        scenario.world.network.filters.remove(late);
        disturbance.end();
    }

    /// Some writes follow each other at once, before a poll can spread the time of the first.
    @Override
    void write(Chance chance, int p) {
        do {
            int kind = chance.nextInt(10);
            int c = chance.nextInt(ROWS);
            int other = (p + 1 + chance.nextInt(partitions() - 1)) % partitions();
            for (int i = 0; i < ATTEMPTS_MAX && !attempt(kind, p, c, other); i++) {
                scenario.world.sleep(chance.spread(10 * MILLI, 500 * MILLI));
            }
        } while (chance.happens(0.3));
    }

    private boolean attempt(int kind, int p, int c, int other) {
        ConsistencyLevel level = writeLevel();
        lastTimestamp =
                Math.max(
                        lastTimestamp + 1,
                        Duration.between(Instant.EPOCH, World.instantOf(scenario.world.now()))
                                        .toNanos()
                                / MICRO);
        int v = ++lastValue;
        String insert = "INSERT INTO " + table + " (p, c, v) VALUES (?, ?, ?)";
        String delete = "DELETE FROM " + table + " WHERE p = ?";
        Query query =
                switch (kind) {
                    case 0 ->
                            recorded(
                                    new Query(level, delete, p), "delete_partition", null, null, p);
                    case 1 ->
                            recorded(
                                    new Query(level, delete + " AND c = ?", p, c),
                                    "delete",
                                    c,
                                    null,
                                    p);
                    case 2, 3 -> {
                        String batch =
                                "BEGIN %sBATCH %s; %s; APPLY BATCH"
                                        .formatted(kind == 2 ? "" : "UNLOGGED ", insert, insert);
                        yield recorded(
                                new Query(level, batch, p, c, v, other, c, v),
                                "insert",
                                c,
                                v,
                                p,
                                other);
                    }
                    case 4, 5, 6 ->
                            recorded(
                                    new Query(
                                            level,
                                            "UPDATE " + table + " SET v = ? WHERE p = ? AND c = ?",
                                            v,
                                            p,
                                            c),
                                    "update",
                                    c,
                                    v,
                                    p);
                    default -> recorded(new Query(level, insert, p, c, v), "insert", c, v, p);
                };
        return send(kind == 2 ? query.logged() : query, false).isOk();
    }

    private ConsistencyLevel writeLevel() {
        if (levels.happens(otherLevelShare)) {
            return levels.oneOf(
                    ConsistencyLevel.ANY,
                    ConsistencyLevel.ONE,
                    ConsistencyLevel.LOCAL_ONE,
                    ConsistencyLevel.LOCAL_QUORUM,
                    ConsistencyLevel.ALL);
        }
        return readsLocally ? ConsistencyLevel.EACH_QUORUM : ConsistencyLevel.QUORUM;
    }

    private Query recorded(
            Query query,
            String operation,
            @Nullable Integer c,
            @Nullable Integer v,
            int... partitions) {
        for (int p : partitions) {
            writesOf(p)
                    .add(
                            new FeedChecker.Write(
                                    query.access, new Change(operation, p, c, v, lastTimestamp)));
            for (int row = 0; row < ROWS; row++) {
                if (c == null || c == row) {
                    cell(p, row).add(query.access, lastTimestamp, v, 0);
                }
            }
        }
        return query.timestamp(lastTimestamp);
    }

    private CellHistory cell(int p, int c) {
        return cells.computeIfAbsent(
                List.of(p, c), _ -> new CellHistory(scenario, this, permanentColumn));
    }

    @Override
    public void verify(Observation observation) {
        Map<List<Object>, @Nullable Object> values = new HashMap<>();
        rowsOf(observation)
                .forEach(row -> values.put(List.of(row.get("p"), row.get("c")), row.get("v")));
        for (int p = 0; p < partitions(); p++) {
            for (int c = 0; c < ROWS; c++) {
                List<Object> key = List.of(p, c);
                cell(p, c).check(table + key, observation.asOf(), values.get(key));
            }
        }
    }
}
