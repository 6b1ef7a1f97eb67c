package io.helenus.tools.command.nodetool;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The commands of maintenance runbooks, on a node with real SSTables.
class MaintenanceCommandsTest {
    private static AdministeredNode node;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        node = new AdministeredNode(directory);
        node.session()
                .execute(
                        "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        node.run(0, "disableautocompaction");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /// Creates a table with one SSTable for each of the keys.
    private static void createTable(String table, int... keys) {
        node.session().execute("CREATE TABLE ks." + table + " (k int PRIMARY KEY, v int)");
        for (int key : keys) {
            node.session().execute("INSERT INTO ks." + table + " (k, v) VALUES (?, 1)", key);
            node.run(0, "flush", "ks", table);
        }
    }

    private static List<String> sstables(String table, int key) {
        return node.run(0, "getsstables", "ks", table, Integer.toString(key)).lines().toList();
    }

    @Test
    void timewindowsShowsEachWindowAndWhatKeepsIt() {
        node.session()
                .execute(
                        "CREATE TABLE ks.series (k int PRIMARY KEY, v int) WITH compaction = {'class': 'TimeWindowCompactionStrategy'}");
        node.session().execute("INSERT INTO ks.series (k, v) VALUES (1, 1) USING TIMESTAMP 1");
        node.session().execute("DELETE FROM ks.series USING TIMESTAMP 86400000000 WHERE k = 2");
        node.run(0, "flush", "ks", "series");

        assertThat(node.run(0, "timewindows", "ks", "series").lines())
                .satisfiesExactly(
                        name -> assertThat(name).isEqualTo("ks.series"),
                        header -> assertThat(header).startsWith("Window"),
                        first ->
                                assertThat(first)
                                        .matches("1970-01-01T00:00:00Z +1 +0 +0 .* never +- *"),
                        second ->
                                assertThat(second)
                                        .matches(
                                                "1970-01-02T00:00:00Z +1 .*gc_grace_seconds, until .*"));
    }

    @Test
    void getsstablesFindsRowsAndTombstones() {
        createTable("located", 1, 2);
        node.session().execute("DELETE FROM ks.located WHERE k IN (1, 3)");
        node.run(0, "flush", "ks", "located");

        assertThat(sstables("located", 1))
                .hasSize(2)
                .allMatch(file -> Path.of(file).toFile().isFile());
        assertThat(sstables("located", 2)).hasSize(1); // its token is between those of 1 and 3
        assertThat(node.run(0, "getsstables", "-l", "-hf", "ks", "located", "00000002"))
                .isEqualTo("0: " + sstables("located", 2).getFirst() + "\n");
        assertThat(node.run(0, "datapaths", "ks.located"))
                .contains("\t\t" + Path.of(sstables("located", 2).getFirst()).getParent() + "\n");
    }

    @Test
    void verifyReadsTheDiskAndMarksCorruptSSTables() throws IOException {
        createTable("verified", 1, 2);
        node.session().execute("SELECT * FROM ks.verified WHERE k = 1"); // fills the block cache
        assertThat(node.run(0, "verify", "-c", "ks", "verified")).startsWith("Verified 2 SSTables");
        String file = sstables("verified", 1).getFirst();
        try (RandomAccessFile bytes = new RandomAccessFile(file, "rw")) {
            bytes.seek(24);
            int before = bytes.read();
            bytes.seek(24);
            bytes.write(~before);
        }

        assertThat(node.run(1, "verify", "ks", "verified")).startsWith("Corrupt SSTable " + file);
        assertThat(node.run(0, "damaged")).contains(file);
        assertThat(node.run(1, "scrub", "-ns", "ks", "verified")).contains(file);
        assertThat(node.run(1, "upgradesstables", "-a", "ks", "verified")).contains(file);
    }

    @Test
    void upgradesstablesRewritesOnlyWhatIsAskedFor() {
        createTable("upgraded", 1, 1);
        List<String> before = sstables("upgraded", 1);

        assertThat(node.run(0, "upgradesstables", "ks", "upgraded"))
                .isEqualTo("Rewrote 0 SSTables\n");
        assertThat(node.run(0, "upgradesstables", "-a", "-t", "1", "ks", "upgraded"))
                .isEqualTo("Rewrote 0 SSTables\n");
        assertThat(node.run(0, "upgradesstables", "-a", "ks", "upgraded"))
                .isEqualTo("Rewrote 2 SSTables\n");

        assertThat(sstables("upgraded", 1)).hasSize(2).doesNotContainAnyElementsOf(before);
        assertThat(node.run(0, "compactionhistory", "-F", "yaml"))
                .contains("columnfamily_name: upgraded", "Upgrade sstables");
    }

    @Test
    void compactSelectsByPartitionOrTokenRange() {
        createTable("ranged", 1, 1, 2, 2, 3, 3); // only the token of 3 is positive

        node.run(0, "compact", "--partition", "1", "ks", "ranged");
        node.run(0, "compact", "-st", "0", "ks", "ranged");

        assertThat(List.of(1, 2, 3))
                .map(key -> sstables("ranged", key).size())
                .containsExactly(1, 2, 1);
    }

    @Test
    void tablestatsSortsAndUsesCassandrasNames() {
        createTable("fewer", 1);
        createTable("most", 1, 2, 3, 4, 5, 6, 7);

        Json.Members top =
                (Json.Members)
                        Json.parse(
                                node.run(
                                        0,
                                        "tablestats",
                                        "-F",
                                        "json",
                                        "-s",
                                        "sstable_count",
                                        "-t",
                                        "1",
                                        "ks"));
        Json.Members others =
                (Json.Members) Json.parse(node.run(0, "tablestats", "-F", "json", "-i", "ks.most"));

        assertThat(top.values()).containsOnlyKeys("total_number_of_tables", "ks.most");
        assertThat(top.object("ks.most").whole("number_of_partitions_estimate")).isEqualTo(7);
        assertThat(others.object("ks").object("tables").values())
                .containsKey("fewer")
                .doesNotContainKey("most");
    }

    @Test
    void timeoutsCanBeRaised() {
        node.run(0, "settimeout", "range", "20000");

        assertThat(node.run(0, "gettimeout", "range"))
                .isEqualTo("Current timeout for type range: 20000 ms\n");
        node.run(0, "settimeout", "write", "20000");
        assertThat(node.run(0, "gettimeout", "write")).contains("20000");
        assertThat(node.run(1, "settimeout", "read", "0")).contains("millis is 0");
    }

    @Test
    void gcstatsHasAllValuesFromItsSecondCall() {
        String first = node.run(0, "gcstats").lines().toList().getLast();
        String second = node.run(0, "gcstats").lines().toList().getLast();

        assertThat(first).matches(" +\\d+ +NaN +\\d+ +NaN +NaN +\\d+ +\\d+");
        assertThat(second).matches("( +\\d+){7}");
    }

    @Test
    void describeringCoversTheRing() {
        List<String> lines = node.run(0, "describering", "ks").lines().toList();

        assertThat(lines.subList(2, lines.size()))
                .isNotEmpty()
                .allMatch(line ->
                        line.matches(
                                "\tTokenRange\\(start_token:-?\\d+, end_token:-?\\d+, endpoints:\\[127.0.0.1], rpc_endpoints:\\[127.0.0.1], endpoint_details:\\[EndpointDetails\\(host:127.0.0.1, datacenter:\\w+, rack:\\w+\\)]\\)"));
        assertThat(node.run(1, "describering", "system")).contains("There is no ring");
    }
}
