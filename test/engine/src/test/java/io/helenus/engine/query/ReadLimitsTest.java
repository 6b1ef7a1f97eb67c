package io.helenus.engine.query;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.Helenus;
import io.helenus.engine.config.SettingsException;
import io.helenus.engine.util.shortcut.Shortcut;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Reads that scan or return too much. Counts and texts are those of an Apache Cassandra 5.0.6 that was
/// asked the same with `tombstone_warn_threshold: 0`.
@Tag("ci")
class ReadLimitsTest {
    private static final String WARN_ALWAYS = "tombstone_warn_threshold";

    @TempDir Path directory;
    private long seconds = 1_750_000_000L;

    private final class MovedClock extends Clock {
        @Override
        public Instant instant() {
            return Instant.ofEpochSecond(seconds);
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException();
        }
    }

    private Helenus start(String... settings) throws IOException {
        Helenus.Builder builder =
                Helenus.embedded().dataDirectory(directory).clock(new MovedClock());
        for (int i = 0; i < settings.length; i += 2) {
            builder.set(settings[i], settings[i + 1]);
        }
        return builder.start();
    }

    private static void create(LocalNode node) {
        node.run(
                "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
                "USE k",
                "CREATE TABLE t (p int, c int, v int, w int, s set<int>, PRIMARY KEY (p, c))",
                "CREATE TABLE past (p int, c int, v int, PRIMARY KEY (p, c)) WITH gc_grace_seconds = 0");
    }

    /// @param writes separated by semicolons
    /// @param tombstones in the warning; 0 for none
    record Scanned(String writes, String select, int liveRows, int tombstones) {}

    static Stream<Scanned> scanned() {
        String three =
                "INSERT INTO t (p, c, v) VALUES (1, 1, 1);INSERT INTO t (p, c, v) VALUES (1, 2, 2);"
                        + "INSERT INTO t (p, c, v) VALUES (1, 3, 3);";
        return Stream.of(
                new Scanned(three, "SELECT * FROM t WHERE p = 1", 3, 0),
                new Scanned(
                        three + "DELETE v FROM t WHERE p = 1 AND c = 2",
                        "SELECT * FROM t WHERE p = 1",
                        3,
                        1),
                new Scanned(
                        three + "DELETE v, w FROM t WHERE p = 1 AND c = 2",
                        "SELECT c FROM t WHERE p = 1 AND c = 2",
                        1,
                        2),
                new Scanned(
                        three + "DELETE FROM t WHERE p = 1 AND c = 2",
                        "SELECT * FROM t WHERE p = 1",
                        2,
                        1),
                new Scanned(
                        three + "DELETE FROM t WHERE p = 1 AND c > 1 AND c < 3",
                        "SELECT * FROM t WHERE p = 1",
                        2,
                        2),
                new Scanned(
                        three + "DELETE FROM t WHERE p = 1", "SELECT * FROM t WHERE p = 1", 0, 0),
                new Scanned(three + "DELETE FROM t WHERE p = 1", "SELECT * FROM t", 0, 0),
                new Scanned(
                        three
                                + "UPDATE t SET s = {1, 2} WHERE p = 1 AND c = 1;"
                                + "UPDATE t SET s = s - {1} WHERE p = 1 AND c = 1",
                        "SELECT * FROM t WHERE p = 1",
                        3,
                        1),
                new Scanned(
                        "UPDATE t SET s = {} WHERE p = 1 AND c = 1",
                        "SELECT * FROM t WHERE p = 1",
                        0,
                        1),
                new Scanned(
                        three
                                + "DELETE v FROM t WHERE p = 1 AND c = 1;"
                                + "INSERT INTO t (p, c, v) VALUES (2, 1, null)",
                        "SELECT * FROM t WHERE p IN (1, 2)",
                        3,
                        1),
                new Scanned(
                        "INSERT INTO past (p, c, v) VALUES (1, 1, null);"
                                + "DELETE FROM past WHERE p = 1 AND c = 2;"
                                + "DELETE FROM past WHERE p = 1 AND c > 5 AND c < 7",
                        "SELECT * FROM past WHERE p = 1",
                        1,
                        0));
    }

    @ParameterizedTest
    @MethodSource("scanned")
    void tombstonesAreCountedAsCassandraDoes(Scanned row) throws IOException {
        for (boolean flushed : new boolean[] {false, true}) {
            try (Helenus helenus = start(WARN_ALWAYS, "0")) {
                LocalNode node = new LocalNode(helenus);
                if (!flushed) {
                    create(node);
                    node.run(row.writes().split(";"));
                } else {
                    node.run("USE k");
                    node.flushAll();
                }
                seconds++; // so that what has no grace is past it
                node.run(row.select());
                if (row.tombstones() == 0) {
                    assertThat(node.warnings()).isEmpty();
                } else {
                    assertThat(node.warnings().getFirst())
                            .startsWith(
                                    "Read %d live rows and %d tombstone cells for query SELECT "
                                            .formatted(row.liveRows(), row.tombstones()))
                            .endsWith(" (see tombstone_warn_threshold)");
                }
            }
        }
    }

