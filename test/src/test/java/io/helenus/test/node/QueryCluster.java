package io.helenus.test.node;

import io.helenus.engine.Helenus;
import io.helenus.testing.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// A cluster in this JVM for random statements, and a single node whose results it has to match. Three nodes are in
/// [TestNode#DATACENTER]; a fourth is in a data centre without replicas, so it can only coordinate. One test thread.
public final class QueryCluster implements AutoCloseable {
    static final int NODE_WITHOUT_DATA = 3;

    /// So that a busy machine causes no timeouts.
    private static final List<String> TIMEOUTS =
            List.of(
                    "read_request_timeout",
                    "range_request_timeout",
                    "write_request_timeout",
                    "counter_write_request_timeout",
                    "cas_contention_timeout");

    private final Path directory;
    private final TestCluster<Helenus> nodes;
    private final Helenus reference;

    private QueryCluster(Path directory) throws IOException {
        this.directory = directory;
        nodes = new TestCluster<>(directory, QueryCluster::startMember);
        reference = builder(nodes.member(NODE_WITHOUT_DATA + 1)).start();
    }

    private static QueryCluster start() throws IOException {
        QueryCluster cluster = new QueryCluster(Files.createTempDirectory("helenus-query-cluster"));
        try {
            cluster.nodes.startNodes(NODE_WITHOUT_DATA + 1);
            cluster.nodes.awaitGossip(node -> node.adminAddress().orElseThrow());
            return cluster;
        } catch (IOException | RuntimeException | AssertionError e) {
            cluster.close();
            throw e;
        }
    }

    private static Helenus startMember(TestCluster.Member member) throws IOException {
        Helenus.Builder node =
                builder(member)
                        .set("endpoint_snitch", "GossipingPropertyFileSnitch")
                        .set("data_center", dataCenter(member.number()))
                        .set("num_tokens", "4");
        member.settings().forEach(node::set);
        TIMEOUTS.forEach(timeout -> node.set(timeout, "30s"));
        return node.start();
    }

    private static Helenus.Builder builder(TestCluster.Member member) {
        return Helenus.embedded()
                .dataDirectory(member.directory())
                .nativeAddress(new InetSocketAddress(member.host(), 0))
                .set("listen_address", member.host())
                .set("memory_total", "256MiB")
                .set("auto_snapshot", "false")
                .set("user_defined_functions_enabled", "true")
                .set("dynamic_data_masking_enabled", "true")
                .set("start_admin", "true")
                .set("admin_address", "127.0.0.1")
                .set("admin_port", "0");
    }

    public static String dataCenter(int node) {
        return node == NODE_WITHOUT_DATA ? "remote" : TestNode.DATACENTER;
    }

    public List<Helenus> nodes() {
        return nodes.nodes();
    }

    /// Where clients of the layout connect.
    public InetSocketAddress coordinator(Layout layout) {
        return nodes.node(layout.coordinator()).nativeAddress().orElseThrow();
    }

    /// The single node, which is no member of the cluster.
    public Helenus reference() {
        return reference;
    }

    @Override
    public void close() throws IOException {
        nodes.close();
        reference.close();
        List<Path> files;
        try (Stream<Path> walk = Files.walk(directory)) {
            files = walk.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path file : files) {
            Files.delete(file);
        }
    }

    /// Passes one cluster to all tests that have it as a parameter, and closes it after the last of them.
    public static final class Extension implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType().equals(QueryCluster.class);
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot()
                    .getStore(ExtensionContext.Namespace.GLOBAL)
                    .getOrComputeIfAbsent(QueryCluster.class, _ -> started(), QueryCluster.class);
        }

        private static QueryCluster started() {
            try {
                return start();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
