package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.maintenance.repair.RepairSettings;
import io.helenus.engine.maintenance.topology.MembershipOptions;
import io.helenus.engine.util.json.Json;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.ReplicationStrategy;
import io.helenus.test.node.Administration;
import io.helenus.testing.Reserved;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Replacement, abort, move, rebuild and assassination on nodes that talk over sockets, with what they refuse.
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
@Tag("ci")
final class TopologyCommandsTest {
    private static final String NETWORK = Reserved.network();
    private static final int ROWS = 200;

    /// Automatic repair would hide rows that an operation has failed to stream.
    private static final RepairSettings NO_AUTOMATIC_REPAIR =
            new RepairSettings(false, 0, RepairSettings.DEFAULT.fullInterval(), 0);

    @TempDir private Path directory;
    private final List<GossipingNode> running = new CopyOnWriteArrayList<>();
    private int port;
    private int adminPort;
    private int tokens = 4;
    private int allocationFactor = 3;

    @BeforeEach
    void reservePorts() throws IOException {
        port = Reserved.port();
        adminPort = Reserved.port();
    }

    @AfterEach
    void stopAll() {
        running.reversed().forEach(GossipingNode::close);
    }

    private Endpoint address(int number) {
        return Endpoint.of(NETWORK + number, port);
    }

    private GossipingNode start(int number) throws IOException {
        return start(number, "node" + number, null);
    }

    private GossipingNode start(int number, String data, @Nullable Integer replaced)
            throws IOException {
        GossipingNode node =
                GossipingNode.start(
                        "operations",
                        directory.resolve(data),
                        address(number),
                        List.of(address(1)),
                        new GossipingNode.Joining(
                                new MembershipOptions(
                                        replaced == null ? null : NETWORK + replaced,
                                        allocationFactor,
                                        MembershipOptions.DEFAULT.replaceMemberAfter()),
                                NO_AUTOMATIC_REPAIR,
                                tokens,
                                adminPort));
        running.add(node);
        return node;
    }

    private void stop(GossipingNode node) throws InterruptedException {
        Endpoint address = node.address();
        GossipingNode first = running.getFirst();
        first.awaitBothLive(node);
        first.news.clear();
        running.remove(node);
        node.close();
        first.awaitNews("down " + address + " SHUT_DOWN");
    }

    private Administration admin(int number) {
        return new Administration(new InetSocketAddress(NETWORK + number, adminPort));
    }

    private void assertRefused(int number, String path, Json.Members parameters, String message) {
        assertThatThrownBy(() -> admin(number).post(path, parameters))
                .isInstanceOf(Administration.RefusedException.class)
                .hasMessageContaining(message);
    }

    private void awaitAllLive() throws InterruptedException {
        for (GossipingNode node : running) {
            for (GossipingNode other : running) {
                if (node != other) {
                    node.awaitLive(other.address());
                }
            }
        }
    }

    private GossipingNode startThreeWithRows() throws Exception {
        GossipingNode one = start(1);
        var _ = start(2);
        var _ = start(3);
        awaitAllLive();
        one.execute(
                "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2}");
        one.execute("CREATE TABLE ks.t (k int PRIMARY KEY)");
        for (int k = 0; k < ROWS; k++) {
            // A full collection of the test's JVM can exceed these nodes' write timeout.
            var _ =
                    one.execute(
                            "INSERT INTO ks.t (k) VALUES (%d) USING TIMEOUT 30s".formatted(k),
                            ConsistencyLevel.ALL);
        }
        return one;
    }

    /// At ONE, a replica reads its own copy.
    private void assertEveryNodeFindsAllRows() throws InterruptedException {
        awaitAllLive();
        for (GossipingNode node : running) {
            assertThat(node.count("ks.t", ConsistencyLevel.ONE)).isEqualTo(ROWS);
        }
    }

    private List<Long> tokensAt(ClusterState state, int number) {
        return Objects.requireNonNull(state.node(address(number))).tokens();
    }

