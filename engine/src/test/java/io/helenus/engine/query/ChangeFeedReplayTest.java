package io.helenus.engine.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.query.cluster.EmbeddedCluster;
import io.helenus.engine.query.cluster.Layout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Replaying a change feed gives an exact copy of its table.
final class ChangeFeedReplayTest {
    private static final long SEED = Long.getLong("helenus.seed", 1);

    @Test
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
    void throughEveryCoordinatorAndWithANodeDown(@TempDir Path directory) throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(directory)) {
            Layout layout = Layout.named("rf2");
            LocalNode writer = createKeyspace(cluster, layout);
            FeedReplay replay = new FeedReplay(writer, SEED);
            for (int node = 0; node < cluster.nodes().size(); node++) {
                replay.write(writer, 30);
                replay.replay(client(cluster, node, ConsistencyLevel.QUORUM), writer);
                replay.assertCopied(writer);
            }
            String all = "SELECT * FROM CHANGES OF t";
            List<Map<String, String>> expected = new FeedClient(writer).rows(all);
            assertThat(
                            new FeedClient(client(cluster, 0, ConsistencyLevel.EACH_QUORUM))
                                    .rows(all, 9))
                    .isEqualTo(expected);

            // A paging state has its horizon, so the later pages need no round with the stopped
            // node.
            FeedClient atOne = new FeedClient(client(cluster, 0, ConsistencyLevel.ONE));
            byte[] state = atOne.node().query(all, 1, null).pagingState();
            cluster.advanceClock(1);
            cluster.runWithout(
                    2,
                    () -> {
                        assertThat(FeedClient.rowsOf(atOne.node().query(all, 100_000, state)))
                                .isEqualTo(expected.subList(1, expected.size()));
                        assertThat(writer.query(all, 100_000, state).lines().getFirst())
                                .as("unavailable, or a read timeout until the node is marked down")
                                .matches("! 1[02]00 .*");
                    });
        }
    }

    private static LocalNode createKeyspace(EmbeddedCluster cluster, Layout layout) {
        LocalNode node = new LocalNode(cluster, layout);
        node.run("CREATE KEYSPACE k WITH replication = " + layout.replication(), "USE k");
        return node;
    }

    private static LocalNode client(EmbeddedCluster cluster, int node, ConsistencyLevel level) {
        LocalNode client = new LocalNode(cluster, new Layout("reader", "", node, level, level));
        client.run("USE k");
        return client;
    }
}
