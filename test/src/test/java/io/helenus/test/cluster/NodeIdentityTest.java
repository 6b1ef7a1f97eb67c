package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.identity.SeedNames;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.util.json.Json;
import io.helenus.gossip.Endpoint;
import io.helenus.test.node.Administration;
import io.helenus.test.node.FreePorts;
import io.helenus.test.node.Keyspaces;
import io.helenus.test.node.PatientDriver;
import io.helenus.test.node.Waiting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A node is its host id: addresses change, swap and are reused, and a node whose identity is in doubt
/// does not serve. Nodes are named by their data directories, addresses by their last byte.
@Tag("ci")
@Timeout(600)
final class NodeIdentityTest {
    private static final String NETWORK = "127.0.32.";
    private static final String SEED_NAME = "seeds.test";
    private static final int ROWS = 60;

    @TempDir private Path directory;
    private final Map<String, GossipingNode> running = new ConcurrentHashMap<>();
    private final Map<String, Endpoint> addresses = new ConcurrentHashMap<>();
    private final ExecutorService starters = Executors.newCachedThreadPool();
    private final LoggedWarnings log = LoggedWarnings.open();
    private volatile List<InetAddress> dns = List.of();
    private int port;
    private int nativePort;

    @BeforeEach
    void choosePorts() throws IOException {
        port = FreePorts.at(NETWORK + 1).getPort();
        nativePort = port + 1;
    }

    @AfterEach
    void stopAll() {
        starters.shutdownNow();
        starters.close();
        stop(running.keySet().toArray(String[]::new));
        log.close();
    }

    private Endpoint address(int number) {
        return Endpoint.of(NETWORK + number, port);
    }

    private GossipingNode start(String name, int at, int... seeds) throws IOException {
        return start(name, at, "rack1", SeedNames.NONE, seeds);
    }

    private GossipingNode start(String name, int at, String rack, SeedNames names, int... seeds)
            throws IOException {
        GossipingNode node =
                GossipingNode.start(
                        "identity",
                        directory.resolve(name),
                        address(at),
                        Arrays.stream(seeds).mapToObj(this::address).toList(),
                        new GossipingNode.Extras(
                                rack,
                                names,
                                new InetSocketAddress(address(at).address(), nativePort)));
        running.put(name, node);
        addresses.put(name, address(at));
        return node;
    }

    private GossipingNode startWithSeedName(String name, int at) throws IOException {
        SeedNames names =
                new SeedNames(
                        List.of(InetSocketAddress.createUnresolved(SEED_NAME, port)),
                        host -> {
                            List<InetAddress> found = dns;
                            if (found.isEmpty()) {
                                throw new UnknownHostException(host);
                            }
                            return found;
                        });
        return start(name, at, "rack1", names);
    }

    private void publish(int... numbers) {
        dns = Arrays.stream(numbers).mapToObj(number -> address(number).address()).toList();
    }

    private GossipingNode node(String name) {
        return Objects.requireNonNull(running.get(name));
    }

    private void stop(String... names) {
        for (String name : names) {
            Objects.requireNonNull(running.remove(name)).close();
        }
    }

    /// Nodes a, b and c at 1, 2 and 3, with rows at a replication factor of 1.
    private void startThreeWithRows() throws Exception {
        start("a", 1);
        start("b", 2, 1);
        start("c", 3, 1);
        var _ = node("a").await("three members", state -> state.members().size() == 3);
        node("a").execute(Keyspaces.create("ks"));
        node("a").execute("CREATE TABLE ks.t (k int PRIMARY KEY)");
        awaitAvailable(node("a"), 0);
        for (int k = 0; k < ROWS; k++) {
            node("a").execute("INSERT INTO ks.t (k) VALUES (%d)".formatted(k));
        }
    }

