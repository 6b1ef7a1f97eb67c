package io.helenus.gossip.exchange;

import io.helenus.gossip.Endpoint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Nodes that were removed or have moved, by their last address: peers keep gossiping their state for a
/// while. An entry bars one host id only, so a new node can use the address at once.
final class RemovedNodes {
    private static final int REMEMBERED_MAX = 4096;

    /// @param hostId null if it is not known; then the entry bars every node at the address
    /// @param lastVersion of a node that has moved: later state means that it is back
    private record Removed(
            @Nullable String hostId, long generation, long sinceNanos, OptionalLong lastVersion) {}

    private final long quarantineNanos;
    private final GossipRules rules;
    private final TreeMap<Endpoint, Removed> byEndpoint = new TreeMap<>();

    RemovedNodes(long quarantineNanos, GossipRules rules) {
        this.quarantineNanos = quarantineNanos;
        this.rules = rules;
    }

    void add(Endpoint endpoint, @Nullable String hostId, long generation, long nowNanos) {
        Removed before = byEndpoint.get(endpoint);
        boolean isSame = before != null && (hostId == null || hostId.equals(before.hostId));
        String host = before != null && isSame ? before.hostId : hostId;
        long latest =
                before != null && isSame ? Math.max(before.generation, generation) : generation;
        put(endpoint, new Removed(host, latest, nowNanos, OptionalLong.empty()), nowNanos);
    }

    void addMoved(PeerState peer, long nowNanos) {
        String hostId = peer.value(StateKey.HOST_ID);
        put(
                peer.endpoint,
                new Removed(hostId, peer.generation, nowNanos, OptionalLong.of(peer.version())),
                nowNanos);
    }

    private void put(Endpoint endpoint, Removed removed, long nowNanos) {
        byEndpoint.put(endpoint, removed);
        if (byEndpoint.size() > REMEMBERED_MAX) {
            List<Endpoint> oldestFirst = new ArrayList<>(byEndpoint.keySet());
            oldestFirst.sort(
                    Comparator.comparingLong((Endpoint each) -> age(each, nowNanos)).reversed());
            byEndpoint.remove(oldestFirst.getFirst());
        }
    }

    private long age(Endpoint endpoint, long nowNanos) {
        Removed removed = byEndpoint.get(endpoint);
        return removed == null ? 0 : nowNanos - removed.sinceNanos;
    }

    /// Whether the state behind a digest is certain to be barred. A digest carries no host id.
    boolean bars(NodeDigest digest, long nowNanos) {
        Removed removed = byEndpoint.get(digest.endpoint());
        return removed != null
                && removed.hostId == null
                && bars(removed, digest.generation(), digest.version(), nowNanos);
    }

    /// Whether a delta that starts a new generation is to be ignored.
    boolean bars(NodeDelta delta, long nowNanos) {
        Removed removed = byEndpoint.get(delta.endpoint());
        if (removed == null) {
            return false;
        }
        for (StateEntry entry : delta.entries()) {
            if (entry.key() == StateKey.HOST_ID.number()
                    && removed.hostId != null
                    && !entry.value().equals(removed.hostId)) {
                return false;
            }
        }
        return bars(removed, delta.generation(), delta.version(), nowNanos);
    }

    private boolean bars(Removed removed, long generation, long version, long nowNanos) {
        if (removed.lastVersion.isPresent()) {
            return !rules.newer(
                    generation, version, removed.generation, removed.lastVersion.getAsLong());
        }
        boolean inQuarantine = nowNanos - removed.sinceNanos < quarantineNanos;
        return rules.staysRemoved(generation, removed.generation, inQuarantine);
    }
}
