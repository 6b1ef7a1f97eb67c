package io.helenus.engine.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.engine.util.shortcut.Shortcut;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads that leave their event loop.
@Tag("ci")
class ResumedReadsTest {
    @TempDir Path directory;
    private Helenus helenus;
    private LocalNode node;

    @BeforeEach
    void start() throws IOException {
        helenus =
                Helenus.embedded()
                        .dataDirectory(directory)
                        .set("tombstone_warn_threshold", "0")
                        .start();
        node = new LocalNode(helenus);
        node.run(
                "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
                "CREATE TABLE k.t (p int, g int, c int, s int STATIC, v int, PRIMARY KEY (p, g, c))",
                "INSERT INTO k.t (p, g, c, v) VALUES (1, 0, 0, 1)",
                "INSERT INTO k.t (p, s) VALUES (2, null)",
                "INSERT INTO k.t (p, s) VALUES (3, 3)");
        for (int c = 0; c < 700; c++) {
            node.execute(
                    "INSERT INTO k.t (p, g, c, v) VALUES (2, ?, ?, 1)",
                    "%d, %d".formatted(c / 50, c),
                    0,
                    null);
        }
    }

    @AfterEach
    void stop() {
        helenus.close();
    }

    private LoopRequest suspend(String select) {
        LoopRequest read = new LoopRequest(helenus, new SharedReads(), select, _ -> {});
        assertThat(read.request().progressBytes()).isPositive();
        return read;
    }

    @Test
    void rowsOfTheEventLoopAreNotReadAgain() {
        // The two tokens are in different memtable stripes.
        node.run("INSERT INTO k.t (p, g, c, v) VALUES (-1, 0, 0, 1)");
        LoopRequest read = suspend("SELECT v FROM k.t WHERE p IN (-1, 2)");
        node.run("UPDATE k.t SET v = 2 WHERE p = -1 AND g = 0 AND c = 0");
        assertThat(read.finish()).filteredOn(": 1"::equals).hasSize(701);
    }

    @Test
    void aMutationBetweenTheAttemptsIsSeenEntirely() {
        for (int v = 2; v <= 3; v++) {
            LoopRequest read = suspend("SELECT v FROM k.t WHERE p = 2");
            node.run(
                    "UPDATE k.t SET v = %d WHERE p = 2 AND g IN (0, 13) AND c IN (0, 699)"
                            .formatted(v));
            if (v == 3) {
                node.flushAll();
            }
            assertThat(read.finish()).filteredOn((": " + v)::equals).hasSize(4);
        }
    }

    @Test
    void truncationBetweenTheAttemptsDiscardsTheRows() {
        LoopRequest read = suspend("SELECT v FROM k.t WHERE p = 2");
        node.run("TRUNCATE k.t");
        assertThat(read.finish()).isEmpty();
    }

    @Test
    void rowsWarningsAndPagingStatesAreThoseOfARestartedRead() {
        node.run(
                "DELETE FROM k.t WHERE p = 2 AND g IN (1, 9) AND c IN (51, 52, 460)",
                "DELETE FROM k.t WHERE p = 2 AND g = 5");
        node.run("UPDATE k.t SET v = 2 WHERE p = 2 AND g IN (0, 13) AND c IN (7, 690)");
        for (int round = 0; round < 2; round++) {
            for (String select :
                    List.of(
                            "* FROM k.t WHERE p IN ?",
                            "* FROM k.t WHERE p IN ? PER PARTITION LIMIT 530",
                            "c + v FROM k.t WHERE p IN ? AND g IN (0, 1, 2, 3, 4, 6, 7, 9)",
                            "count(*), max(c), s FROM k.t WHERE p IN ?",
                            "count(*) FROM k.t WHERE p IN ?",
                            "c FROM k.t WHERE p IN ? AND v > 1 ALLOW FILTERING",
                            "g, sum(c) FROM k.t WHERE p IN ? GROUP BY p, g",
                            "c FROM k.t WHERE p IN ? AND c > 100 ALLOW FILTERING")) {
                assertSame("SELECT " + select, "[1]", "[1, 2, 3]");
            }
            assertSame("SELECT * FROM k.t WHERE p = ? ORDER BY g DESC", "1", "2");
            node.flushAll();
            node.run(
                    "ALTER TABLE k.t ADD IF NOT EXISTS m set<int>",
                    "UPDATE k.t SET m = {1} WHERE p = 2 AND g = 6 AND c IN (303, 304, 305, 306, 307)");
        }
    }

    @Test
    void aLongListOfKeysResumesAtTheNextKey() {
        String keys =
                IntStream.range(0, 600)
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(","));
        node.run(
                "CREATE TABLE k.u (p int PRIMARY KEY, v int)",
                "UPDATE k.u SET v = 1 WHERE p IN (" + keys + ")");
        assertThat(suspend("SELECT p FROM k.u WHERE p IN (" + keys + ")").finish())
                .isEqualTo(IntStream.range(0, 600).mapToObj(p -> ": " + p).toList());
    }

    @Test
    void aLongListOfRowsResumesBehindTheLastOne() {
        String keys =
                IntStream.range(0, 600)
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(","));
        String rows = " WHERE p = 3 AND g = 0 AND c IN (" + keys + ")";
        node.run("UPDATE k.t SET v = 1" + rows);
        List<String> expected = IntStream.range(0, 600).mapToObj(c -> ": " + c).toList();

        assertThat(suspend("SELECT c FROM k.t" + rows).finish()).isEqualTo(expected);
        assertThat(suspend("SELECT c FROM k.t" + rows + " ORDER BY g DESC").finish())
                .isEqualTo(expected.reversed());
    }

    @Test
    void aRepeatedSmallScanMovesToTheEventLoop() {
        node.flushAll();
        node.execute("SELECT * FROM k.t LIMIT 30", "", 0, null);
        assertThat(node.neededIo()).isTrue();
        for (int i = 0; i < 20; i++) {
            node.execute("SELECT * FROM k.t LIMIT 30", "", 0, null);
        }
        assertThat(node.neededIo()).isFalse();
    }

    private void assertSame(String select, String small, String large) {
        List<List<Object>> results = new ArrayList<>();
        for (boolean resumes : new boolean[] {false, true}) {
            helenus.storage().shortcuts().setEnabled(Shortcut.RESUME_READS, resumes);
            for (int i = 0; i < 20; i++) {
                node.execute(select, small, 0, null);
            }
            assertThat(node.neededIo()).as(select).isFalse();
            Answer page = node.execute(select, large, 600, null);
            assertThat(node.neededIo()).as(select).isTrue();
            results.add(
                    List.of(
                            page.lines(),
                            List.copyOf(node.warnings()),
                            Arrays.toString(page.pagingState())));
        }
        assertThat(results.getLast()).as(select).isEqualTo(results.getFirst());
    }
}
