package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.gossip.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// An index finds what the replicas together have, whichever of them is asked and however old its own rows are.
@Tag("ci")
@Timeout(600)
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
final class IndexedReplicasTest {
    private static final int NODES = 3;
    private static final int ROWS = 200;
    private static final List<ConsistencyLevel> LEVELS =
            List.of(ConsistencyLevel.QUORUM, ConsistencyLevel.ALL);

    @TempDir Path directory;
    private final List<Endpoint> addresses = new ArrayList<>();
    private final List<GossipingNode> started = new ArrayList<>();
    private final int[] value = new int[ROWS]; // -1 without a row

    @AfterEach
    void end() {
        started.reversed().forEach(GossipingNode::close);
    }

    private GossipingNode start(int number) throws IOException {
        if (addresses.size() <= number) {
            addresses.add(GossipingNode.free("127.0.28." + (number + 1)));
        }
        GossipingNode node =
                GossipingNode.start(
                        "indexed",
                        directory.resolve(String.valueOf(number)),
                        addresses.get(number),
                        List.of(addresses.getFirst()));
        started.add(node);
        return node;
    }

    private void awaitAll() throws InterruptedException {
        for (GossipingNode node : started) {
            for (GossipingNode other : started) {
                if (node != other) {
                    node.awaitLive(other.address());
                }
            }
        }
    }

    private void write(GossipingNode by, int row, int newValue) {
        value[row] = newValue;
        String key = "k = %d AND c = %d".formatted(row % 20, row);
        var _ =
                by.execute(
                        newValue < 0
                                ? "DELETE FROM ks.t WHERE " + key
                                : "UPDATE ks.t SET v = %d, w = %d, x = [%d, %d] WHERE %s"
                                        .formatted(newValue, newValue, row, newValue, key),
                        ConsistencyLevel.QUORUM);
    }

    private void assertFound(String condition, IntPredicate meets) {
        long expected = IntStream.of(value).filter(each -> each >= 0).filter(meets).count();
        for (GossipingNode node : started) {
            for (ConsistencyLevel level : LEVELS) {
                assertThat(node.count("ks.t WHERE " + condition, level))
                        .as("%s by %s at %s", condition, node.address(), level)
                        .isEqualTo(expected);
            }
        }
    }

    /// The rows nearest to a place in their order, and to the value 5.
    private void assertNearest(int row) {
        int wanted = 12;
        List<Integer> expected =
                IntStream.range(0, ROWS)
                        .filter(i -> value[i] >= 0)
                        .boxed()
                        .sorted(
                                Comparator.comparingDouble(
                                        i -> Math.hypot(i - row - 0.2, value[i] - 5.1)))
                        .limit(wanted)
                        .toList();
        String query =
                "SELECT c FROM ks.t ORDER BY x ANN OF [%d.2, 5.1] LIMIT %d".formatted(row, wanted);
        for (GossipingNode node : started) {
            for (ConsistencyLevel level : LEVELS) {
                assertThat(node.lastInts(query, level, wanted))
                        .as("%s by %s at %s", query, node.address(), level)
                        .isEqualTo(expected);
            }
        }
    }

    @Test
    void rowsAreFoundAsTheReplicasTogetherHaveThem() throws Exception {
        for (int i = 0; i < NODES; i++) {
            var _ = start(i);
        }
        awaitAll();
        GossipingNode first = started.getFirst();
        first.execute(
                "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}");
        first.execute(
                "CREATE TABLE ks.t (k int, c int, s int static, v int, w int, x vector<float, 2>, PRIMARY KEY (k, c))");
        first.execute("CREATE INDEX ON ks.t (v)");
        first.execute("CREATE CUSTOM INDEX ON ks.t (w) USING 'sai'");
        first.execute("CREATE INDEX ON ks.t (s)");
        first.execute(
                "CREATE CUSTOM INDEX ON ks.t (x) USING 'sai' WITH OPTIONS = {'similarity_function': 'euclidean'}");
        for (int i = 0; i < ROWS; i++) {
            write(first, i, i % 10);
        }
        assertFound("v = 3", each -> each == 3);
        assertNearest(70);
        GossipingNode away = started.removeLast();
        away.close();
        for (int i = 0; i < ROWS; i++) {
            if (i % 3 == 0) {
                write(first, i, i % 6 == 0 ? -1 : (i + 1) % 10);
            }
        }
        first.execute("UPDATE ks.t SET s = 1 WHERE k = 5");
        var _ = start(NODES - 1);
        awaitAll();
        assertFound("v = 3", each -> each == 3);
        assertFound("v = 4", each -> each == 4);
        assertNearest(70);
        assertNearest(131);
        assertFound("w > 7", each -> each > 7);
        assertFound("w >= 2 AND w < 5", each -> each >= 2 && each < 5);
        assertFound("v = 3 AND w = 3 ALLOW FILTERING", each -> each == 3);
        assertFound("v = 3 AND w = 4 ALLOW FILTERING", each -> false);
        assertFound("v = 4 AND w > 2 ALLOW FILTERING", each -> each == 4);
        long inPartition =
                IntStream.range(0, ROWS).filter(i -> i % 20 == 5 && value[i] >= 0).count();
        assertThat(started.getFirst().count("ks.t WHERE s = 1", ConsistencyLevel.ALL))
                .isEqualTo(inPartition);
        long both = IntStream.range(0, ROWS).filter(i -> i % 20 == 5 && value[i] == 5).count();
        assertThat(
                        started.getFirst()
                                .count(
                                        "ks.t WHERE s = 1 AND w = 5 ALLOW FILTERING",
                                        ConsistencyLevel.ALL))
                .isEqualTo(both);
    }
}
