package io.helenus.engine.cluster.messaging.connection;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.ServerChannel;

/// The event loops and their matching channel types.
///
/// @param loops run the connections; their owner shuts them down after all their users
/// @param server the channel type that listens
/// @param client the channel type that connects
/// @param tls secures the connections
public record Sockets(
        EventLoopGroup loops,
        Class<? extends ServerChannel> server,
        Class<? extends Channel> client,
        InternodeTls tls) {
    private static final int READ_BYTES_MIN = 4 << 10;
    private static final int READ_BYTES_MAX = 64 << 10;
    private static final int READS_PER_TURN = 16;

    /// Netty's default shrinks to 64 bytes after a few small batches, and the next larger one takes several system calls.
    static RecvByteBufAllocator receiveBuffers() {
        return new AdaptiveRecvByteBufAllocator(READ_BYTES_MIN, READ_BYTES_MIN, READ_BYTES_MAX)
                .maxMessagesPerRead(READS_PER_TURN);
    }
}