    /// A count may fail while a replica is down, but must never be wrong.
    private static void awaitAvailable(GossipingNode node, int rows) throws IOException {
        Waiting.until(
                "all replicas available",
                () -> {
                    try {
                        assertThat(node.count("ks.t", ConsistencyLevel.ONE)).isEqualTo(rows);
                        return null;
                    } catch (CqlException e) {
                        return "%s; epoch %s has %s, and gossip sees %s"
                                .formatted(
                                        e.getMessage(),
                                        node.state().epoch(),
                                        node.state().nodes().values(),
                                        node.gossip().live());
                    }
                });
    }

    private void assertRecovers() throws Exception {
        Map<UUID, Endpoint> expected = new TreeMap<>();
        running.forEach((name, node) -> expected.put(node.cluster().hostId(), addresses.get(name)));
        for (GossipingNode node : running.values()) {
            awaitAvailable(node, ROWS);
            var _ =
                    node.await(
                            "the addresses " + expected,
                            state ->
                                    state.nodes().values().stream()
                                            .collect(
                                                    Collectors.toMap(
                                                            ClusterNode::hostId,
                                                            ClusterNode::endpoint))
                                            .equals(expected));
        }
    }

    private void assertPeersOf(String name) {
        Map<UUID, List<InetAddress>> expected = new TreeMap<>();
        running.forEach((other, node) -> {
            if (!other.equals(name)) {
                InetAddress address = node.address().address();
                expected.put(node.cluster().hostId(), List.of(address, address));
            }
        });
        InetSocketAddress contact =
                new InetSocketAddress(node(name).address().address(), nativePort);
        try (CqlSession session =
                PatientDriver.builder(contact, PatientDriver.configuration()).build()) {
            var coordinator = session.getMetadata().getNodes().get(node(name).cluster().hostId());
            Map<UUID, List<InetAddress>> peers = new TreeMap<>();
            session.execute(
                            SimpleStatement.newInstance(
                                            "SELECT host_id, peer, rpc_address FROM system.peers")
                                    .setNode(coordinator))
                    .forEach(row ->
                            peers.put(
                                    row.getUuid(0),
                                    Arrays.asList(row.getInetAddress(1), row.getInetAddress(2))));
            assertThat(peers).isEqualTo(expected);
        }
    }

    @Test
    void addressesSwapRotateAndAllChange() throws Exception {
        startThreeWithRows();

        stop("b", "c");
        start("b", 3, 1);
        start("c", 2, 1);
        assertRecovers();
        assertPeersOf("a");

        stop("a", "b", "c");
        start("a", 3, 1);
        start("b", 2, 1);
        start("c", 1, 1);
        assertRecovers();

        stop("a", "b", "c");
        start("a", 11, 13);
        start("b", 12, 13);
        start("c", 13, 13);
        assertRecovers();
        node("b").execute("CREATE TABLE ks.afterwards (k int PRIMARY KEY)");
        assertPeersOf("c");
    }

    @Test
    void aNodeIsDownWhileAnotherHasItsAddressAndANewNodeReusesAFreedOne() throws Exception {
        startThreeWithRows();
        UUID displaced = node("c").cluster().hostId();
        stop("b", "c");
        start("b", 3, 1);
        var _ = node("a").await("b at the address of c", state -> state.node(address(2)) == null);
        assertThat(node("a").state().node(displaced)).isNotNull();
        assertThatThrownBy(() -> node("a").count("ks.t", ConsistencyLevel.ONE))
                .isInstanceOf(CqlException.Unavailable.class);
        assertPeersOf("a");

        start("c", 4, 1);
        start("new", 2, 1);
        assertRecovers();
    }

