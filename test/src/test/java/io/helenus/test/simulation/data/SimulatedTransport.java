package io.helenus.test.simulation.data;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.MessageTransport;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.gossip.Endpoint;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What a process sends, and what it gets, until it ends.
final class SimulatedTransport implements MessageTransport {
    private final DataCluster cluster;
    private final NodeProcess process;
    private final Map<Endpoint, Integer> negotiated = new HashMap<>();
    private @Nullable Receiver receiver;

    SimulatedTransport(DataCluster cluster, NodeProcess process) {
        this.cluster = cluster;
        this.process = process;
    }

    @Override
    public Endpoint self() {
        return process.node.endpoint;
    }

    @Override
    public void start(Receiver who) {
        receiver = who;
    }

    @Override
    public void send(Endpoint to, Message message) {
        long left = message.deadlineNanos() - process.nanoTime();
        if (left < 0) {
            drop(to, message, DropReason.EXPIRED);
            return;
        }
        if (message.payloadBytes() > cluster.messageBytesMax()) {
            String text =
                    "a message of %d bytes, the limit is %d"
                            .formatted(message.payloadBytes(), cluster.messageBytesMax());
            process.later(0, () -> receiver().onDropped(to, message, DropReason.TOO_LARGE, text));
            return;
        }
        ByteBuffer payload = message.payload();
        byte[] bytes = new byte[payload.remaining()];
        payload.get(bytes);
        if (cluster.garbles(process.node, message)) {
            cluster.simulation.random.nextBytes(bytes);
        }
        long deadline = cluster.simulation.nowNanos() + left;
        DataNode target = cluster.at(to);
        if (!target.isRunning()
                && (target.refusesConnections
                        || cluster.simulation.happens(0.5))) { // else nobody says so
            drop(to, message, DropReason.UNREACHABLE);
            return;
        }
        if (target.isRunning() && message.version() > negotiate(to)) {
            drop(to, message, DropReason.REFUSED);
            return;
        }
        if (cluster.loses(message)) {
            return;
        }
        Runnable delivery =
                () -> {
                    NodeProcess there = target.process();
                    if (there != null) {
                        there.receive(self(), message, bytes, deadline);
                    }
                };
        long delay = cluster.delayNanos(message);
        cluster.network.send(
                process.node.index,
                target.index,
                bytes,
                delay == 0 ? delivery : () -> cluster.simulation.after(delay, delivery));
        cluster.sent(process.node, target, message);
        if (cluster.breaksConnection(target, message)) { // it may have arrived all the same
            drop(to, message, DropReason.CONNECTION_LOST);
        }
    }

    @Override
    public int versionOf(Endpoint peer) {
        return negotiated.getOrDefault(peer, MessagingVersion.OLDEST);
    }

    /// Whether an arriving message is readable here; it is not if the node was rolled back meanwhile.
    boolean accepts(Endpoint from, Message message) {
        return message.version() <= negotiate(from);
    }

    /// Stands for the handshake: every contact tells the peer's version.
    private int negotiate(Endpoint peer) {
        int version = Math.min(process.node.messagingVersion, cluster.at(peer).messagingVersion);
        negotiated.put(peer, version);
        return version;
    }

    /// Tells the process later that a message is not known to arrive.
    private void drop(Endpoint to, Message message, DropReason reason) {
        process.later(
                cluster.latencyNanos(),
                () -> receiver().onDropped(to, message, reason, "simulated"));
    }

    Receiver receiver() {
        if (receiver == null) {
            throw new IllegalStateException("Nobody takes messages yet");
        }
        return receiver;
    }

    boolean isStarted() {
        return receiver != null;
    }
}
