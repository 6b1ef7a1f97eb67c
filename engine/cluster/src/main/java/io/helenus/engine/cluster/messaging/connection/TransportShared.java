package io.helenus.engine.cluster.messaging.connection;

import io.helenus.engine.cluster.messaging.ChunkBuffers;
import io.helenus.engine.cluster.messaging.LogLimiter;
import io.helenus.engine.cluster.messaging.MessageTransport;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.util.budget.ByteBudget;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.gossip.Endpoint;
import io.netty.bootstrap.Bootstrap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The state that the connections of a [NettyTransport] share.
///
/// @param bootstrap for outbound connections, without a loop or a handler
/// @param random guarded by itself
/// @param outbound the bytes of all queues, excluding urgent ones
/// @param inbound the bytes of all unhandled messages, excluding urgent ones
/// @param oldestVersion that a peer may have; it rises with the cluster's feature level
/// @param receiver completes when the receiver is set
record TransportShared(
        String clusterName,
        Endpoint self,
        HostDirectory hosts,
        MessagingOptions options,
        Bootstrap bootstrap,
        InternodeTls tls,
        MonotonicClock nanoTime,
        Timer timer,
        RandomGenerator random,
        LogLimiter limiter,
        ByteBudget outbound,
        ByteBudget inbound,
        ChunkBuffers chunks,
        AtomicInteger oldestVersion,
        CompletableFuture<MessageTransport.Receiver> receiver) {
    private static final String UPGRADE_PATH =
            ". A cluster older than release 2.0 has no direct rolling upgrade: upgrade all nodes to 2.0 first, or stop all"
                    + " nodes and then start them on the new release";

    /// Why a node whose newest version is this one is refused; null if it is not.
    @Nullable String tooOld(Endpoint peer, int version) {
        int oldest = oldestVersion.get();
        if (version >= oldest) {
            return null;
        }
        return ("the Helenus release of %s is too old for this cluster: it supports internode version %s, and version %s"
                        + " is required; upgrade that node%s")
                .formatted(
                        peer,
                        version,
                        oldest,
                        version < MessagingVersion.OLDEST_PEER ? UPGRADE_PATH : "");
    }

    MessageTransport.@Nullable Receiver receiverNow() {
        return receiver.getNow(null);
    }
}