    @Test
    void aWipedSeedNeverServesASecondCluster() throws Exception {
        startThreeWithRows();
        UUID lost = node("a").cluster().hostId();
        stop("a", "b", "c");

        GossipingNode wiped = start("wiped", 1, 1);
        wiped.execute(Keyspaces.create("ks"));
        wiped.execute("CREATE TABLE ks.t (k int PRIMARY KEY)");
        start("b", 2, 1);
        start("c", 3, 1);
        log.await(
                "ERROR",
                "stops serving",
                "founded a second cluster",
                "Keep a copy",
                "removenode " + lost);
        assertThatThrownBy(() -> wiped.count("ks.t", ConsistencyLevel.ONE))
                .hasMessageContaining("This node has stopped serving");
        Waiting.until("the CQL port closed", () -> wiped.servesClients() ? "it is open" : null);
        stop("wiped");
        assertThatThrownBy(() -> start("wiped", 1, 1))
                .hasMessageContaining("stopped serving in an earlier run");

        assertThatThrownBy(() -> start("wiped again", 1, 1, 2))
                .hasMessageContaining("removenode " + lost);
        node("b").execute("CREATE TABLE ks.afterwards (k int PRIMARY KEY)");
        start("a", 1, 1);
        assertRecovers();
    }

    @Test
    void aWipedSeedAtANewAddressStopsToo() throws Exception {
        startThreeWithRows();
        stop("a", "b", "c");
        GossipingNode wiped = start("wiped", 4, 4);
        start("b", 2, 4);
        start("c", 3, 4);
        log.await("ERROR", "stops serving", "shares a seed", "founded a second cluster");
        Waiting.until("the CQL port closed", () -> wiped.servesClients() ? "it is open" : null);
        stop("wiped");
        start("a", 1, 2);
        assertRecovers();
    }

    @Test
    void aSecondClusterWithTablesAndTwoNodesStopsToo() throws Exception {
        startThreeWithRows();
        stop("a", "b", "c");
        GossipingNode wiped = start("wiped", 1, 1);
        start("new", 4, 1);
        wiped.execute(Keyspaces.create("ks"));
        wiped.execute("CREATE TABLE ks.t (k int PRIMARY KEY)");
        start("b", 2, 1);
        log.await("WARN", "stays in its own cluster");
        start("c", 3, 1);
        Waiting.until("the CQL port closed", () -> wiped.servesClients() ? "it is open" : null);
        stop("wiped", "new");
        start("a", 1, 2);
        assertRecovers();
    }

    @Test
    void oneOldSeedStopsASecondClusterOfTheSameSize() throws Exception {
        start("a", 1, 1, 2);
        start("b", 2, 1, 2);
        stop("a", "b");
        GossipingNode wiped = start("wiped", 1, 1, 2);
        start("new", 4, 1, 2);
        wiped.execute(Keyspaces.create("ks"));
        wiped.execute("CREATE TABLE ks.t (k int PRIMARY KEY)");
        GossipingNode old = start("b", 2, 1, 2);
        Waiting.until("the CQL port closed", () -> wiped.servesClients() ? "it is open" : null);
        assertThat(old.servesClients()).isTrue();
    }

    /// The other cluster is at 1 and 2, and has 1 as its seed. The stranger begins at one address and restarts at another.
    @ParameterizedTest
    @CsvSource({"3, 2, 2", "3, 1, 1", "2, 2, 2", "1, 1, 1", "1, 2, 1"})
    void anUnrelatedClusterDoesNotStopANodeAtAReusedAddress(int first, int reused, int seed)
            throws Exception {
        if (first < 3) {
            createStranger(first);
        }
        start("node1", 1);
        start("node2", 2, 1);
        if (first == 3) {
            createStranger(first);
        }
        stop("node" + reused);

        GossipingNode stranger = start("stranger", reused, seed);

        log.await("WARN", "stays in its own cluster");
        assertThat(stranger.count("ks.t", ConsistencyLevel.ONE)).isOne();
        assertThat(running.values()).allMatch(GossipingNode::servesClients);
    }

    private void createStranger(int at) throws Exception {
        GossipingNode stranger = start("stranger", at);
        stranger.execute(Keyspaces.create("ks"));
        stranger.execute("CREATE TABLE ks.t (k int PRIMARY KEY)");
        stranger.execute("INSERT INTO ks.t (k) VALUES (1)");
        stop("stranger");
    }

