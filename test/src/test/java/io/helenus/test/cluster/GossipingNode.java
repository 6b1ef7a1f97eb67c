package io.helenus.test.cluster;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.agreement.AgreementSettings;
import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.cluster.gossip.GossipService;
import io.helenus.engine.cluster.identity.SeedNames;
import io.helenus.engine.cluster.messaging.connection.MessagingOptions;
import io.helenus.engine.cluster.metadata.ClusterListener;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.cluster.placement.RequestTimeouts;
import io.helenus.engine.config.Setting;
import io.helenus.engine.config.Settings;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.maintenance.repair.RepairSettings;
import io.helenus.engine.maintenance.topology.MembershipOptions;
import io.helenus.engine.node.Node;
import io.helenus.engine.node.options.BroadcastAddresses;
import io.helenus.engine.node.options.ClusterOptions;
import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.query.ClientState;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.RequestHandler;
import io.helenus.engine.replication.hints.HintsOptions;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.detector.DetectorSettings;
import io.helenus.gossip.exchange.GossipEffect.DownReason;
import io.helenus.gossip.exchange.GossipSettings;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.test.node.FreePorts;
import io.helenus.test.node.TestNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node that is one of several, and what it hears of the others. Gossips twenty times a second, and
/// waits for three seconds at most until others agree.
final class GossipingNode implements AutoCloseable {
    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int WAIT_SECONDS = 120;

    /// Short, because a topology change waits that long for earlier writes.
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration GOSSIP_INTERVAL = Duration.ofMillis(50);

    final BlockingQueue<String> news = new LinkedBlockingQueue<>();
    private final Node node;

    private GossipingNode(Node node) {
        this.node = node;
        gossip().addListener(
                        new GossipListener() {
                            @Override
                            public void up(Endpoint endpoint) {
                                news.add("up " + endpoint);
                            }

                            @Override
                            public void down(Endpoint endpoint, DownReason reason, double phi) {
                                news.add("down " + endpoint + " " + reason);
                            }

                            @Override
                            public void restarted(Endpoint endpoint, long generation) {
                                news.add("restarted " + endpoint);
                            }
                        });
        gossip().live().forEach(endpoint -> news.add("up " + endpoint));
    }

    static GossipingNode start(
            String cluster, Path directory, Endpoint address, List<Endpoint> seeds)
            throws IOException {
        return start(cluster, directory, address, seeds, Clock.systemUTC());
    }

    static GossipingNode start(
            String cluster, Path directory, Endpoint address, List<Endpoint> seeds, Clock clock)
            throws IOException {
        return new GossipingNode(
                Node.start(options(cluster, directory, address, seeds, Extras.NONE), clock));
    }

    /// Settings that few tests need.
    ///
    /// @param nativeAddress null for no CQL port
    record Extras(
            String rack,
            SeedNames seedNames,
            @Nullable InetSocketAddress nativeAddress,
            Duration writeTimeout,
            Duration gossipInterval) {
        static final Extras NONE = new Extras("rack1", SeedNames.NONE, null);

        Extras(String rack, SeedNames seedNames, @Nullable InetSocketAddress nativeAddress) {
            this(rack, seedNames, nativeAddress, WRITE_TIMEOUT, GOSSIP_INTERVAL);
        }

        Extras withWriteTimeout(Duration timeout) {
            return new Extras(rack, seedNames, nativeAddress, timeout, gossipInterval);
        }

        Extras withGossipInterval(Duration interval) {
            return new Extras(rack, seedNames, nativeAddress, writeTimeout, interval);
        }
    }

    static GossipingNode start(
            String cluster, Path directory, Endpoint address, List<Endpoint> seeds, Extras extras)
            throws IOException {
        return new GossipingNode(
                Node.start(options(cluster, directory, address, seeds, extras), Clock.systemUTC()));
    }

    /// How a node joins, and where it is administered meanwhile.
    record Joining(
            MembershipOptions membership, RepairSettings repair, int tokens, int adminPort) {}

