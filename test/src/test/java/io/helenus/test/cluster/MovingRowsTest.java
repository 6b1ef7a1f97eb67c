package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.util.json.Json;
import io.helenus.gossip.Endpoint;
import io.helenus.test.node.Administration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Nodes come and go while their tables have rows, and every node finds all of them all the time.
@Timeout(600)
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
@Tag("ci")
final class MovingRowsTest {
    private static final String NETWORK = "127.0.0.8";
    private static final int ROWS = 1_000;
    private static final List<ConsistencyLevel> LEVELS =
            List.of(ConsistencyLevel.ONE, ConsistencyLevel.QUORUM);

    @TempDir Path directory;
    private final List<Endpoint> addresses = new ArrayList<>();
    private final List<GossipingNode> started = new ArrayList<>();

    @AfterEach
    void end() {
        started.reversed().forEach(GossipingNode::close);
    }

    private GossipingNode start(int number) throws IOException {
        while (addresses.size() < number) {
            addresses.add(GossipingNode.free(NETWORK + (addresses.size() + 1)));
        }
        GossipingNode node =
                GossipingNode.start(
                        "moving",
                        directory.resolve(String.valueOf(number)),
                        addresses.get(number - 1),
                        List.of(addresses.getFirst()));
        started.add(node);
        return node;
    }

    private void stop(GossipingNode node) {
        started.remove(node);
        node.close();
    }

    private static void fill(GossipingNode by, int factor) {
        by.execute(
                "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': %d}"
                        .formatted(factor));
        by.execute("CREATE TABLE ks.t (k int, c int, v text, PRIMARY KEY (k, c))");
        by.execute("CREATE TABLE ks.empty (k int PRIMARY KEY)");
        for (int i = 0; i < ROWS; i++) {
            write(by, i, ConsistencyLevel.ONE);
        }
        by.execute("DELETE FROM ks.t WHERE k = 0");
        by.execute("DELETE FROM ks.t WHERE k = 1 AND c > 500");
    }

    private static void write(GossipingNode by, int i, ConsistencyLevel level) {
        var _ =
                by.execute(
                        "INSERT INTO ks.t (k, c, v) VALUES (%d, %d, 'value')".formatted(i % 100, i),
                        level);
    }

    private void assertWhole(long rows) throws InterruptedException {
        for (GossipingNode node : started) {
            for (GossipingNode other : started) {
                if (node != other) {
                    node.awaitLive(other.address());
                }
            }
        }
        for (GossipingNode node : started) {
            for (ConsistencyLevel level : LEVELS.subList(0, Math.min(2, started.size()))) {
                assertThat(node.count("ks.t", level)).as("%s at %s", node, level).isEqualTo(rows);
            }
        }
    }

    private static String post(GossipingNode node, String path, Json.Members parameters)
            throws IOException {
        return new Administration(node.administration()).post(path, parameters).text();
    }

    @Test
    void rowsFollowNodesThatComeAndGo() throws Exception {
        GossipingNode one = start(1);
        fill(one, 2);
        long rows = ROWS - ROWS / 100 - (ROWS - 500) / 100;
        assertWhole(rows);
        GossipingNode two = start(2);
        assertWhole(rows);
        GossipingNode three = start(3);
        assertWhole(rows);
        one.execute(
                "ALTER KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}");
        assertWhole(rows);
        var _ = two.await("rows are where they belong", state -> state.relocations().isEmpty());
        assertWhole(rows);
        GossipingNode four = start(4);
        assertWhole(rows);

        assertThat(post(two, "/v1/decommission", Json.object())).contains("DECOMMISSIONED");
        stop(two);
        assertWhole(rows);
        assertThatThrownBy(() -> post(four, "/v1/decommission", Json.object()))
                .hasMessageContaining("replication factor in keyspace ks (RF = 3, N = 3)");

        UUID third = three.cluster().hostId();
        three.awaitBothLive(one);
        three.awaitBothLive(four);
        stop(three);
        one.awaitNews("down " + addresses.get(2) + " SHUT_DOWN");
        four.awaitNews("down " + addresses.get(2) + " SHUT_DOWN");
        assertThat(post(one, "/v1/removenode", Json.object().put("host_id", third.toString())))
                .contains("removed");
        ClusterState last = four.await("two are left", state -> state.nodes().size() == 2);
        assertThat(last.nodes()).hasSize(2);
        assertWhole(rows);
        assertThat(post(four, "/v1/decommission", Json.object().put("force", true)))
                .contains("DECOMMISSIONED");
        stop(four);
        assertWhole(rows);
    }

    /// Writes row after row at QUORUM through one node after the other, and looks for each at once through the next one.
    private static final class Load {
        private final List<GossipingNode> nodes;
        private final Thread thread = Thread.ofPlatform().name("load").start(this::run);
        private final List<String> missed = new CopyOnWriteArrayList<>();
        private final Set<Integer> written = ConcurrentHashMap.newKeySet();
        private volatile boolean isOver;
        private int unanswered;

        Load(GossipingNode... nodes) {
            this.nodes = List.of(nodes);
        }

        private void run() {
            for (int i = ROWS; !isOver; i++) {
                try {
                    write(nodes.get(i % nodes.size()), i, ConsistencyLevel.QUORUM);
                } catch (CqlException e) {
                    continue; // perhaps it is there
                }
                var _ = written.add(i);
                GossipingNode next = nodes.get((i + 1) % nodes.size());
                try {
                    String row = "ks.t WHERE k = %d AND c = %d".formatted(i % 100, i);
                    if (next.count(row, ConsistencyLevel.QUORUM) != 1) {
                        missed.add("%d through %s".formatted(i, next.address()));
                    }
                } catch (CqlException e) {
                    unanswered++;
                }
            }
        }

        void end() throws InterruptedException {
            isOver = true;
            thread.join();
        }
    }

    @Test
    @Tag("thorough")
    void whatIsWrittenWhileNodesComeAndGoIsFoundAtOnce() throws Exception {
        GossipingNode one = start(1);
        GossipingNode two = start(2);
        GossipingNode three = start(3);
        fill(one, 3);
        Load load = new Load(one, two, three);
        GossipingNode four = start(4);
        GossipingNode five = start(5);
        assertThat(post(four, "/v1/decommission", Json.object())).contains("DECOMMISSIONED");
        stop(four);
        assertThat(five.state().nodes()).hasSize(4);
        load.end();
        assertThat(load.missed).isEmpty();
        assertThat(load.unanswered).isLessThan(load.written.size() / 2);
        assertThat(load.written).hasSizeGreaterThan(100);
        for (GossipingNode node : started) {
            for (int i : load.written) {
                String row = "ks.t WHERE k = %d AND c = %d".formatted(i % 100, i);
                assertThat(node.count(row, ConsistencyLevel.QUORUM)).as(row).isEqualTo(1);
            }
        }
    }
}