    @Test
    void eachPartitionOfAnInIsWarnedOfOnItsOwn() throws IOException {
        try (Helenus helenus = start(WARN_ALWAYS, "0")) {
            LocalNode node = new LocalNode(helenus);
            create(node);
            node.run(
                    "INSERT INTO t (p, c, v) VALUES (1, 1, null)",
                    "INSERT INTO t (p, c, v) VALUES (2, 1, null)",
                    "SELECT * FROM t WHERE p IN (1, 2)");

            assertThat(node.warnings()).hasSize(2);
            assertThat(node.warnings().getFirst())
                    .isEqualTo(
                            "Read 1 live rows and 1 tombstone cells for query SELECT * FROM k.t WHERE p = 1"
                                    + " ALLOW FILTERING; token -4069959284402364209 (see tombstone_warn_threshold)");
        }
    }

    @Test
    void tooManyTombstonesFailTheRead() throws IOException {
        try (Helenus helenus = start(WARN_ALWAYS, "5", "tombstone_failure_threshold", "20")) {
            LocalNode node = new LocalNode(helenus);
            create(node);
            for (int i = 0; i < 21; i++) {
                node.run("DELETE FROM t WHERE p = 1 AND c = " + i);
            }
            assertThat(node.query("SELECT * FROM t WHERE p = 1").lines())
                    .containsExactly(
                            "! 1300 Operation failed - received 0 responses and 1 failures:"
                                    + " READ_TOO_MANY_TOMBSTONES from /127.0.0.1:0");
            node.run("SELECT * FROM t WHERE p = 1 AND c < 20");
            assertThat(node.warnings()).hasSize(1);
            node.flushAll();
            assertThat(node.query("SELECT * FROM t").lines().getFirst()).startsWith("! 1300");
        }
    }

    @Test
    void anAggregateIsCountedPageByPageAsItsClientWouldRead() throws IOException {
        try (Helenus helenus = start(WARN_ALWAYS, "5", "tombstone_failure_threshold", "20")) {
            LocalNode node = new LocalNode(helenus);
            create(node);
            for (int i = 0; i < 30; i++) {
                node.run(
                        "INSERT INTO t (p, c, v) VALUES (1, %d, 1)".formatted(2 * i),
                        "DELETE FROM t WHERE p = 1 AND c = %d".formatted(2 * i + 1));
            }
            assertThat(node.query("SELECT count(*) FROM t", 10, null).lines().getLast())
                    .contains("30");
            assertThat(node.warnings())
                    .filteredOn(warning -> warning.startsWith("Read "))
                    .hasSize(1)
                    .first()
                    .asString()
                    .startsWith("Read 10 live rows and 9 tombstone cells");
            assertThat(node.query("SELECT count(*) FROM t", 25, null).lines().getFirst())
                    .startsWith("! 1300");
        }
    }

    @Test
    void combinationsOfInsAreLimited() throws IOException {
        String in =
                IntStream.range(0, 47)
                        .mapToObj(String::valueOf)
                        .collect(joining(",", " IN (", ")"));
        try (Helenus helenus = start()) {
            LocalNode node = new LocalNode(helenus);
            create(node);
            node.run(
                    "CREATE TABLE keys (a int, b int, c int, x int, y int, z int, v int, PRIMARY KEY ((a, b, c), x, y, z))");
            String partitions = "SELECT v FROM keys WHERE a" + in + " AND b" + in + " AND c" + in;
            assertThat(node.query(partitions).lines().getFirst())
                    .startsWith("! 2200")
                    .contains("select 103823 partitions, must be at most 100000");
            String rows =
                    " FROM keys WHERE a = 1 AND b = 1 AND c = 1 AND x"
                            + in
                            + " AND y"
                            + in
                            + " AND z"
                            + in;
            for (String statement : new String[] {"SELECT v", "DELETE"}) {
                assertThat(node.query(statement + rows).lines().getFirst())
                        .startsWith("! 2200")
                        .contains("select 103823 rows of a partition, must be at most 100000");
            }
        }
    }

    @Test
    void boundsOfRangesAloneCanBeTooMany() throws IOException {
        try (Helenus helenus = start(WARN_ALWAYS, "5", "tombstone_failure_threshold", "20")) {
            LocalNode node = new LocalNode(helenus);
            create(node);
            for (int i = 0; i < 11; i++) {
                node.run(
                        "DELETE FROM t WHERE p = 1 AND c > %d AND c < %d"
                                .formatted(3 * i, 3 * i + 2));
            }
            assertThat(node.query("SELECT * FROM t WHERE p = 1").lines().getFirst())
                    .startsWith("! 1300");
        }
    }

