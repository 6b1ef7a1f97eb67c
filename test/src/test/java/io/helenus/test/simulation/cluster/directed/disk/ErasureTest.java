package io.helenus.test.simulation.cluster.directed.disk;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.machine.World.SECOND;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.storage.SSTable;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.DynamoClient;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.SdkHeaders;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.World;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// With `purge_within_seconds`, a deleted value leaves every file of every node in time.
@Tag("ci")
@ExtendWith(Directed.class)
final class ErasureTest {
    private static final long LIMIT = 600;
    private static final String PLAIN = "compression = {'enabled': false}";
    private static final String PURGED =
            PLAIN
                    + " AND compaction = {'class': 'SizeTieredCompactionStrategy', 'purge_within_seconds': 600}";
    private static final String PEOPLE =
            "CREATE TABLE people (id int PRIMARY KEY, city text, email text, aliases set<text>) WITH ";
    private static final String BY_CITY =
            "CREATE MATERIALIZED VIEW by_city AS SELECT * FROM people WHERE city IS NOT NULL AND id IS NOT NULL"
                    + " PRIMARY KEY (city, id) WITH "
                    + PLAIN;
    private static final String INSERT =
            "INSERT INTO people (id, city, email) VALUES (?, 'Oslo', ?)";
    private static final String MOVE = "UPDATE people SET city = ? WHERE id = ?";
    private static final String DELETE = "DELETE FROM people WHERE id = ?";

    private final Map<String, String> markers = new LinkedHashMap<>();

    /// A value that LZ4 leaves as it is.
    private String marker(String name) {
        return markers.computeIfAbsent(
                name, _ -> UUID.nameUUIDFromBytes(name.getBytes(ISO_8859_1)).toString());
    }

    /// The files that have each marker that is left.
    private Map<String, List<Path>> found(Script script) {
        Map<String, List<Path>> found = new LinkedHashMap<>();
        for (SimulatedNode node : script.nodes()) {
            for (Path file : node.disk.files()) {
                String content = new String(node.disk.contentOf(file), ISO_8859_1);
                markers.forEach((name, marker) -> {
                    if (content.contains(marker)) {
                        found.computeIfAbsent(name, _ -> new ArrayList<>()).add(file);
                    }
                });
            }
        }
        return found;
    }

    @Test
    void noFileKeepsADeletedValue(Script script) {
        script.settings.put("auto_repair_enabled", "true");
        script.start(
                3,
                PEOPLE + PLAIN,
                BY_CITY,
                "CREATE INDEX ON people (email) USING 'sai'",
                "ALTER TABLE people WITH " + PURGED,
                "CREATE TABLE sessions (id int PRIMARY KEY, email text) WITH " + PURGED,
                "CREATE TABLE logins (email text PRIMARY KEY) WITH gc_grace_seconds = 10 AND "
                        + PURGED,
                "CREATE TABLE accounts (id int PRIMARY KEY, email text) WITH transactional_mode = 'full' AND "
                        + PURGED);
        script.sleep(70 * SECOND);
        script.execute(ALL, INSERT, 1, marker("view"));
        script.execute(
                ALL, "UPDATE people SET aliases += ? WHERE id = 1", Set.of(marker("element")));
        script.execute(ALL, INSERT + " IF NOT EXISTS", 2, marker("LWT"));
        script.execute(
                ALL,
                "INSERT INTO sessions (id, email) VALUES (1, ?) USING TTL 5",
                marker("expired"));
        script.execute(ALL, "INSERT INTO logins (email) VALUES (?)", marker("key"));
        script.execute(
                ALL,
                "BEGIN BATCH %s; %s; APPLY BATCH".formatted(INSERT, INSERT),
                3,
                marker("batch"),
                4,
                "");
        script.execute(
                QUORUM,
                "BEGIN TRANSACTION INSERT INTO accounts (id, email) VALUES (1, ?); INSERT INTO accounts (id, email) VALUES (2, ?); COMMIT TRANSACTION",
                marker("transaction"),
                marker("transaction"));
        script.stop(script.node(2));
        script.execute(QUORUM, INSERT, 5, marker("hint"));
        script.startAll();
        script.postAll("/v1/flush");
        script.execute(ALL, Script.INSERT, 1, 1); // keeps the commit log's segment
        assertThat(found(script)).containsOnlyKeys(markers.keySet());

        script.execute(ALL, MOVE, "Rome", 1);
        ResurrectionTest.range(1, 6).forEach(id -> script.execute(ALL, DELETE, id));
        script.execute(ALL, "DELETE FROM logins WHERE email = ?", marker("key"));
        ResurrectionTest.range(1, 3)
                .forEach(id -> script.execute(QUORUM, "DELETE FROM accounts WHERE id = ?", id));
        script.sleep(LIMIT * SECOND);

        assertThat(found(script)).isEmpty();
        script.nodes().forEach(SimulatedNode::losePower);
        script.startAll();
        assertThat(script.finds(script.node(0), ALL, 1)).isTrue();
        assertThat(script.value(script.node(2), QUORUM, INSERT + " IF NOT EXISTS", 2, "again"))
                .isEqualTo(true);
    }

