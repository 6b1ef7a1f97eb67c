package io.helenus.engine.node.monitoring;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.cluster.gossip.LocalState;
import io.helenus.engine.node.service.NodeContext;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.exchange.StateKey;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/// Gossips a fact that is fixed for the life of a node's process, and knows the nodes for which it holds. Any thread.
public final class GossipedFlag implements GossipListener, LocalState {
    private final NodeContext node;
    private final StateKey key;
    private final String value;
    private final boolean isSetHere;
    private final Set<Endpoint> peers = ConcurrentHashMap.newKeySet(); // never iterated

    GossipedFlag(NodeContext node, StateKey key, String value, boolean isSetHere) {
        this.node = node;
        this.key = key;
        this.value = value;
        this.isSetHere = isSetHere;
    }

    @Override
    public void tell(BiConsumer<StateKey, String> out) {
        if (isSetHere) {
            out.accept(key, value);
        }
    }

    @Override
    public void changed(Endpoint endpoint, int changedKey, String newValue) {
        if (changedKey == key.number() && newValue.equals(value)) {
            peers.add(endpoint);
        }
    }

    @Override
    public void discovered(Endpoint endpoint, long generation) {
        peers.remove(endpoint);
    }

    @Override
    public void restarted(Endpoint endpoint, long generation) {
        peers.remove(endpoint);
    }

    /// The addresses of the members that have the flag, sorted.
    List<String> members(ClusterState state) {
        return state.nodes().values().stream()
                .filter(each ->
                        each.hostId().equals(node.cluster().hostId())
                                ? isSetHere
                                : peers.contains(each.endpoint()))
                .map(each -> each.endpoint().address().getHostAddress())
                .sorted()
                .toList();
    }
}
