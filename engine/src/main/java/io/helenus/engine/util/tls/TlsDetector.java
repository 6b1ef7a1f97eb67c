package io.helenus.engine.util.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.function.Predicate;

/// Tells TLS from plain text by a connection's first two bytes. It then replaces itself with the TLS handlers,
/// removes itself, or closes the connection. The port's own handlers limit how long a client may stay silent.
final class TlsDetector extends ByteToMessageDecoder {
    private static final int HANDSHAKE_RECORD = 0x16;
    private static final int MAJOR_VERSION = 3;

    private final TlsServer server;
    private final Predicate<Channel> mayBePlain;
    private boolean isRefused;

    TlsDetector(TlsServer server, Predicate<Channel> mayBePlain) {
        this.server = server;
        this.mayBePlain = mayBePlain;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (isRefused) {
            in.skipBytes(in.readableBytes());
            return;
        }
        boolean isHandshake = in.getByte(in.readerIndex()) == HANDSHAKE_RECORD;
        if (isHandshake && in.readableBytes() < 2) {
            return;
        }
        boolean isTls = isHandshake && in.getByte(in.readerIndex() + 1) == MAJOR_VERSION;
        TlsOptions options = server.options();
        if (isTls && options.isEnabled()) {
            var _ =
                    context.pipeline()
                            .addAfter(context.name(), null, new HandshakeMonitor(server))
                            .replace(this, null, server.newHandler(context.alloc()));
        } else if (isTls) {
            refuse(context, in, "it began a TLS handshake, but TLS is not enabled on this port");
        } else if (options.isRequired() && !mayBePlain.test(context.channel())) {
            refuse(context, in, "it sent unencrypted (plain) data, but this port requires TLS");
        } else {
            var _ = context.pipeline().remove(this);
        }
    }

    private void refuse(ChannelHandlerContext context, ByteBuf in, String reason) {
        isRefused = true;
        in.skipBytes(in.readableBytes());
        server.logRefusal(
                context.channel(), "mode", "%s (%s)".formatted(reason, server.options().section()));
        var _ = context.close();
    }
}
