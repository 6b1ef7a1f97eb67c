package io.helenus.engine.node.service;

import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.schema.system.EstimateTables;
import io.helenus.engine.schema.system.NodeInfo;
import io.helenus.engine.schema.system.NodeTables;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.server.admin.service.ClusterViewSource;
import io.helenus.engine.server.admin.service.PeerGossipStates;
import io.helenus.engine.server.schema.SchemaService;
import io.helenus.engine.server.tables.TableEstimates;
import io.helenus.engine.storage.SSTable;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Describes this node and its view of the cluster, for the system tables, gossip and `nodetool`. Any thread.
public final class LocalNode {
    public static final String PARTITIONER = "org.apache.cassandra.dht.Murmur3Partitioner";
    private static final String RELEASE_VERSION = "5.0.6";
    private static final String CQL_VERSION = "3.4.7";
    private static final int PROTOCOL_VERSION = 5;

    private final NodeOptions options;
    private final NodeContext node;
    private final Supplier<@Nullable InetSocketAddress> nativeAddress;
    private final PeerGossipStates peerFacts = new PeerGossipStates();
    private final ClusterViewSource cluster;

    /// @param nativeAddress returns null unless the native protocol server listens
    public LocalNode(
            NodeOptions options,
            NodeContext node,
            Supplier<@Nullable InetSocketAddress> nativeAddress) {
        this.options = options;
        this.node = node;
        this.nativeAddress = nativeAddress;
        cluster =
                new ClusterViewSource(
                        node.cluster()::state,
                        peerFacts,
                        node.messenger()::epochOf,
                        this::info,
                        this::isServingClients,
                        this::fileBytes,
                        node.disks(),
                        options.cluster().snitch(),
                        PARTITIONER);
    }

    public ClusterViewSource cluster() {
        return cluster;
    }

    /// What the other nodes gossip about themselves.
    public PeerGossipStates peerFacts() {
        return peerFacts;
    }

    public boolean isServingClients() {
        return nativeAddress.get() != null;
    }

    public NodeInfo info() {
        SchemaService schemas = node.schemas();
        InetSocketAddress forNodes = options.addressForNodes();
        InetSocketAddress configured = options.nativeAddress();
        InetSocketAddress listening = nativeAddress.get();
        return new NodeInfo(
                schemas.hostId(),
                options.settings().dataCenter(),
                options.settings().rack(),
                forNodes.getAddress(),
                forNodes.getPort(),
                options.settings().listenAddress(),
                options.settings().storagePort(),
                configured == null
                        ? forNodes.getAddress()
                        : options.addressForClients(configured).getAddress(),
                listening == null ? 0 : listening.getPort(),
                schemas.tokens().stream().map(String::valueOf).toList(),
                RELEASE_VERSION,
                schemas.current().version());
    }

    /// `system.local`, the peer tables and the size estimates.
    public List<VirtualTable> virtualTables() {
        NodeTables.ClusterInfo constants =
                new NodeTables.ClusterInfo(
                        options.settings().clusterName(),
                        PARTITIONER,
                        CQL_VERSION,
                        PROTOCOL_VERSION,
                        (int) (node.wallMicros().getAsLong() / 1_000_000L));
        TableEstimates estimates =
                new TableEstimates(
                        node.storage(),
                        node.cluster()::current,
                        node.schemas().hostId(),
                        options.settings().dataCenter());
        List<VirtualTable> tables =
                new ArrayList<>(NodeTables.tables(constants, this::info, cluster::peers));
        tables.addAll(EstimateTables.tables(node.schemas()::current, estimates::current));
        return tables;
    }

    /// The bytes of all SSTables on this node's disks.
    public long fileBytes() {
        return node.storage().tables().stream()
                .flatMap(table -> table.sstables().stream())
                .mapToLong(SSTable::localBytes)
                .sum();
    }
}