    @Test
    void aDeadNodeIsReplacedAtAnotherAddressAndAtItsOwn() throws Exception {
        assertThatThrownBy(() -> start(1, "alone", 3))
                .hasMessageContaining("no seed belongs to a cluster");
        GossipingNode one = startThreeWithRows();
        ClusterState before = one.state();
        assertThatThrownBy(() -> start(4, "new", 3))
                .hasMessageContaining("Cannot replace a live node");
        assertThatThrownBy(() -> start(4, "new", 9))
                .hasMessageContaining("The cluster has no node " + NETWORK + 9);
        assertThat(one.state().nodes()).isEqualTo(before.nodes());

        stop(running.getLast());
        GossipingNode four = start(4, "new", 3);
        assertThat(tokensAt(four.state(), 4)).isEqualTo(tokensAt(before, 3));
        assertThat(four.state().members()).hasSize(3).isEqualTo(four.state().nodes().keySet());
        assertEveryNodeFindsAllRows();

        stop(four);
        stop(start(4, "wiped", 4));
        GossipingNode restarted = start(4, "wiped", 4);
        assertThat(tokensAt(restarted.state(), 4)).isEqualTo(tokensAt(before, 3));
        assertEveryNodeFindsAllRows();
    }

    @Test
    void aBootstrapThatIsAbortedCanBeBegunAgain() throws Exception {
        GossipingNode one = startThreeWithRows();
        tokens = 64; // so that it needs every node as a source
        stop(running.getLast());
        FutureTask<GossipingNode> join = new FutureTask<>(() -> start(4));
        Thread.ofPlatform().start(join);
        var _ = one.await("the bootstrap", state -> state.node(address(4)) != null);

        assertThat(admin(4).get("/v1/messages").text("mode")).isEqualTo("JOINING");
        assertRefused(4, "/v1/drain", Json.object(), "still joining");
        assertRefused(1, "/v1/rebuild", Json.object(), "another operation is in progress");
        var _ = admin(1).post("/v1/operations/abort", Json.object().put("operation", "bootstrap"));

        assertThatThrownBy(join::get).hasMessageContaining("its bootstrap was aborted");
        assertThat(one.state().ringChanges()).isEmpty();
        assertThatThrownBy(() -> start(4)).hasMessageContaining("needs an empty directory");
        var _ = start(3);
        var _ = start(4, "again", null);
        assertEveryNodeFindsAllRows();
    }

    @Test
    void rebuildRestoresTheRowsOfAnAssassinatedNodeAndAMoveKeepsThem() throws Exception {
        tokens = 1;
        GossipingNode one = startThreeWithRows();
        Json.Members third = Json.object().put("node", NETWORK + 3);
        assertRefused(1, "/v1/assassinate", third, "still alive");
        stop(running.getLast());
        var _ = admin(1).post("/v1/assassinate", third);
        var _ = running.getLast().await("the removal", state -> state.nodes().size() == 2);
        assertThat(one.count("ks.t", ConsistencyLevel.ONE)).isLessThan(ROWS);

        assertRefused(
                1, "/v1/rebuild", Json.object().put("source_dc", "x"), "not a valid datacenter");
        assertRefused(1, "/v1/rebuild", Json.object().put("tokens", "(1,2]"), "without keyspace");
        assertRefused(1, "/v1/rebuild", Json.object().put("tokens", "1,2"), "must be ranges");
        assertRefused(1, "/v1/rebuild", Json.object().put("sources", NETWORK + 1), "This host");
        assertRefused(
                1,
                "/v1/rebuild",
                Json.object().put("keyspace", "ks").put("exclude_local_dc", true),
                "Unable to find sufficient sources");
        var _ = admin(1).post("/v1/rebuild", Json.object());
        var _ =
                admin(2).post(
                                "/v1/rebuild",
                                Json.object()
                                        .put("keyspace", "ks")
                                        .put("tokens", "(5,-5], (-5,5]"));
        assertEveryNodeFindsAllRows();

        var _ = start(4);
        awaitAllLive();
        long taken = tokensAt(one.state(), 1).getFirst();
        assertRefused(2, "/v1/move", Json.object().put("token", "" + taken), "already owned");
        assertRefused(2, "/v1/move", Json.object().put("token", "x"), "must be a whole number");

        var _ = admin(2).post("/v1/move", Json.object().put("token", "" + (taken + (1L << 60))));
        var _ = one.await("the move", state -> state.ringChanges().isEmpty());
        assertThat(tokensAt(one.state(), 2)).containsExactly(taken + (1L << 60));
        assertEveryNodeFindsAllRows();
    }

    @Test
    void tokensAreBalancedForTheConfiguredReplicationFactor() throws IOException {
        tokens = 16;
        allocationFactor = 1;
        for (int number = 1; number <= 5; number++) {
            var _ = start(number);
        }

        ClusterState state = running.getLast().state();
        assertThat(
                        Placement.of(state.ring(), new ReplicationStrategy.Simple(1))
                                .ownership()
                                .values())
                .hasSize(5)
                .allSatisfy(share -> assertThat(share).isBetween(0.19, 0.21));
    }
}