    @Test
    void theResultOfADynamoDbWriteExpires(Script script) {
        script.settings.put("dynamodb_keyspace", SimulatedCluster.KEYSPACE);
        script.start(3);
        DynamoClient client = new DynamoClient(script.scenario);
        client.insist(
                "CreateTable {'TableName':'items','BillingMode':'PAY_PER_REQUEST','KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],"
                        + "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}]}");
        script.define("ALTER TABLE items WITH " + PURGED);
        client.insist(
                "PutItem {'TableName':'items','Item':{'p':{'S':'a'},'email':{'S':'%s'}}}"
                        .formatted(marker("result")));
        String delete =
                "DeleteItem {'TableName':'items','Key':{'p':{'S':'a'}},'ReturnValues':'ALL_OLD'}";
        Instant signed = World.instantOf(script.scenario.world.now());
        IntFunction<String> attempt =
                number ->
                        client.execute(
                                        new Query(QUORUM, delete)
                                                .via(script.node(number))
                                                .invokedAs(SdkHeaders.of("id", number, "", signed)))
                                .rows()
                                .toString();
        assertThat(attempt.apply(1)).contains(marker("result"));
        script.sleep(590 * SECOND);
        assertThat(attempt.apply(2)).contains(marker("result"));

        script.sleep((10 + LIMIT) * SECOND);
        assertThat(found(script)).isEmpty();
    }

    @Test
    void aDeadViewRowIsNotRepairedButReturnsWithItsBaseRow(Script script) {
        script.start(2, PEOPLE + PURGED, BY_CITY);
        script.execute(ALL, INSERT, 1, marker("view"));
        script.execute(ALL, "UPDATE people SET aliases += {'a'} WHERE id = 1");
        script.execute(ALL, MOVE, "Rome", 1);
        script.execute(ALL, "UPDATE people SET email = 'new' WHERE id = 1");
        script.awaitReplay();
        script.postAll("/v1/flush");

        script.post(script.node(0), "/v1/compact");
        for (String order : List.of("ASC", "DESC")) {
            assertThat(
                            script.execute(
                                    ALL,
                                    "SELECT id FROM by_city WHERE city = 'Oslo' ORDER BY id "
                                            + order))
                    .isEmpty();
        }
        ResurrectionTest.repair(script);
        script.postAll("/v1/flush");
        Path view = script.table(script.node(0), "by_city").directory();
        assertThat(found(script).get("view"))
                .noneMatch(file -> file.startsWith(view))
                .anyMatch(file ->
                        file.startsWith(script.table(script.node(1), "by_city").directory()));

        script.post(script.node(1), "/v1/compact");
        script.execute(ALL, MOVE, "Oslo", 1);
        script.awaitReplay();
        assertThat(
                        script.execute(
                                ALL,
                                "SELECT id FROM by_city WHERE city = 'Oslo' AND email = 'new' AND aliases CONTAINS 'a' ALLOW FILTERING"))
                .hasSize(1);
    }

    @Test
    void aProposalStaysUntilEveryReplicaHasItsCommit(Script script) {
        script.disableHints();
        script.start(3, PEOPLE + PURGED);
        script.stop(script.node(2));
        script.execute(
                QUORUM,
                "INSERT INTO people (id, email) VALUES (1, ?) IF NOT EXISTS",
                marker("LWT"));
        script.execute(QUORUM, "UPDATE people SET email = 'new' WHERE id = 1");
        script.sleep(LIMIT / 2 * SECOND);
        script.postAll("/v1/flush");
        assertThat(found(script).get("LWT")).anyMatch(file -> file.toString().contains("/paxos-"));

        script.startAll();
        script.sleep(LIMIT * SECOND);

        assertThat(found(script)).isEmpty();
        assertThat(script.table(script.node(2), "people").sstables())
                .as("the row that it had missed")
                .isNotEmpty();
        script.stop(script.node(0));
        assertThat(script.value(script.node(2), SERIAL, "SELECT email FROM people WHERE id = 1"))
                .isEqualTo("new");
    }

    @Test
    void restartsAfterSingleFileRewritesDoNotPostponeThePurge(Script script) {
        script.start(1, PEOPLE + PURGED);
        script.execute(ALL, INSERT, 1, marker("row"));
        script.postAll("/v1/flush");
        script.execute(ALL, DELETE, 1);
        script.postAll("/v1/flush");
        for (int i = 0; i < 3; i++) {
            List<SSTable> before = script.table(script.node(0), "people").sstables();
            script.post(
                    script.node(0),
                    "/v1/sstables/upgrade",
                    Json.object().put("keyspace", "ks").put("all", true));
            assertThat(script.table(script.node(0), "people").sstables())
                    .doesNotContainAnyElementsOf(before);
            script.stop(script.node(0));
            script.startAll();
            script.sleep(LIMIT / 4 * SECOND);
        }
        assertThat(found(script)).isEmpty();
    }
}
