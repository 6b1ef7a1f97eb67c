package io.helenus.test.simulation.cluster.rows;

import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.Observation;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.machine.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Each increment of a counter is another power of four, so its value shows how often each was applied.
public final class CounterWorkload extends Workload {
    private static final int PARTITIONS = 3;
    private static final int INCREMENTS_PER_ROW = 30;

    private final List<List<Access>> increments =
            Stream.<List<Access>>generate(ArrayList::new).limit(PARTITIONS).toList();

    public CounterWorkload(Scenario scenario) {
        super(scenario, "counters", 0.25);
    }

    @Override
    protected String columns() {
        return "p int, c int, n counter, PRIMARY KEY (p, c)";
    }

    @Override
    public int partitions() {
        return PARTITIONS;
    }

    @Override
    public void act(Chance chance) {
        int p = chance.nextInt(PARTITIONS);
        if (chance.happens(0.75)) {
            int number = increments.get(p).size();
            Query update =
                    new Query(
                            level(chance),
                            "UPDATE " + table + " SET n = n + ? WHERE p = ? AND c = ?",
                            1L << 2 * (number % INCREMENTS_PER_ROW),
                            p,
                            number / INCREMENTS_PER_ROW);
            increments.get(p).add(update.access);
            send(update, true);
        } else {
            Query read = new Query(level(chance), "SELECT * FROM " + table + " WHERE p = ?", p);
            Response response = send(read, false);
            if (response.isOk()) {
                checkPartition(read.access, p, response.rows());
            }
        }
    }

    private void checkPartition(Access read, int p, List<Map<String, @Nullable Object>> rows) {
        Map<Object, Long> values =
                rows.stream()
                        .filter(row -> row.get("p").equals(p))
                        .collect(Collectors.toMap(row -> row.get("c"), row -> (Long) row.get("n")));
        for (int number = 0; number < increments.get(p).size(); number++) {
            Access increment = increments.get(p).get(number);
            long times =
                    values.getOrDefault(number / INCREMENTS_PER_ROW, 0L)
                                    >> 2 * (number % INCREMENTS_PER_ROW)
                            & 3;
            if (times == 0
                    ? history.mustSee(read, increment)
                    : times > 1 || !history.maySee(read, increment)) {
                throw new Violation(
                        times == 0 ? "lost increment" : "surplus increment",
                        "%s\n    counts %d times %s".formatted(read, times, increment));
            }
        }
    }

    @Override
    public void verify(Observation observation) {
        var rows = rowsOf(observation);
        for (int p = 0; p < PARTITIONS; p++) {
            checkPartition(observation.asOf(), p, rows);
        }
    }
}
