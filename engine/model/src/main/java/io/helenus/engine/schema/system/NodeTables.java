package io.helenus.engine.schema.system;

import io.helenus.engine.types.value.Wire;
import io.helenus.engine.util.binary.Binary;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// `system.local`, `system.peers` and `system.peers_v2`: what drivers read first.
public final class NodeTables {
    /// What concerns the whole cluster, or is the same for all of a node's life.
    ///
    /// @param partitioner full class name, by which drivers choose their hash
    public record ClusterInfo(
            String name,
            String partitioner,
            String cqlVersion,
            int nativeProtocolVersion,
            int gossipGeneration) {}

    /// A row of `system.prepared_statements`.
    ///
    /// @param keyspace that was current when it was prepared
    public record PreparedRow(ByteBuffer id, @Nullable String keyspace, String query) {}

    private static final String LOCAL_KEY = "local";
    private static final String BOOTSTRAPPED = "COMPLETED";

    private NodeTables() {}

    /// @param local this node, as it is now
    /// @param peers all other nodes, as they are now
    public static List<VirtualTable> tables(
            ClusterInfo cluster, Supplier<NodeInfo> local, Supplier<List<NodeInfo>> peers) {
        return List.of(
                ComputedTable.of(
                        SystemSchema.systemTable("local"),
                        rows -> local(cluster, local.get(), rows.add())),
                ComputedTable.of(
                        SystemSchema.systemTable("peers"), rows -> peers(peers.get(), rows)),
                ComputedTable.of(SystemSchema.systemTable("peers_v2"), peers, NodeTables::peerV2));
    }

    /// `system.prepared_statements`, with those that the node knows now.
    public static VirtualTable preparedStatements(Supplier<List<PreparedRow>> statements) {
        return ComputedTable.of(
                        SystemSchema.systemTable("prepared_statements"),
                        statements,
                        NodeTables::prepared)
                .blocking();
    }

    /// Sets the columns that all three tables have.
    private static VirtualRow describe(NodeInfo node, VirtualRow out) {
        return out.text("data_center", node.datacenter())
                .set("host_id", Wire.uuid(node.hostId()))
                .text("rack", node.rack())
                .text("release_version", node.releaseVersion())
                .set("schema_version", Wire.uuidOrNull(node.schemaVersion()))
                .set("tokens", node.tokenSet());
    }

    private static void local(ClusterInfo cluster, NodeInfo node, VirtualRow out) {
        describe(node, out)
                .text("key", LOCAL_KEY)
                .text("bootstrapped", BOOTSTRAPPED)
                .set("broadcast_address", Wire.inet(node.broadcastAddress()))
                .set("broadcast_port", Wire.int32(node.broadcastPort()))
                .text("cluster_name", cluster.name())
                .text("cql_version", cluster.cqlVersion())
                .set("gossip_generation", Wire.int32(cluster.gossipGeneration()))
                .set("listen_address", Wire.inet(node.listenAddress()))
                .set("listen_port", Wire.int32(node.listenPort()))
                .text("native_protocol_version", Integer.toString(cluster.nativeProtocolVersion()))
                .text("partitioner", cluster.partitioner())
                .set("rpc_address", Wire.inet(node.rpcAddress()))
                .set("rpc_port", Wire.int32(node.rpcPort()));
    }

    /// The key of `system.peers` has no port, so it shows the node with the lowest port of each address.
    private static void peers(List<NodeInfo> nodes, VirtualRows rows) {
        Set<InetAddress> shown = new HashSet<>();
        for (NodeInfo node :
                nodes.stream().sorted(Comparator.comparingInt(NodeInfo::broadcastPort)).toList()) {
            if (shown.add(node.broadcastAddress())) {
                peer(node, rows.add()).set("rpc_address", Wire.inet(node.rpcAddress()));
            }
        }
    }

    private static VirtualRow peer(NodeInfo node, VirtualRow out) {
        return describe(node, out)
                .set("peer", Wire.inet(node.broadcastAddress()))
                .set("preferred_ip", Wire.inet(node.listenAddress()));
    }

    private static void peerV2(NodeInfo node, VirtualRow out) {
        peer(node, out)
                .set("peer_port", Wire.int32(node.broadcastPort()))
                .set("native_address", Wire.inet(node.rpcAddress()))
                .set("native_port", Wire.int32(node.rpcPort()))
                .set("preferred_port", Wire.int32(node.listenPort()));
    }

    private static void prepared(PreparedRow row, VirtualRow out) {
        byte[] id = Binary.copy(row.id());
        out.set("prepared_id", id)
                .text("logged_keyspace", row.keyspace())
                .text("query_string", row.query());
    }
}
