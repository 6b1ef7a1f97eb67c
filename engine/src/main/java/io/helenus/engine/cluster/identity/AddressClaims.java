package io.helenus.engine.cluster.identity;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.gossip.Endpoint;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects a second cluster that was founded at the address of a member of an established one, as by a
/// seed that lost its disk. The package describes the rule and the message. Any thread; never blocks.
public final class AddressClaims {
    private static final Logger LOG = LoggerFactory.getLogger(AddressClaims.class);
    private static final int BYTES = 4 * Long.BYTES;

    private final Messenger messenger;
    private final Supplier<@Nullable ClusterState> state;
    private final Consumer<String> stopServing;

    /// @param stopServing takes this node out of service, with the reason
    public AddressClaims(
            Messenger messenger,
            Supplier<@Nullable ClusterState> state,
            Consumer<String> stopServing) {
        this.messenger = messenger;
        this.state = state;
        this.stopServing = stopServing;
        messenger.register(Verb.ADDRESS_CLAIM, this::onClaim);
    }

    /// Informs the node at an address that this cluster has another node registered there.
    public void claim(Endpoint address, UUID registeredHostId) {
        ClusterState known = state.get();
        if (known != null) {
            ByteBuffer payload = ByteBuffer.allocate(BYTES);
            put(payload, known.clusterId());
            put(payload, registeredHostId);
            messenger.send(address, Verb.ADDRESS_CLAIM, payload.flip());
        }
    }

    private static void put(ByteBuffer out, UUID id) {
        out.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    }

    private void onClaim(Endpoint from, Message message) {
        ByteBuffer payload = message.payload().duplicate();
        ClusterState own = state.get();
        if (own == null || payload.remaining() != BYTES) {
            return;
        }
        UUID clusterId = new UUID(payload.getLong(), payload.getLong());
        UUID hostId = new UUID(payload.getLong(), payload.getLong());
        if (clusterId.equals(own.clusterId())) {
            return; // an address change that the sender has not applied yet
        }
        String claim =
                ("Another cluster named '%s' (id %s, reported by %s) has this node's address, %s,"
                                + " registered to its node %s")
                        .formatted(own.name(), clusterId, from, messenger.self(), hostId);
        boolean isEstablished = own.nodes().size() > 1 && own.hasUserTables();
        if (isEstablished || own.node(from) != null) {
            LOG.warn("{}. This node stays in its own cluster, {}", claim, own.clusterId());
            return;
        }
        stopServing.accept(
                ("%s, so this node has founded a second cluster, probably after losing its data"
                                + " directory. Run 'helenus node removenode %s' in the other cluster,"
                                + " then start this node with an empty directory and one of that"
                                + " cluster's nodes as its seed")
                        .formatted(claim, hostId));
    }
}
