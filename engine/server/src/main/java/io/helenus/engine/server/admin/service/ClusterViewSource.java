package io.helenus.engine.server.admin.service;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.PlaceholderAddress;
import io.helenus.engine.cluster.disk.Disks;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.system.NodeInfo;
import io.helenus.engine.server.admin.ClusterView;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.exchange.StateKey;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Builds the view of the cluster that clients and operators get, by joining the committed cluster state with gossip
/// and this node's own state. Caches nothing. Any thread.
public final class ClusterViewSource {
    private final Supplier<ClusterState> state;
    private final PeerGossipStates facts;
    private final ToLongFunction<Endpoint> epochOf;
    private final Supplier<NodeInfo> local;
    private final BooleanSupplier servesClients;
    private final LongSupplier loadBytes;
    private final Disks disks;
    private final String snitch;
    private final String partitioner;

    /// @param state the current one
    /// @param epochOf up to which another node has applied the log, as far as is known
    /// @param local what the node says of itself
    /// @param loadBytes of its files
    /// @param snitch class name
    /// @param partitioner class name
    public ClusterViewSource(
            Supplier<ClusterState> state,
            PeerGossipStates facts,
            ToLongFunction<Endpoint> epochOf,
            Supplier<NodeInfo> local,
            BooleanSupplier servesClients,
            LongSupplier loadBytes,
            Disks disks,
            String snitch,
            String partitioner) {
        this.state = state;
        this.facts = facts;
        this.epochOf = epochOf;
        this.local = local;
        this.servesClients = servesClients;
        this.loadBytes = loadBytes;
        this.disks = disks;
        this.snitch = snitch;
        this.partitioner = partitioner;
    }

    /// Rows of `system.peers`: all other nodes that own something and have an address.
    public List<NodeInfo> peers() {
        NodeInfo self = local.get();
        ClusterState now = state.get();
        List<NodeInfo> peers = new ArrayList<>();
        for (ClusterNode node : now.nodes().values()) {
            if (now.isKnownToClients(node)
                    && !node.hostId().equals(self.hostId())
                    && !isWithdrawing(now, node)
                    && !PlaceholderAddress.matches(node.endpoint())) {
                peers.add(peer(now, node, self));
            }
        }
        return peers;
    }

    /// Drivers close their connections gracefully only to a node that is no longer listed.
    private boolean isWithdrawing(ClusterState now, ClusterNode node) {
        PeerGossipStates.Facts said = facts.of(node.endpoint());
        return now.automation().stopPermits().contains(node.hostId()) && said.up() && !said.ready();
    }

    private NodeInfo peer(ClusterState now, ClusterNode node, NodeInfo self) {
        PeerGossipStates.Facts said = facts.of(node.endpoint());
        InetAddress address = node.endpoint().address();
        int port = node.endpoint().port();
        return new NodeInfo(
                node.hostId(),
                node.location().dataCenter(),
                node.location().rack(),
                address,
                port,
                address,
                port,
                node.nativeEndpoint().address(),
                node.nativeEndpoint().port(),
                node.tokens().stream().map(String::valueOf).toList(),
                release(said, self),
                schemaVersion(now, node, said));
    }

    /// Gossip may be seconds late, and clients that wait for schema agreement would wait as long. So a node that
    /// has reached this node's epoch counts as having its schema, but only until gossip has that epoch too:
    /// after a fork, equal epochs have different schemas.
    private @Nullable UUID schemaVersion(
            ClusterState now, ClusterNode node, PeerGossipStates.Facts said) {
        boolean gossipIsCurrent =
                Long.toString(now.epoch()).equals(said.get(StateKey.METADATA_EPOCH));
        return !gossipIsCurrent && epochOf.applyAsLong(node.endpoint()) == now.epoch()
                ? now.schema().version()
                : said.schemaVersion();
    }

    /// Drivers need one; of a node that has said nothing yet it is taken to be this one's.
    private static String release(PeerGossipStates.Facts said, NodeInfo self) {
        String release = said.get(StateKey.RELEASE_VERSION);
        return release == null ? self.releaseVersion() : release;
    }

    /// For operators.
    public ClusterView view() {
        ClusterState now = state.get();
        NodeInfo self = local.get();
        List<ClusterView.Seen> nodes = new ArrayList<>();
        for (ClusterNode node : now.nodes().values()) {
            nodes.add(
                    node.hostId().equals(self.hostId())
                            ? self(node, self)
                            : other(now, node, self));
        }
        nodes.sort(Comparator.comparing(seen -> seen.node().endpoint()));
        return new ClusterView(now, nodes, "org.apache.cassandra.locator." + snitch, partitioner);
    }

    private ClusterView.Seen self(ClusterNode node, NodeInfo self) {
        return new ClusterView.Seen(
                node,
                true,
                servesClients.getAsBoolean(),
                loadBytes.getAsLong(),
                self.schemaVersion(),
                self.releaseVersion(),
                disks.local());
    }

    private ClusterView.Seen other(ClusterState now, ClusterNode node, NodeInfo self) {
        PeerGossipStates.Facts said = facts.of(node.endpoint());
        return new ClusterView.Seen(
                node,
                said.up(),
                said.up() && said.ready(),
                said.loadBytes(),
                schemaVersion(now, node, said),
                release(said, self),
                disks.of(node.endpoint()));
    }

    /// What DESCRIBE CLUSTER shows: replicas of each range by the token that ends it. For keyspaces that
    /// are placed on the ring.
    public Map<String, List<String>> replicasByToken(KeyspaceSchema keyspace) {
        Placement placement = state.get().readPlacement(keyspace.replication());
        Map<String, List<String>> byToken = new TreeMap<>();
        for (int i = 0; i < placement.rangeCount(); i++) {
            List<String> replicas = new ArrayList<>();
            for (Member member : placement.naturalOfRange(i)) {
                replicas.add("/" + member.endpoint());
            }
            byToken.put(Long.toString(placement.range(i).right()), replicas);
        }
        return byToken;
    }
}