    static GossipingNode start(
            String cluster, Path directory, Endpoint address, List<Endpoint> seeds, Joining joining)
            throws IOException {
        return new GossipingNode(
                Node.start(
                        options(cluster, directory, address, seeds, Extras.NONE, joining),
                        Clock.systemUTC()));
    }

    private static NodeOptions options(
            String cluster, Path directory, Endpoint address, List<Endpoint> seeds, Extras extras) {
        int tokens = TestNode.options(directory, 0).settings().get(Setting.NUM_TOKENS);
        Joining usual = new Joining(MembershipOptions.DEFAULT, RepairSettings.DEFAULT, tokens, 0);
        return options(cluster, directory, address, seeds, extras, usual);
    }

    private static NodeOptions options(
            String cluster,
            Path directory,
            Endpoint address,
            List<Endpoint> seeds,
            Extras extras,
            Joining joining) {
        NodeOptions usual = TestNode.options(directory, 0);
        Settings settings =
                TestNode.memberSettings(directory, address, joining.tokens())
                        .set("cluster_name", cluster)
                        .set("rack", extras.rack())
                        .set("start_admin", "true")
                        .set("admin_address", address.address().getHostAddress())
                        .set("admin_port", Integer.toString(joining.adminPort()))
                        .set("auto_snapshot", "false")
                        .build();
        return new NodeOptions(
                settings,
                usual.commitLog(),
                extras.nativeAddress(),
                usual.transport(),
                8 << 20,
                new ClusterOptions(
                        seeds,
                        extras.seedNames(),
                        Stream.concat(
                                        seeds.stream().map(Endpoint::socketAddress),
                                        extras.seedNames().names().stream())
                                .findFirst()
                                .orElse(null),
                        gossip(extras.gossipInterval(), 3_000 * MILLI),
                        MessagingOptions.of(32 << 20),
                        new AgreementSettings(
                                3_000 * MILLI,
                                100 * MILLI,
                                5 * MILLI,
                                100 * MILLI,
                                500 * MILLI,
                                500 * MILLI,
                                1_000,
                                256,
                                1 << 20,
                                500,
                                1_024),
                        BroadcastAddresses.NONE,
                        0,
                        "SimpleSnitch",
                        HintsOptions.defaults(Path.of("hints")),
                        timeouts(extras.writeTimeout()),
                        joining.membership(),
                        joining.repair()),
                usual.death());
    }

    private static RequestTimeouts timeouts(Duration write) {
        return new RequestTimeouts(
                Duration.ofSeconds(5),
                Duration.ofSeconds(10),
                write,
                write,
                Duration.ofMillis(200),
                Duration.ofMinutes(1));
    }

    /// Twenty times a second.
    ///
    /// @param discoveryNanos for which seeds are asked at the start
    static GossipSettings gossip(long discoveryNanos) {
        return gossip(GOSSIP_INTERVAL, discoveryNanos);
    }

    private static GossipSettings gossip(Duration interval, long discoveryNanos) {
        GossipSettings standard = GossipSettings.DEFAULT;
        return new GossipSettings(
                interval.toNanos(),
                standard.digestsMax(),
                standard.deltaBytesMax(),
                standard.nodesMax(),
                200 * MILLI,
                standard.quarantineNanos(),
                Math.max(discoveryNanos, interval.toNanos()),
                standard.generationAheadSecondsMax(),
                standard.clockSkewMicrosMax(),
                // Convicts after about 2 s. The local pause must be shorter than that, or a stall
                // of this JVM
                // makes its nodes convict each other.
                new DetectorSettings(16, 1000, 100 * MILLI, 100 * MILLI, 500 * MILLI));
    }

    /// An address that nobody listens at.
    static Endpoint free(String ip) throws IOException {
        return Endpoint.of(ip, FreePorts.at(ip).getPort());
    }

    ClusterMetadata cluster() {
        return node.cluster();
    }

