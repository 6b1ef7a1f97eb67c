package io.helenus.gossip.exchange;

import io.helenus.gossip.Endpoint;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Merges the deltas that peers send into the known state of the nodes, and rejects outdated or implausible ones. Owned
/// by its [Gossiper].
///
/// @param known all nodes, `own` included
record DeltaMerger(
        GossipSettings settings,
        GossipRules rules,
        UUID hostId,
        PeerState own,
        PeerTable known,
        RemovedNodes removed,
        Liveness liveness,
        GossipCall call) {
    void apply(NodeDelta delta) {
        Endpoint endpoint = delta.endpoint();
        if (endpoint.equals(own.endpoint)) {
            applyToSelf(delta);
            return;
        }
        PeerState peer = known.find(endpoint);
        long generation = peer == null ? 0 : peer.generation;
        long version = peer == null ? 0 : peer.version();
        if (delta.generation() != generation && removed.bars(delta, call.nowNanos)) {
            return;
        }
        if (!rules.newer(delta.generation(), delta.version(), generation, version)) {
            return;
        }
        if (!rules.connects(delta, generation, version)) {
            return;
        }
        if (peer == null) {
            peer = discovered(delta);
        } else if (delta.generation() != generation) {
            peer = restarted(peer, delta);
        }
        if (peer != null) {
            update(peer, delta);
        }
    }

    /// Somebody knows more of this node than it said itself: from an earlier life, or from another
    /// node that has its address.
    private void applyToSelf(NodeDelta delta) {
        for (StateEntry entry : delta.entries()) {
            if (entry.key() == StateKey.HOST_ID.number()
                    && !entry.value().equals(hostId.toString())) {
                String text =
                        "Node %s claims the address of this one, %s, which is node %s"
                                .formatted(entry.value(), own.endpoint, hostId);
                call.warn(own.endpoint, GossipEffect.Warning.DUPLICATE_ADDRESS, text);
            }
        }
        riseAbove(delta.generation(), delta.version());
    }

    void riseAbove(long generation, long version) {
        if (!rules.newer(generation, version, own.generation, own.version())
                || !rules.credible(generation, latestCredible())) {
            return;
        }
        own.generation = generation + 1;
        call.effects.add(new GossipEffect.GenerationRaised(own.generation));
    }

    /// The own generation counts, too: a clock that was set back does not make all others wrong.
    private long latestCredible() {
        return Math.max(TimeUnit.MICROSECONDS.toSeconds(call.wallMicros), own.generation)
                + settings.generationAheadSecondsMax();
    }

    private boolean refusesGeneration(NodeDelta delta) {
        if (rules.credible(delta.generation(), latestCredible())) {
            return false;
        }
        call.warn(
                delta.endpoint(),
                GossipEffect.Warning.GENERATION_TOO_NEW,
                "Generation %s of %s is refused: it is more than %s s after this node's clock"
                        .formatted(
                                delta.generation(),
                                delta.endpoint(),
                                settings.generationAheadSecondsMax()));
        return true;
    }

    private @Nullable PeerState discovered(NodeDelta delta) {
        if (refusesGeneration(delta)) {
            return null;
        }
        if (known.size() >= settings.nodesMax()) {
            call.warn(
                    delta.endpoint(),
                    GossipEffect.Warning.TOO_MANY_NODES,
                    "%s is not accepted: %s nodes are known, the limit is %s"
                            .formatted(delta.endpoint(), known.size(), settings.nodesMax()));
            return null;
        }
        PeerState peer = new PeerState(delta.endpoint(), delta.generation());
        known.add(peer);
        liveness.discovered(peer);
        call.effects.add(new GossipEffect.Discovered(peer.endpoint, peer.generation));
        return peer;
    }

    private @Nullable PeerState restarted(PeerState peer, NodeDelta delta) {
        if (refusesGeneration(delta)) {
            return null;
        }
        liveness.restarted(peer);
        peer.forget(delta.generation());
        call.effects.add(new GossipEffect.Restarted(peer.endpoint, peer.generation));
        return peer;
    }

    private void update(PeerState peer, NodeDelta delta) {
        long before = peer.version();
        if (before == 0 && peer.entries.isEmpty()) {
            peer.entries = delta.entries(); // the same list: memory for one, however many know it
            delta.entries().forEach(entry -> changed(peer, entry));
        } else {
            for (StateEntry entry : delta.entries()) {
                if (entry.version() > before) {
                    peer.put(entry);
                    changed(peer, entry);
                }
            }
        }
        peer.heartbeat = Math.max(peer.heartbeat, delta.heartbeat());
        liveness.heardOf(peer, call.nowNanos);
    }

    private void changed(PeerState peer, StateEntry entry) {
        call.effects.add(new GossipEffect.Changed(peer.endpoint, entry.key(), entry.value()));
    }
}
