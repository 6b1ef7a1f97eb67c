package io.helenus.engine.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.query.cluster.EmbeddedCluster;
import io.helenus.engine.query.cluster.Layout;
import io.helenus.engine.util.shortcut.Shortcut;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A query whose groups need only their first row does not read the others.
final class FirstRowGroupsTest {
    private static final int ROWS_PER_DAY = 1_000;

    private static final List<String> BY_PARTITION =
            List.of(
                    "p, day, at FROM t WHERE p IN (0, 1, 2) GROUP BY p",
                    "* FROM t GROUP BY p",
                    "p, at FROM t WHERE p = 1 GROUP BY p ORDER BY day ASC",
                    "p, max(day), v FROM t GROUP BY p",
                    "max(day) FROM t",
                    "min(at), v FROM t WHERE p = 1 AND day = 1",
                    "DISTINCT p FROM t",
                    "p, at FROM t WHERE p IN (0, 1, 2) PER PARTITION LIMIT 1");

    /// Replicas send these rows.
    private static final List<String> ON_COORDINATOR =
            List.of(
                    "p, day, at FROM t GROUP BY p, day",
                    "day, max(at) FROM t WHERE p = 1 GROUP BY day ORDER BY day ASC",
                    "day, min(at) FROM t WHERE p IN (0, 2) GROUP BY p, day PER PARTITION LIMIT 2",
                    "p, day, v FROM t WHERE v > 2 GROUP BY p, day ALLOW FILTERING",
                    "p, day FROM t WHERE p IN (0, 1) GROUP BY p ORDER BY day ASC");

    /// The first row does not decide these.
    private static final List<String> OF_ALL_ROWS =
            List.of(
                    "p, min(day) FROM t GROUP BY p",
                    "p, max(day), count(*) FROM t GROUP BY p",
                    "p, min(at) FROM t GROUP BY p",
                    "day, max(at) FROM t WHERE p = 1 GROUP BY day");

    private record Read(List<String> lines, long entries) {}

    @Test
    void onOneNode(@TempDir Path directory) throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.single(directory)) {
            LocalNode node = fill(cluster, Layout.SINGLE_NODE);
            BY_PARTITION.forEach(select -> assertSkips(cluster, node, select));
            ON_COORDINATOR.forEach(select -> assertSkips(cluster, node, select));
            OF_ALL_ROWS.forEach(select -> compare(cluster, node, select));
        }
    }

    @Test
    @Tag("ci")
    void onReplicas(@TempDir Path directory) throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(directory)) {
            LocalNode node = fill(cluster, Layout.named("rf2"));
            BY_PARTITION.forEach(select -> assertSkips(cluster, node, select));
            ON_COORDINATOR.forEach(select -> compare(cluster, node, select));
        }
    }

    private static LocalNode fill(EmbeddedCluster cluster, Layout layout) {
        LocalNode node = new LocalNode(cluster, layout);
        node.run(
                "CREATE KEYSPACE k WITH replication = " + layout.replication(),
                "USE k",
                "CREATE TABLE t (p int, day int, at int, v int, PRIMARY KEY (p, day, at))"
                        + " WITH CLUSTERING ORDER BY (day DESC, at ASC)");
        for (int p = 0; p < 3; p++) {
            // The partitions end on different days.
            for (int day = 0; day < 2 + p; day++) {
                List<Integer> times = IntStream.range(-day, ROWS_PER_DAY).boxed().toList();
                node.execute(
                        "UPDATE t SET v = ? WHERE p = ? AND day = ? AND at IN ?",
                        "%d, %d, %d, %s".formatted(3 + day, p, day, times),
                        0,
                        null);
            }
        }
        node.run("DELETE FROM t WHERE p = 1 AND day = 2 AND at < 3");
        return node;
    }

    private static void assertSkips(EmbeddedCluster cluster, LocalNode node, String select) {
        assertThat(compare(cluster, node, select).entries())
                .as(select)
                .isLessThan(ROWS_PER_DAY / 5);
    }

    private static Read compare(EmbeddedCluster cluster, LocalNode node, String select) {
        Read plain = read(cluster, node, select, false);
        Read skipping = read(cluster, node, select, true);
        assertThat(skipping.lines()).as(select).isEqualTo(plain.lines());
        return skipping;
    }

    private static Read read(
            EmbeddedCluster cluster, LocalNode node, String select, boolean skips) {
        cluster.nodes()
                .forEach(each ->
                        each.storage().shortcuts().setEnabled(Shortcut.SKIP_UNSELECTED, skips));
        long before = entries(cluster);
        List<String> lines = new ArrayList<>();
        byte[] state = null;
        do {
            Answer page = node.query("SELECT " + select, 2, state);
            assertThat(page.lines().getFirst()).as(select).doesNotStartWith("!");
            lines.addAll(page.lines());
            state = page.pagingState();
        } while (state != null);
        return new Read(lines, entries(cluster) - before);
    }

    private static long entries(EmbeddedCluster cluster) {
        return cluster.nodes().stream()
                .mapToLong(each -> each.storage().readWork().entries())
                .sum();
    }
}
