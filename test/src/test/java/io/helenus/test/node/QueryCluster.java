package io.helenus.test.node;

import io.helenus.engine.Helenus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
    private static final String NETWORK = "127.0.34.";
    private static final int FIRST_HOST = 11;

    /// So that a busy machine causes no timeouts.
    private static final List<String> TIMEOUTS =
            List.of(
                    "read_request_timeout",
                    "range_request_timeout",
                    "write_request_timeout",
                    "counter_write_request_timeout",
                    "cas_contention_timeout");

    private final Path directory;
    private final List<Helenus> nodes = new ArrayList<>();
    private final Helenus reference;

    private QueryCluster(Path directory) throws IOException {
        this.directory = directory;
        reference = builder("reference", NETWORK + (FIRST_HOST - 1)).start();
    }

    private static QueryCluster start() throws IOException {
        QueryCluster cluster = new QueryCluster(Files.createTempDirectory("helenus-query-cluster"));
        try {
            cluster.startNodes();
            return cluster;
        } catch (IOException | RuntimeException | AssertionError e) {
            cluster.close();
            throw e;
        }
    }

    private void startNodes() throws IOException {
        int port = FreePorts.at(NETWORK + FIRST_HOST).getPort();
        for (int i = 0; i <= NODE_WITHOUT_DATA; i++) {
            Helenus.Builder node =
                    builder("node" + i, NETWORK + (FIRST_HOST + i))
                            .set("storage_port", Integer.toString(port))
                            .set("seeds", NETWORK + FIRST_HOST)
                            .set("endpoint_snitch", "GossipingPropertyFileSnitch")
                            .set("data_center", dataCenter(i))
                            .set("num_tokens", "4");
            TIMEOUTS.forEach(timeout -> node.set(timeout, "30s"));
            nodes.add(node.start());
        }
        Administration.awaitAllUp(nodes);
    }

    private Helenus.Builder builder(String name, String host) {
        return Helenus.embedded()
                .dataDirectory(directory.resolve(name))
                .nativeAddress(new InetSocketAddress(host, 0))
                .set("listen_address", host)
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
        return List.copyOf(nodes);
    }

    /// Where clients of the layout connect.
    public InetSocketAddress coordinator(Layout layout) {
        return nodes.get(layout.coordinator()).nativeAddress().orElseThrow();
    }

    /// The single node, which is no member of the cluster.
    public Helenus reference() {
        return reference;
    }

    @Override
    public void close() throws IOException {
        nodes.reversed().forEach(Helenus::close);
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