    @Test
    void aReadThatScansManyBytesWarnsOrFails() throws IOException {
        try (Helenus helenus =
                start(
                        "local_read_size_warn_threshold",
                        "100B",
                        "local_read_size_fail_threshold",
                        "1KiB")) {
            LocalNode node = new LocalNode(helenus);
            create(node);
            for (int i = 0; i < 100; i++) {
                node.run("INSERT INTO t (p, c, v) VALUES (1, %d, 1)".formatted(i));
            }
            node.run("SELECT * FROM t WHERE p = 1 AND c = 1");
            assertThat(node.warnings()).isEmpty();
            node.run("SELECT v FROM t WHERE p = 1 AND c < 10");
            assertThat(node.warnings()).hasSize(1);
            assertThat(node.warnings().getFirst())
                    .matches(
                            "1 nodes loaded over \\d+ bytes and issued local read size warnings for query"
                                    + " SELECT v FROM k.t WHERE p = 1 ALLOW FILTERING"
                                    + " \\(see local_read_size_warn_threshold\\)");
            assertThat(node.query("SELECT * FROM t WHERE p = 1").lines().getFirst())
                    .startsWith("! 1300 Operation failed")
                    .contains("READ_SIZE");
        }
    }

    @Test
    void aLargePageWarnsOrFails() throws IOException {
        try (Helenus helenus =
                start(
                        "coordinator_read_size_warn_threshold",
                        "100B",
                        "coordinator_read_size_fail_threshold",
                        "1KiB")) {
            LocalNode node = new LocalNode(helenus);
            create(node);
            for (int i = 0; i < 100; i++) {
                node.run("INSERT INTO t (p, c, v) VALUES (1, %d, 1)".formatted(i));
            }
            node.run("SELECT count(*) FROM t WHERE p = 1");
            assertThat(node.warnings()).isEmpty();
            node.run("SELECT * FROM t WHERE p = 1 LIMIT 10");
            assertThat(node.warnings())
                    .containsExactly(
                            "Read on table k.t has exceeded the size warning threshold of 100 bytes");
            assertThat(node.query("SELECT * FROM t WHERE p = 1").lines())
                    .containsExactly(
                            "! 1300 Read on table k.t has exceeded the size failure threshold of 1,024 bytes");
        }
    }

    @Test
    void eventLoopsDoNotWalkOverManyShadowedRows() throws IOException {
        try (Helenus helenus = start()) {
            LocalNode node = new LocalNode(helenus);
            create(node);
            List<String> writes = new ArrayList<>();
            for (int i = 0; i < 3_000; i++) {
                writes.add("INSERT INTO t (p, c, v) VALUES (1, %d, 1)".formatted(i));
            }
            writes.add(
                    "INSERT INTO t (p, c, v) VALUES (1, 3000, 1) USING TIMESTAMP 9000000000000000");
            writes.add("DELETE FROM t WHERE p = 1");
            node.run(writes.toArray(String[]::new));
            node.run("SELECT * FROM t WHERE p = 1 AND c > 1");
            assertThat(node.neededIo()).as("it seeks past them").isFalse();

            helenus.storage().shortcuts().setEnabled(Shortcut.SKIP_SHADOWED, false);
            node.run("SELECT * FROM t WHERE p = 1 AND c > 1");
            assertThat(node.neededIo()).isTrue();
        }
    }

    @Test
    void settingsOfCassandraWithoutAMeaningAreRefusedWithTheReason() {
        assertThatThrownBy(() -> start("read_thresholds_enabled", "true"))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(
                        "there is no 'read_thresholds_enabled': a threshold holds as soon");
        assertThatThrownBy(() -> start(WARN_ALWAYS, "200000"))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("must be at most tombstone_failure_threshold, 100000");
    }

    /// Drivers ask for the columns of a table after each change of the schema, which may have thousands.
    @Test
    void anEventLoopDoesNotMakeTheRowsOfALargeSchema() throws IOException {
        String columns =
                IntStream.range(0, 300).mapToObj(i -> "c%d int, ".formatted(i)).collect(joining());
        try (Helenus helenus = start()) {
            LocalNode node = new LocalNode(helenus);
            create(node);
            node.run("CREATE TABLE wide (p int, " + columns + "PRIMARY KEY (p))");
            String ofWide =
                    "SELECT column_name FROM system_schema.columns WHERE keyspace_name = 'k'"
                            + " AND table_name = 'wide'";
            assertThat(node.query(ofWide).lines()).contains(": 'c299'");
            assertThat(node.neededIo()).isTrue();
            node.run("SELECT key FROM system.local");
            assertThat(node.neededIo()).isFalse();
        }
    }
}