    @Test
    void aNodeDoesNotStartInAnotherRack() throws Exception {
        start("a", 1);
        start("b", 2, 1);
        stop("b");
        assertThatThrownBy(() -> start("b", 2, "other", SeedNames.NONE, 1))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(
                        "rack rack1, and cannot move to data centre datacenter1, rack other");
        start("b", 2, 1).execute(Keyspaces.create("ks"));
    }

    @Test
    void aRemovedNodeDoesNotServeWhenItReturns() throws Exception {
        start("a", 1);
        start("b", 2, 1);
        GossipingNode c = start("c", 3, 1);
        UUID removed = c.cluster().hostId();
        c.awaitBothLive(node("a"));
        stop("c");
        node("a").awaitNews("down " + address(3) + " SHUT_DOWN");
        var _ =
                new Administration(node("a").administration())
                        .post("/v1/removenode", Json.object().put("host_id", removed.toString()));
        assertThatThrownBy(() -> start("c", 3, 1))
                .hasMessageContaining("Node %s was removed from cluster", removed);
    }

    @Test
    void aJoiningNodeWaitsForTheMetadataMajority() throws Exception {
        start("a", 1);
        start("b", 2, 1);
        stop("b");
        Future<GossipingNode> joining = starters.submit(() -> start("c", 3, 1));
        log.await("WARN", "No metadata majority");
        start("b", 2, 1);
        assertThat(joining.get().state().members()).hasSize(3);
    }

    @Test
    void allAddressesOfASeedNameFormOneClusterOnceItResolves() throws Exception {
        List<Future<GossipingNode>> starting = new ArrayList<>();
        for (int number = 1; number <= 3; number++) {
            int at = number;
            starting.add(starters.submit(() -> startWithSeedName("node" + at, at)));
            log.await("WARN", "Seed name '%s' does not resolve".formatted(SEED_NAME));
        }
        assertThat(running).isEmpty();
        publish(3, 2, 1);
        for (Future<GossipingNode> each : starting) {
            var _ = each.get().await("three members", state -> state.members().size() == 3);
        }

        // Members start without the name, and find each other when it is back.
        stop("node1", "node2", "node3");
        publish();
        Future<GossipingNode> first = starters.submit(() -> startWithSeedName("node1", 11));
        GossipingNode second = startWithSeedName("node2", 12);
        var _ = first.get();
        publish(11, 12);
        var _ =
                second.await(
                        "the new addresses",
                        state ->
                                state.node(address(11)) != null && state.node(address(12)) != null);
    }

    @Test
    void seedsStartOneAfterAnotherBeginningWithTheFirst() throws Exception {
        Future<GossipingNode> notFirst = starters.submit(() -> start("early", 11, 12, 11));
        Future<GossipingNode> byName =
                starters.submit(() ->
                        start(
                                "named",
                                21,
                                "rack1",
                                new SeedNames(
                                        List.of(
                                                InetSocketAddress.createUnresolved("db1", port),
                                                InetSocketAddress.createUnresolved("db2", port)),
                                        host ->
                                                host.equals("db1")
                                                        ? List.of(address(21).address())
                                                        : List.of())));
        try (ServerSocket _ = new ServerSocket(port, 8, address(32).address())) {
            Future<GossipingNode> besideHungSeed =
                    starters.submit(() -> start("unsure", 31, 31, 32));

            start("a", 2, 2, 1, 3);
            start("b", 1, 2, 1, 3);

            assertThat(start("c", 3, 2, 1, 3).state().nodes()).hasSize(3);
            assertThat(byName.get().state().nodes()).hasSize(1);
            assertThatThrownBy(notFirst::get).hasMessageContaining("only itself in 'seeds'");
            assertThatThrownBy(besideHungSeed::get)
                    .hasMessageContaining("No seed of the cluster answered");
        }
    }
}
