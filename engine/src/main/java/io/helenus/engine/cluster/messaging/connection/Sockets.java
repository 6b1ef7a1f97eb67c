package io.helenus.engine.cluster.messaging.connection;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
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
        InternodeTls tls) {}
