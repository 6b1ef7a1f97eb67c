package io.helenus.engine.storage.changefeed;

import static io.helenus.engine.query.cluster.EmbeddedCluster.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.query.LoopRequest;
import io.helenus.engine.query.cluster.EmbeddedCluster;
import io.helenus.engine.query.cluster.Layout;
import io.helenus.engine.server.transport.Eventually;
import io.helenus.engine.storage.TableStore;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.sstable.model.ByteWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Where the copies of a change are in a cluster, and how repair restores them. Writes are at `ALL`.
@Tag("ci")
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
final class ChangeLogClusterTest {
    private static final int KEYS = 40;
    private static final int REPLICAS = 3;

    private static EmbeddedCluster cluster;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        cluster = EmbeddedCluster.start(directory);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Helenus node(int index) {
        return cluster.nodes().get(index);
    }

    private static void run(int node, String text) {
        assertThat(LoopRequest.run(node(node), text))
                .as(text)
                .noneMatch(line -> line.startsWith("!"));
    }

    private static void create(String keyspace, String layout, String feed) {
        run(
                0,
                "CREATE KEYSPACE %s WITH replication = %s"
                        .formatted(keyspace, Layout.named(layout).replication()));
        run(
                0,
                "CREATE TABLE %s.t (k int PRIMARY KEY, v int) WITH cdc = %s"
                        .formatted(keyspace, feed));
    }

    /// Writes each key once, by every path and through every coordinator.
    private static void writeKeys(String table) {
        String insert = "INSERT INTO " + table + " (k, v) VALUES (%d, 1) ";
        for (int k = 0; k < KEYS; k += 5) {
            int node = k % REPLICAS;
            run(node, insert.formatted(k) + "IF NOT EXISTS");
            run(
                    node,
                    "BEGIN BATCH "
                            + insert.formatted(k + 1)
                            + insert.formatted(k + 2)
                            + "APPLY BATCH");
            run(node, "BEGIN UNLOGGED BATCH " + insert.formatted(k + 3) + "APPLY BATCH");
            run(REPLICAS, insert.formatted(k + 4));
        }
    }

    /// For each token of the ring, a key before it in the same bucket. The tokens are random, so fixed keys may include none whose
    /// stream ends at a token, and the replicas may be the same on both sides of a single token.
    private static Set<Integer> keysInDividedBuckets() {
        return IntStream.range(0, REPLICAS)
                .mapToObj(i -> node(i).session().execute("SELECT tokens FROM system.local").one())
                .flatMap(row -> ((Collection<?>) row.get("tokens")).stream())
                .map(token -> keyBefore(Long.parseLong(token.toString())))
                .collect(Collectors.toSet());
    }

    private static int keyBefore(long end) {
        return IntStream.range(KEYS, Integer.MAX_VALUE)
                .filter(k -> {
                    long token =
                            Murmur3Token.of(new ByteWriter().writeInt(k).array(), 0, Integer.BYTES);
                    return token <= end && end < ChangeStreams.bucketEnd(token);
                })
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aChangeIsOnTheReplicasOfItsRow() {
        create("two", "rf2", "{'enabled': true}");
        writeKeys("two.t");
        Set<Integer> divided = keysInDividedBuckets();
        divided.forEach(k -> run(0, "INSERT INTO two.t (k, v) VALUES (%d, 1)".formatted(k)));

        List<LoggedChange> copies = new ArrayList<>();
        for (int i = 0; i < REPLICAS; i++) {
            request(
                    node(i),
                    "/v1/cleanup",
                    "{\"keyspace\": \"two\"}"); // drops streams that the node does not own
            copies.addAll(LoggedChange.of(node(i), "two.t"));
        }

        Map<LoggedChange, Long> counts =
                copies.stream()
                        .collect(Collectors.groupingBy(change -> change, Collectors.counting()));
        assertThat(counts).hasSize(KEYS + divided.size());
        assertThat(counts.values()).containsOnly(2L);
        assertThat(copies)
                .anyMatch(change -> change.stream() != ChangeStreams.bucketEnd(change.stream()));
    }

    @Test
    void aPartitionDeletionAtAnyNeedsNoReplicaForItsImages() throws IOException {
        create("hinted", "rf1", "{'enabled': true}");
        run(
                0,
                "CREATE TABLE hinted.wide (k int, c int, PRIMARY KEY (k, c)) WITH cdc = {'enabled': true, 'postimage': true}");
        String rows =
                IntStream.range(0, KEYS)
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(",", "FROM hinted.wide WHERE k IN (", ")"));

        request(node(0), "/v1/hints/enable", "{}");
        cluster.runWithout(
                2,
                () -> {
                    Eventually.until(
                            "the replica is down",
                            () ->
                                    LoopRequest.run(node(0), "SELECT * " + rows).stream()
                                            .anyMatch(line -> line.contains("Cannot achieve")));
                    assertThat(LoopRequest.run(node(0), "DELETE " + rows, ConsistencyLevel.ANY))
                            .noneMatch(line -> line.startsWith("!"));
                });
        request(node(0), "/v1/hints/disable", "{}");
    }

    private static void loseRows(TableStore table) throws IOException {
        table.flush().join();
        table.replace(table.sstables(), List.of());
    }

    @Test
    void repairCopiesChangesAndMakesNone() throws IOException {
        create("three", "rf3", "{'enabled': true}");
        writeKeys("three.t");
        List<LoggedChange> all = LoggedChange.of(node(0), "three.t");
        for (int lost : List.of(1, 2)) {
            loseRows(LoggedChange.store(node(lost), "three.t"));
        }
        loseRows(LoggedChange.log(node(1), "three.t"));

        run(0, "SELECT * FROM three.t WHERE k IN (1, 2, 3)"); // read repair
        assertThat(LoggedChange.of(node(1), "three.t")).isEmpty();
        request(node(1), "/v1/repair", "{\"keyspace\": \"three\", \"full\": true}");

        assertThat(all).hasSize(KEYS);
        for (int i = 0; i < REPLICAS; i++) {
            assertThat(LoggedChange.of(node(i), "three.t")).isEqualTo(all);
        }
    }

    @Test
    void imagesAreReadFromTheReplicas() {
        create("images", "rf3", "{'enabled': true, 'preimage': true, 'postimage': true}");

        run(REPLICAS, "INSERT INTO images.t (k, v) VALUES (1, 1) USING TIMESTAMP 1");
        run(1, "UPDATE images.t SET v = 2 WHERE k = 1 IF v = 1");
        run(REPLICAS, "DELETE FROM images.t WHERE k = 1 IF EXISTS");

        assertThat(LoggedChange.of(node(2), "images.t"))
                .map(change -> change.before() + " -> " + change.after())
                .containsExactly(" -> (1)", "(1) -> (2)", "(2) -> ");
    }
}
