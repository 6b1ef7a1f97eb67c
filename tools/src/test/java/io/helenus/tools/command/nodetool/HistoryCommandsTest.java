package io.helenus.tools.command.nodetool;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class HistoryCommandsTest {
    private static void createTable(AdministeredNode node) {
        node.session()
                .execute(
                        "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        node.session().execute("CREATE TABLE ks.t (k text, c int, v text, PRIMARY KEY (k, c))");
    }

    private static void insert(AdministeredNode node, String key, int from, int rows, int bytes) {
        String value = "x".repeat(bytes);
        for (int c = from; c < from + rows; c++) {
            node.session().execute("INSERT INTO ks.t (k, c, v) VALUES (?, ?, ?)", key, c, value);
        }
    }

    @Test
    void hotKeysAndEventsOutliveARestartButKeysNotATruncation(@TempDir Path directory)
            throws IOException {
        try (AdministeredNode node = new AdministeredNode(directory)) {
            createTable(node);
            insert(node, "hot\nkey", 0, 500, 1);
            assertThat(node.run(0, "hotpartitions")).containsPattern("write .* ks.t +hot\\\\nkey");
        }
        Path file = directory.resolve("metadata/history");
        assertThat(file).content(ISO_8859_1).contains("hot\nkey");
        try (AdministeredNode node =
                new AdministeredNode(
                        directory, Helenus.embedded().set("slow_query_log_timeout", "7s"))) {
            assertThat(node.run(0, "hotpartitions")).contains("hot\\nkey");
            assertThat(node.run(0, "hotpartitions", "--until", "2h")).doesNotContain("ks.t");
            assertThat(node.run(0, "history"))
                    .containsSubsequence(
                            "Writes/s",
                            "Started Helenus",
                            "Created keyspace ks",
                            "Created table ks.t",
                            "Stopped",
                            "Started Helenus")
                    .containsPattern("slow_query_log_timeout changed from '.*' to '7s'");
            Json.Members history = (Json.Members) Json.parse(node.run(0, "history", "--json"));
            assertThat(history.objects("samples"))
                    .anyMatch(sample -> sample.real("disk_capacity_bytes") > 0);
            node.session().execute("TRUNCATE ks.t");
            assertThat(node.run(0, "hotpartitions")).doesNotContain("ks.t");
            assertThat(node.run(0, "status")).doesNotContain("Forecast");
        }
        assertThat(file).content(ISO_8859_1).doesNotContain("hot\nkey");
    }

    @Test
    void encryptionAtRestCoversTheKeys(@TempDir Path directory) throws IOException {
        Path key = Files.writeString(directory.resolve("key"), "5a".repeat(32));
        Path data = directory.resolve("node");
        try (AdministeredNode node = new AdministeredNode(data, encrypted(key))) {
            createTable(node);
            insert(node, "confidential", 0, 500, 1);
            assertThat(node.run(0, "hotpartitions")).contains("confidential");
        }
        assertThat(data.resolve("metadata/history"))
                .content(ISO_8859_1)
                .doesNotContain("confidential");
        try (AdministeredNode node = new AdministeredNode(data, encrypted(key))) {
            assertThat(node.run(0, "hotpartitions")).contains("confidential");
            node.session().execute("DROP TABLE ks.t");
            assertThat(node.run(0, "hotpartitions")).doesNotContain("confidential");
            assertThat(node.run(0, "history")).contains("Dropped table ks.t");
        }
    }

    private static Helenus.Builder encrypted(Path key) {
        return Helenus.embedded()
                .set("transparent_data_encryption_options.enabled", "true")
                .set("transparent_data_encryption_options.key_file", key.toString());
    }

    @Test
    void namesTheLargestPartitionsOfSSTablesAndMemtables(@TempDir Path directory)
            throws IOException {
        try (AdministeredNode node = new AdministeredNode(directory)) {
            createTable(node);
            for (int i = 0; i < 2_000; i++) {
                insert(node, "small" + i, 0, 1, 500);
            }
            insert(node, "wide", 0, 4_000, 1_000);
            insert(node, "one row", 0, 1, 300_000);
            insert(node, "growing", 0, 100, 1_000);
            node.run(0, "flush");
            assertThat(node.run(0, "largestpartitions"))
                    .containsSubsequence("wide", "one row", "growing");
            insert(node, "growing", 100, 400, 1_000);
            List<Json.Members> rows =
                    ((Json.Members)
                                    Json.parse(
                                            node.run(0, "largestpartitions", "--json", "ks", "t")))
                            .objects("partitions");
            assertThat(rows)
                    .extracting(row -> row.text("partition"))
                    .containsExactly("wide", "growing", "one row");
            assertThat(rows.get(0).whole("bytes")).isBetween(3_600_000L, 4_400_000L);
            assertThat(rows.get(1).whole("bytes")).isBetween(500_000L, 550_000L);
            assertThat(rows.get(1).whole("unflushed_bytes")).isBetween(400_000L, 440_000L);
            node.session().execute("TRUNCATE ks.t");
            assertThat(node.run(0, "largestpartitions")).doesNotContain("ks.t");
        }
    }

    @Test
    void rejectsBadArguments(@TempDir Path directory) throws IOException {
        try (AdministeredNode node = new AdministeredNode(directory)) {
            assertThat(node.run(1, "history", "--since", "yesterday"))
                    .contains("'since' is 'yesterday'");
            assertThat(node.run(1, "history", "--since", "1h", "--until", "2h"))
                    .containsPattern("'since' is \\S+, must be before 'until', \\S+");
            assertThat(node.run(1, "history", "--node", "nowhere")).contains("'node' is 'nowhere'");
            assertThat(node.run(1, "largestpartitions", "nowhere")).contains("does not exist");
        }
    }

    @Test
    void statusPrintsOnlyTheDisksThatFill() {
        String disks =
                """
                {"disk_forecast": {"disks": [
                  {"node": "10.0.0.1", "headroom_bytes": 3221225472, "bytes_per_day": 1073741824, "full_in_millis": 259200000},
                  {"node": "10.0.0.2", "headroom_bytes": 3221225472, "bytes_per_day": 0, "full_in_millis": null}]}}
                """;
        StringWriter text = new StringWriter();
        HistoryCommands.printForecast((Json.Members) Json.parse(disks), new PrintWriter(text));
        assertThat(text.toString().lines())
                .containsExactly(
                        "Forecast: the data disk of 10.0.0.1 will be full in about 3 days (3 GiB left, growing by 1 GiB a day)");
    }
}
