package io.helenus.test.node;

import io.helenus.commitlog.CommitLogOptions;
import io.helenus.commitlog.SyncMode;
import io.helenus.engine.cluster.agreement.AgreementSettings;
import io.helenus.engine.cluster.identity.SeedNames;
import io.helenus.engine.cluster.messaging.connection.MessagingOptions;
import io.helenus.engine.cluster.placement.RequestTimeouts;
import io.helenus.engine.config.Machine;
import io.helenus.engine.config.Settings;
import io.helenus.engine.maintenance.repair.RepairSettings;
import io.helenus.engine.maintenance.topology.MembershipOptions;
import io.helenus.engine.node.Node;
import io.helenus.engine.node.options.BroadcastAddresses;
import io.helenus.engine.node.options.ClusterOptions;
import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.replication.hints.HintsOptions;
import io.helenus.engine.server.transport.TransportOptions;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.exchange.GossipSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/// A node in this JVM. Belongs to one test thread; its port is the same after a restart.
public final class TestNode implements AutoCloseable {
    public static final String DATACENTER = "datacenter1";
    private static final int SEGMENT_BYTES = 8 << 20;
    private static final long MEMTABLE_BYTES = 128L << 20;

    private final Path directory;
    private Node node;

    private TestNode(Path directory, Node node) {
        this.directory = directory;
        this.node = node;
    }

    public static TestNode start(Path directory) throws IOException {
        return new TestNode(directory, Node.start(options(directory, 0), Clock.systemUTC()));
    }

    /// One that applies writes as late as that, when it has forced them.
    public static TestNode startWithGroups(Path directory, Duration window) throws IOException {
        CommitLogOptions log = log(directory).withSyncMode(SyncMode.GROUP).withGroupWindow(window);
        return new TestNode(directory, Node.start(options(directory, 0, log), Clock.systemUTC()));
    }

    /// @param port for clients; 0 takes a free one
    public static NodeOptions options(Path directory, int port) {
        return options(directory, port, log(directory));
    }

    private static CommitLogOptions log(Path directory) {
        return CommitLogOptions.defaults(directory.resolve("commitlog"))
                .withSegmentBytes(SEGMENT_BYTES);
    }

    private static NodeOptions options(Path directory, int port, CommitLogOptions log) {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        return new NodeOptions(
                // Queued LWTs take longer than the default of a second on a busy machine.
                settings(directory).set("cas_contention_timeout", "30s").build(),
                log,
                new InetSocketAddress(loopback, port),
                TransportOptions.defaults(),
                MEMTABLE_BYTES,
                cluster(List.of(), GossipSettings.DEFAULT, 64 << 20, "SimpleSnitch"),
                () -> {});
    }

    /// For a node without admin, metrics and storage ports.
    public static Settings.Builder settings(Path directory) {
        return Settings.builder(new Machine(4L << 30, 2, directory))
                .set("cluster_name", "helenus")
                .set("data_file_directories", directory.toString())
                .set("start_admin", "false")
                .set("start_metrics", "false")
                .set("disk_failure_policy", "best_effort")
                .set("commit_failure_policy", "ignore")
                .set("min_free_space_per_drive", "0")
                .set("slow_query_log_timeout", "0")
                .set("storage_port", "0")
                .set("block_cache_size", "64MiB")
                .set("concurrent_reads", "4");
    }

    /// For one of several small nodes in this JVM.
    public static Settings.Builder memberSettings(Path directory, Endpoint address, int tokens) {
        return settings(directory)
                .set("listen_address", address.address().getHostAddress())
                .set("storage_port", Integer.toString(address.port()))
                .set("num_tokens", Integer.toString(tokens))
                .set("block_cache_size", "1MiB")
                .set("concurrent_reads", "2")
                .set("concurrent_reads_queue", "100")
                .set("prepared_statements_max", "100");
    }

    public static ClusterOptions cluster(
            List<Endpoint> seeds, GossipSettings gossip, long messageBytes, String snitch) {
        return new ClusterOptions(
                seeds,
                SeedNames.NONE,
                null,
                gossip,
                MessagingOptions.of(messageBytes),
                AgreementSettings.DEFAULT,
                BroadcastAddresses.NONE,
                0,
                snitch,
                HintsOptions.defaults(Path.of("hints")),
                RequestTimeouts.DEFAULT,
                MembershipOptions.DEFAULT,
                RepairSettings.DEFAULT);
    }

    public InetSocketAddress address() {
        return Objects.requireNonNull(node.nativeAddress(), "it has a port for clients");
    }

    public Node node() {
        return node;
    }

    public StorageEngine storage() {
        return node.storage();
    }

    public TableStore table(String keyspace, String name) {
        return storage().tables().stream()
                .filter(table -> table.name().toString().startsWith(keyspace + "." + name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No table " + keyspace + "." + name));
    }

    /// Writes all memtables to SSTables; returns when they are there.
    public void flush() {
        List<CompletableFuture<Void>> flushes =
                storage().tables().stream().map(TableStore::flush).toList();
        flushes.forEach(CompletableFuture::join);
    }

    /// Stops and starts it again, with the same files and port.
    public void restart() throws IOException {
        int port = address().getPort();
        node.close();
        node = Node.start(options(directory, port), Clock.systemUTC());
    }

    @Override
    public void close() {
        node.close();
    }
}
