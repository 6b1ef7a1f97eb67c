package io.helenus.engine.server.automation;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.PlaceholderAddress;
import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.server.transport.EventSink;
import io.helenus.engine.server.transport.ServerEvent.Status;
import io.helenus.engine.server.transport.ServerEvent.StatusChange;
import io.helenus.engine.server.transport.ServerEvent.Topology;
import io.helenus.engine.server.transport.ServerEvent.TopologyChange;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.exchange.GossipEffect.DownReason;
import io.helenus.gossip.exchange.StateKey;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Publishes topology and status events to clients. Membership comes from the metadata log and liveness from gossip, on
/// different threads and in any order; clients receive the events in this order:
///
/// - `NEW_NODE` when a node has token ranges and serves clients, not earlier: a client may connect at once.
/// - `UP` after that, and whenever it serves clients again.
/// - `DOWN` when it cannot be reached or has closed its port for clients.
/// - `MOVED_NODE` when it has other tokens, `REMOVED_NODE` when it has handed over its last ranges. A client that asks for its
///   peers then does not find it any more.
/// - `REMOVED_NODE` for the old address and `NEW_NODE` for the new one when its address for clients changes.
/// - `REMOVED_NODE` before `DOWN` when a node with a stop permit closes its port, and `NEW_NODE` when it is back. Most
///   drivers ignore `DOWN` while they have connections.
///
/// None comes twice in a row. Nodes that are there already when this one starts are not new. Any thread;
/// publishing never waits.
public final class DriverEvents implements GossipListener {
    private final UUID self;
    private final EventSink sink;
    private final Map<UUID, Watched> nodes = new TreeMap<>(); // guarded by this
    private final Map<Endpoint, Health> health = new HashMap<>(); // guarded by this, asked only
    private Set<UUID> stopPermits = Set.of(); // guarded by this
    private boolean stateKnown; // guarded by this

    /// What clients know of a node.
    private static final class Watched {
        ClusterNode node;
        boolean announced;
        boolean isWithdrawn;
        @Nullable Status told;

        Watched(ClusterNode node, boolean announced) {
            this.node = node;
            this.announced = announced;
        }
    }

    /// What gossip knows of a node, also before the log does.
    private static final class Health {
        boolean up;
        boolean ready;
    }

    public DriverEvents(UUID self, EventSink sink) {
        this.self = self;
        this.sink = sink;
    }

    /// The cluster's state is another one. Whoever asks must see it already.
    public synchronized void changed(ClusterState state) {
        boolean first = !stateKnown;
        stateKnown = true;
        stopPermits = state.automation().stopPermits();
        for (ClusterNode node : state.nodes().values()) {
            if (!node.hostId().equals(self) && state.isKnownToClients(node)) {
                member(node, first);
            }
        }
        for (Watched watched : List.copyOf(nodes.values())) {
            ClusterNode node = state.node(watched.node.hostId());
            if (node == null || !state.isKnownToClients(node)) {
                removed(watched);
            }
        }
    }

    private void member(ClusterNode node, boolean first) {
        Watched watched = nodes.get(node.hostId());
        if (watched != null && hasNewAddress(watched.node, node)) {
            removed(watched);
            watched = null;
        }
        if (watched == null) {
            watched = new Watched(node, first && !PlaceholderAddress.matches(node.endpoint()));
            nodes.put(node.hostId(), watched);
        } else {
            boolean moved = !watched.node.tokens().equals(node.tokens());
            watched.node = node;
            if (moved && watched.announced) {
                publish(watched, Topology.MOVED_NODE);
            }
        }
        look(watched);
    }

    private static boolean hasNewAddress(ClusterNode before, ClusterNode after) {
        return !before.nativeEndpoint().address().equals(after.nativeEndpoint().address());
    }

    private void removed(Watched watched) {
        nodes.remove(watched.node.hostId());
        if (watched.announced) {
            publish(watched, Topology.REMOVED_NODE);
        }
    }

    @Override
    public synchronized void up(Endpoint endpoint) {
        healthOf(endpoint).up = true;
        look(endpoint);
    }

    @Override
    public synchronized void down(Endpoint endpoint, DownReason reason, double phi) {
        healthOf(endpoint).up = false;
        look(endpoint);
    }

    @Override
    public synchronized void restarted(Endpoint endpoint, long generation) {
        Health now = healthOf(endpoint);
        now.up = false;
        now.ready = false; // until it says so anew
        look(endpoint);
    }

    @Override
    public synchronized void changed(Endpoint endpoint, int key, String value) {
        if (key == StateKey.NATIVE_READY.number()) {
            healthOf(endpoint).ready = Boolean.parseBoolean(value);
            look(endpoint);
        }
    }

    private Health healthOf(Endpoint endpoint) {
        return health.computeIfAbsent(endpoint, _ -> new Health());
    }

    private void look(Endpoint endpoint) {
        for (Watched watched : nodes.values()) {
            if (watched.node.endpoint().equals(endpoint)) {
                look(watched);
                return;
            }
        }
    }

    private void look(Watched watched) {
        Health now = health.get(watched.node.endpoint());
        if (now == null) {
            return; // gossip has not heard of it yet
        }
        boolean serves = now.up && now.ready;
        if (now.up
                && !now.ready
                && watched.told == Status.UP
                && stopPermits.contains(watched.node.hostId())) {
            watched.isWithdrawn = true;
            publish(watched, Topology.REMOVED_NODE);
        }
        if (serves && (!watched.announced || watched.isWithdrawn)) {
            watched.announced = true;
            watched.isWithdrawn = false;
            publish(watched, Topology.NEW_NODE);
        }
        Status status = serves ? Status.UP : Status.DOWN;
        boolean neverUp = watched.told == null && !serves; // it is only about to come
        if (watched.told != status && !neverUp) {
            watched.told = status;
            sink.publish(new StatusChange(status, address(watched)));
        }
    }

    private void publish(Watched watched, Topology change) {
        sink.publish(new TopologyChange(change, address(watched)));
    }

    private static InetSocketAddress address(Watched watched) {
        return watched.node.nativeEndpoint().socketAddress();
    }
}
