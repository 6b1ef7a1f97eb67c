package io.helenus.test.simulation.cluster.rows;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.Observation;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.machine.Chance;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Each increment of a counter is another power of four, so its value shows how often each was applied. Clients move on
/// when a counter is full. The long-lived partitions have a counter for each coordinator, which no read repairs.
public final class CounterWorkload extends Workload {
    private static final int PARTITIONS = 3;
    private static final int INCREMENTS_PER_ROW = 30;

    private record Key(int p, int c) {}

    private final Map<Key, List<Access>> increments = new LinkedHashMap<>();
    private final int[] counts = new int[PARTITIONS];

    public CounterWorkload(Scenario scenario) {
        super(scenario, "counters", 0.25);
        history.requireReplicas();
    }

    @Override
    protected String columns() {
        return "p int, c int, n counter, PRIMARY KEY (p, c)";
    }

    @Override
    public int partitions() {
        return PARTITIONS + longLivedPartitions();
    }

    @Override
    public void act(Chance chance) {
        int p = chance.nextInt(PARTITIONS);
        if (chance.happens(0.75)) {
            increment(new Key(p, counts[p]++ / INCREMENTS_PER_ROW), level(chance), null);
        } else {
            Query read = new Query(level(chance), "SELECT * FROM " + table + " WHERE p = ?", p);
            Response response = send(read, false);
            if (response.isOk()) {
                checkRows(read.access, key -> key.p() == p, response.rows());
            }
        }
    }

    /// A coordinator that is a replica adds to its own shard.
    @Override
    public void revisit(Chance chance, SimulatedNode coordinator, int round) {
        for (int p = PARTITIONS; p < partitions(); p++) {
            increment(
                    new Key(p, coordinator.addressNumber()), ConsistencyLevel.QUORUM, coordinator);
        }
    }

    private void increment(Key key, ConsistencyLevel level, @Nullable SimulatedNode coordinator) {
        List<Access> earlier = increments.computeIfAbsent(key, _ -> new ArrayList<>());
        Query update =
                new Query(
                        level,
                        "UPDATE " + table + " SET n = n + ? WHERE p = ? AND c = ?",
                        1L << 2 * earlier.size(),
                        key.p(),
                        key.c());
        earlier.add(update.access);
        send(update.via(coordinator), true);
    }

    private void checkRows(
            Access read, Predicate<Key> isRead, List<Map<String, @Nullable Object>> rows) {
        Map<Key, Long> values =
                rows.stream()
                        .collect(
                                Collectors.toMap(
                                        row ->
                                                new Key(
                                                        (Integer) row.get("p"),
                                                        (Integer) row.get("c")),
                                        row -> (Long) row.get("n")));
        increments.keySet().stream()
                .filter(isRead)
                .forEach(
                        key -> checkValue(read, increments.get(key), values.getOrDefault(key, 0L)));
    }

    private void checkValue(Access read, List<Access> ofRow, long value) {
        for (int number = 0; number < ofRow.size(); number++) {
            Access increment = ofRow.get(number);
            long times = value >> 2 * number & 3;
            if (times == 0
                    ? history.mustSee(read, increment)
                    : times > 1 || !history.maySee(read, increment)) {
                throw new Violation(
                        times == 0 ? "lost increment" : "surplus increment",
                        "%s\n    counts %s times %s".formatted(read, times, increment));
            }
        }
    }

    @Override
    public void verify(Observation observation) {
        checkRows(observation.asOf(), _ -> true, rowsOf(observation));
    }
}
