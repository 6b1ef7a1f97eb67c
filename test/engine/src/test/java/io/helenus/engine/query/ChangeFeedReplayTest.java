package io.helenus.engine.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.query.cluster.EmbeddedCluster;
import io.helenus.engine.query.cluster.Layout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Replaying a change feed gives an exact copy of its table.
final class ChangeFeedReplayTest {
    private static final long SEED = Long.getLong("helenus.seed", 1);

    @Test
    @Tag("ci")
    void onOneNode(@TempDir Path directory) throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.single(directory)) {
            LocalNode node = createKeyspace(cluster, Layout.SINGLE_NODE);
            FeedReplay replay = new FeedReplay(node, SEED);
            for (int round = 0; round < 10; round++) {
                replay.write(node, 50);
                if (round % 3 == 0) {
                    node.flushAll();
                }
                replay.replay(node, node);
                replay.assertCopied(node);
            }
        }
    }

    @Test
    @Tag("ci")
    @EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
    void onACluster(@TempDir Path directory) throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(directory)) {
            LocalNode writer = createKeyspace(cluster, Layout.named("rf2"));
            FeedReplay replay = new FeedReplay(writer, SEED);
            for (int node = 0; node < cluster.nodes().size(); node++) {
                replay.write(writer, 30);
                replay.replay(client(cluster, node, ConsistencyLevel.QUORUM).node(), writer);
                replay.assertCopied(writer);
            }
            readLargeChanges(cluster, writer);
            readWithANodeDown(cluster, writer);
            readFromAStaleReplica(cluster);
        }
    }

    /// They take several responses from each replica.
    private static void readLargeChanges(EmbeddedCluster cluster, LocalNode writer) {
        writer.run("CREATE TABLE large (p int PRIMARY KEY, v text) WITH cdc = {'enabled': true}");
        String value = "x".repeat(400_000);
        for (int p = 0; p < 16; p++) {
            writer.run("INSERT INTO large (p, v) VALUES (%d, '%s')".formatted(p, value));
        }
        FeedClient remote =
                client(cluster, cluster.nodes().size() - 1, ConsistencyLevel.EACH_QUORUM);
        remote.awaitFinal("large", writer);

        assertThat(remote.lines("SELECT p FROM CHANGES OF large"))
                .containsExactlyInAnyOrderElementsOf(keys(16));
    }

    private static void readWithANodeDown(EmbeddedCluster cluster, LocalNode writer)
            throws IOException {
        String all = "SELECT * FROM CHANGES OF t";
        FeedClient atOne = client(cluster, 0, ConsistencyLevel.ONE);
        atOne.awaitFinal("t", writer);
        List<Map<String, String>> expected = atOne.rows(all);
        byte[] state = atOne.node().query(all, 1, null).pagingState();
        LocalNode other = client(cluster, 1, ConsistencyLevel.ONE).node();
        assertThat(FeedClient.rowsOf(other.query(all, expected.size(), state)))
                .as("the next page from another coordinator")
                .isEqualTo(expected.subList(1, expected.size()));
        assertThat(atOne.rows(all, 9)).isEqualTo(expected);

        cluster.advanceClock(1);
        cluster.runWithout(
                2,
                () -> {
                    for (LocalNode reader : List.of(atOne.node(), writer)) {
                        assertThat(reader.query(all, expected.size(), state).lines().getFirst())
                                .as("without a quorum: unavailable, or a read timeout at first")
                                .matches("! 1[02]00 .*");
                    }
                });
    }

    /// The cluster has neither hints nor repair.
    private static void readFromAStaleReplica(EmbeddedCluster cluster) throws IOException {
        Layout layout = Layout.named("rf3");
        LocalNode writer = new LocalNode(cluster, layout);
        writer.run(
                "CREATE KEYSPACE k3 WITH replication = " + layout.replication(),
                "USE k3",
                FeedClient.CREATE_MARKS,
                "CREATE TABLE t (p int PRIMARY KEY) WITH cdc = {'enabled': true}");
        cluster.runWithout(
                2,
                () ->
                        IntStream.range(0, 20)
                                .forEach(p -> writer.run("INSERT INTO t (p) VALUES (" + p + ")")));
        FeedClient stale = client(cluster, 2, ConsistencyLevel.QUORUM);
        stale.node().run("USE k3");
        stale.awaitFinal("t", writer);

        assertThat(stale.lines("SELECT p FROM CHANGES OF t"))
                .containsExactlyInAnyOrderElementsOf(keys(20));
    }

    private static List<String> keys(int count) {
        return IntStream.range(0, count).mapToObj("{p=%d}"::formatted).toList();
    }

    private static LocalNode createKeyspace(EmbeddedCluster cluster, Layout layout) {
        LocalNode node = new LocalNode(cluster, layout);
        node.run("CREATE KEYSPACE k WITH replication = " + layout.replication(), "USE k");
        return node;
    }

    private static FeedClient client(EmbeddedCluster cluster, int node, ConsistencyLevel level) {
        LocalNode client = new LocalNode(cluster, new Layout("reader", "", node, level, level));
        client.run("USE k");
        return new FeedClient(client);
    }
}
