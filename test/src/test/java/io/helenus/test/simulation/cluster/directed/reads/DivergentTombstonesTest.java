package io.helenus.test.simulation.cluster.directed.reads;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Reads in both directions over long runs of row, range and element tombstones, some of which only one replica has.
@ExtendWith(Directed.class)
final class DivergentTombstonesTest {
    private static final int ROWS = 300;

    private final TreeSet<Integer> live = new TreeSet<>();
    private final Random random = new Random();
    private long timestamp;

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aReadReturnsTheLiveRowsAndRepairsWhatItHasSeen(int seed, Script script) {
        random.setSeed(seed);
        script.disableHints();
        script.start(3, "CREATE TABLE q (k int, c int, m map<int, int>, PRIMARY KEY (k, c))");
        script.execute(ALL, batch(ROWS));
        for (int step = 0; step < 12; step++) {
            script.writeOnlyTo(script.node(random.nextInt(3)), batch(step % 4 == 0 ? 100 : 4));
            if (random.nextInt(4) == 0) {
                script.postAll("/v1/flush");
            }
            check(script);
            check(script);
        }
    }

    private void check(Script script) {
        int from = random.nextInt(ROWS / 2);
        int to = ROWS - random.nextInt(ROWS / 2);
        int limit = 1 + random.nextInt(8);
        boolean reversed = random.nextBoolean();
        NavigableSet<Integer> slice = live.subSet(from, true, to, false);
        NavigableSet<Integer> ordered = reversed ? slice.descendingSet() : slice;
        List<List<Integer>> expected = ordered.stream().limit(limit).map(List::of).toList();
        String select =
                "SELECT c FROM q WHERE k = 1 AND c >= %s AND c < %s ORDER BY c %s LIMIT %s"
                        .formatted(from, to, reversed ? "DESC" : "ASC", limit);
        assertThat(script.execute(ALL, select)).as(select).isEqualTo(expected);
        assertThat(script.execute(QUORUM, select)).as("repaired: " + select).isEqualTo(expected);
    }

    private String batch(int writes) {
        StringBuilder batch = new StringBuilder("BEGIN UNLOGGED BATCH ");
        for (int i = 0; i < writes; i++) {
            batch.append(write(random.nextInt(ROWS), i == writes - 1)).append("; ");
        }
        return batch + "APPLY BATCH";
    }

    private String write(int row, boolean isLive) {
        String table = "q USING TIMESTAMP " + ++timestamp;
        String where = " WHERE k = 1 AND c = " + row;
        if (isLive) {
            live.add(row);
            return "UPDATE " + table + " SET m = {1: 1}" + where;
        }
        live.remove(row);
        return switch (random.nextInt(4)) {
            case 0 -> "DELETE FROM " + table + where;
            case 1 -> "DELETE m FROM " + table + where;
            case 2 -> "DELETE m[1] FROM " + table + where;
            default -> {
                int end = row + 1 + random.nextInt(6);
                live.subSet(row, end).clear();
                yield "DELETE FROM %s WHERE k = 1 AND c >= %s AND c < %s"
                        .formatted(table, row, end);
            }
        };
    }
}