    ClusterState state() {
        return cluster().state();
    }

    /// Waits until the node has applied a state like this.
    ClusterState await(String what, Predicate<ClusterState> wanted) throws InterruptedException {
        BlockingQueue<ClusterState> states = new LinkedBlockingQueue<>();
        ClusterListener listener = (_, after) -> states.add(after);
        cluster().addListener(listener);
        try {
            ClusterState present = state();
            while (present != null && !wanted.test(present)) {
                present = states.poll(WAIT_SECONDS, TimeUnit.SECONDS);
            }
            if (present == null) {
                throw new AssertionError("not within %d s: %s".formatted(WAIT_SECONDS, what));
            }
            return present;
        } finally {
            cluster().removeListener(listener);
        }
    }

    /// One statement; what a client would be told as an error is thrown. Any thread.
    void execute(String cql) {
        var _ = execute(cql, ConsistencyLevel.ONE);
    }

    /// How many rows a table has, as this node finds out.
    long count(String table, ConsistencyLevel consistency) {
        byte[] body = execute("SELECT count(*) FROM " + table, consistency);
        return ByteBuffer.wrap(body)
                .getLong(body.length - Long.BYTES); // the only value of the only row
    }

    /// The last rows of an answer whose only column is an int.
    List<Integer> lastInts(String cql, ConsistencyLevel consistency, int count) {
        byte[] body = execute(cql, consistency);
        ByteBuffer rows = ByteBuffer.wrap(body).position(body.length - count * 2 * Integer.BYTES);
        List<Integer> values = new ArrayList<>();
        while (rows.hasRemaining()) {
            rows.getInt(); // its length
            values.add(rows.getInt());
        }
        return values;
    }

    byte[] execute(String cql, ConsistencyLevel consistency) {
        CompletableFuture<byte[]> later = new CompletableFuture<>();
        Request request = new Request().reset(5, new ClientState("test"));
        request.consistency = consistency;
        ByteWriter now = new ByteWriter();
        RequestHandler.Outcome outcome =
                node.requests()
                        .query(
                                cql,
                                request,
                                now,
                                true,
                                new RequestHandler.Completion() {
                                    @Override
                                    public void done(byte[] body, List<String> warnings) {
                                        boolean _ = later.complete(body);
                                    }

                                    @Override
                                    public void failed(CqlException error) {
                                        boolean _ = later.completeExceptionally(error);
                                    }
                                });
        if (outcome != RequestHandler.Outcome.LATER) {
            return now.toArray();
        }
        try {
            return later.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof CqlException cause ? cause : e;
        }
    }

    /// Where others reach it.
    Endpoint address() {
        return Objects.requireNonNull(state().node(cluster().hostId())).endpoint();
    }

    boolean servesClients() {
        return node.nativeAddress() != null;
    }

    /// Where it is administered.
    InetSocketAddress administration() {
        return Objects.requireNonNull(node.adminAddress());
    }

    GossipService gossip() {
        return node.gossip().toCompletableFuture().join();
    }

    /// Passes over what comes before.
    void awaitNews(String expected) throws InterruptedException {
        for (String next = poll(expected); !next.equals(expected); next = poll(expected)) {
            // something else happened, too
        }
    }

    /// However often it was up and down before.
    void awaitLive(Endpoint other) throws InterruptedException {
        while (!gossip().live().contains(other)) {
            var _ = poll("up " + other);
        }
    }

    /// Before this node ends: it says so only to those that it takes for up, and only who takes it for up has news then.
    void awaitBothLive(GossipingNode other) throws InterruptedException {
        awaitLive(other.address());
        other.awaitLive(address());
    }

    private String poll(String expected) throws InterruptedException {
        String next = news.poll(WAIT_SECONDS, TimeUnit.SECONDS);
        if (next == null) {
            throw new AssertionError("not within %d s: %s".formatted(WAIT_SECONDS, expected));
        }
        return next;
    }

    @Override
    public void close() {
        node.close();
    }
}
