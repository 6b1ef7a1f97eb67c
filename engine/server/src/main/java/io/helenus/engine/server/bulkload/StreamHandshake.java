package io.helenus.engine.server.bulkload;

import io.helenus.engine.cluster.messaging.LogLimiter;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.cluster.messaging.connection.Hello;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.server.authentication.Credentials;
import io.helenus.engine.server.authentication.Login;
import io.helenus.engine.util.binary.Binary;
import io.helenus.engine.util.tls.TlsFailures;
import io.helenus.engine.util.tls.TlsOptions;
import io.helenus.engine.util.tls.TlsSessions;
import io.helenus.sstable.model.ByteWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The first handler of a bulk connection: starts TLS, checks the login, and only then replaces itself with the
/// handlers that know tables and replicas. Runs on the connection's event loop.
final class StreamHandshake extends ByteToMessageDecoder {
    private static final Logger LOG = LoggerFactory.getLogger(StreamHandshake.class);
    private static final int DEADLINE_SECONDS = 15;
    private static final int BYTES_MAX = 16 << 10;

    private enum State {
        AWAITING_START,
        AWAITING_LOGIN,
        CHECKING_LOGIN,
        REFUSED
    }

    private final StreamSecurity security;
    private final LogLimiter limiter;
    private final InetSocketAddress client;
    private final BiConsumer<ChannelPipeline, StreamClient> admitted;
    private State state = State.AWAITING_START;
    private @Nullable Future<?> deadline;

    StreamHandshake(
            StreamSecurity security,
            LogLimiter limiter,
            InetSocketAddress client,
            BiConsumer<ChannelPipeline, StreamClient> admitted) {
        this.security = security;
        this.limiter = limiter;
        this.client = client;
        this.admitted = admitted;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        Runnable expire =
                () ->
                        refuse(
                                context,
                                StreamFormat.TRY_AGAIN,
                                "no login within %s s".formatted(DEADLINE_SECONDS));
        deadline =
                context.executor()
                        .schedule(Callbacks.logged(expire), DEADLINE_SECONDS, TimeUnit.SECONDS);
        context.read();
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        if (deadline != null) {
            boolean _ = deadline.cancel(false);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        try {
            if (state != State.REFUSED) {
                read(context, in);
            }
        } catch (IOException e) {
            refuse(context, StreamFormat.REFUSED, String.valueOf(e.getMessage()));
        }
        if (state == State.REFUSED) {
            in.skipBytes(in.readableBytes());
        }
    }

    private void read(ChannelHandlerContext context, ByteBuf in) throws IOException {
        if (Hello.versionOf(context.channel()) < MessagingVersion.OLDEST_PEER) {
            throw new StreamException(
                    "this bulk tool is of a release before 2.0; use the tool of the node's release");
        }
        if (in.readableBytes() > BYTES_MAX) {
            throw tooLarge();
        }
        if (state == State.CHECKING_LOGIN || in.readableBytes() < StreamFormat.HEAD_BYTES) {
            return;
        }
        long length =
                StreamFormat.HEAD_BYTES
                        + in.getUnsignedInt(in.readerIndex())
                        + StreamFormat.CHECKSUM_BYTES;
        if (length > BYTES_MAX) {
            throw tooLarge();
        }
        if (in.readableBytes() < length) {
            return;
        }
        byte[] bytes = new byte[(int) length];
        in.readBytes(bytes);
        BulkFrames.Frame frame = BulkFrames.of(bytes);
        if (in.isReadable()) {
            // Bytes that were sent before the TLS handshake must not pass for encrypted ones.
            throw new StreamException("received a message before the previous one was answered");
        }
        if (state == State.AWAITING_START) {
            start(context, BulkFrames.parse(frame.require(StreamFormat.START), this::wantsTls));
        } else {
            List<X509Certificate> chain = TlsSessions.peerCertificates(context.channel());
            Credentials credentials =
                    BulkFrames.parse(
                            frame.require(StreamFormat.LOGIN),
                            payload -> credentials(payload, chain));
            login(context, credentials);
        }
    }

    /// The sender requires TLS, or takes it if it is offered.
    private boolean wantsTls(ByteBuffer start) {
        boolean isRequired = start.get() != 0;
        boolean isSupported = start.get() != 0;
        return isRequired || (isSupported && security.tls().options().isEnabled());
    }

    private static StreamException tooLarge() {
        return new StreamException("more than %s bytes before the login".formatted(BYTES_MAX));
    }

    private void start(ChannelHandlerContext context, boolean wantsTls) throws StreamException {
        TlsOptions options = security.tls().options();
        if (wantsTls && !options.isEnabled()) {
            throw new StreamException(
                    "the node does not accept TLS (client_encryption_options); leave out --ssl");
        }
        if (!wantsTls && options.isRequired()) {
            throw new StreamException("the node requires TLS (--ssl)");
        }
        String refusal = security.authenticator().cleartextRefusal(client.getAddress(), wantsTls);
        if (refusal != null) {
            throw new StreamException(refusal);
        }
        ByteWriter started = BulkFrames.begin(new ByteWriter(), StreamFormat.STARTED);
        started.writeByte(security.authenticator().isEnabled() ? 1 : 0);
        var _ = send(context, started.writeByte(wantsTls ? 1 : 0));
        if (wantsTls) {
            context.pipeline().addFirst(security.tls().newHandler(context.alloc()));
        }
        state = State.AWAITING_LOGIN;
    }

    private Credentials credentials(ByteBuffer in, List<X509Certificate> chain)
            throws StreamException {
        String user = BulkFrames.string(in);
        String password = BulkFrames.string(in);
        if (!user.isEmpty()) {
            return new Credentials(user, password, chain);
        }
        if (chain.isEmpty() && security.authenticator().isRequired()) {
            throw new StreamException("the node requires authentication (-u, -p)");
        }
        return new Credentials(null, null, chain);
    }

    private void login(ChannelHandlerContext context, Credentials credentials) {
        state = State.CHECKING_LOGIN;
        Callbacks.whenComplete(
                security.authenticator().login(credentials, client),
                (login, failure) ->
                        context.executor()
                                .execute(() -> {
                                    if (failure == null) {
                                        admit(context, login);
                                    } else {
                                        loginFailed(context, failure);
                                    }
                                }));
    }

    private void admit(ChannelHandlerContext context, Login login) {
        if (state == State.REFUSED || context.isRemoved()) {
            return;
        }
        var _ = send(context, BulkFrames.begin(new ByteWriter(), StreamFormat.LOGGED_IN));
        admitted.accept(context.pipeline(), new StreamClient(security, login, client));
        context.pipeline().remove(this);
        Channel channel = context.channel();
        login.onEnd(
                channel.closeFuture(),
                () -> {
                    var _ = channel.close();
                });
    }

    private void loginFailed(ChannelHandlerContext context, Throwable failure) {
        Throwable cause = Callbacks.cause(failure);
        boolean isFinal = cause instanceof CqlException e && e.code() != ErrorCode.OVERLOADED;
        // Not logged here: the authenticator reports failed logins.
        fail(
                context,
                isFinal ? StreamFormat.REFUSED : StreamFormat.TRY_AGAIN,
                "authentication failed: " + cause.getMessage());
    }

    private void refuse(ChannelHandlerContext context, int code, String reason) {
        log(reason);
        fail(context, code, reason);
    }

    private void fail(ChannelHandlerContext context, int code, String reason) {
        state = State.REFUSED;
        ByteWriter failed =
                BulkFrames.begin(new ByteWriter(), StreamFormat.FAILED).writeShort(code);
        Binary.writeText(failed, reason);
        var _ = send(context, failed);
        var _ = context.close(); // at once: a write waits for a TLS handshake that may never end
    }

    private static ChannelFuture send(ChannelHandlerContext context, ByteWriter frame) {
        BulkFrames.end(frame);
        return context.writeAndFlush(Unpooled.wrappedBuffer(frame.array(), 0, frame.length()))
                .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    private void log(String reason) {
        if (limiter.permits(client.getHostString())) {
            LOG.warn("Refused a bulk load from {}: {}", client, reason);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        state = State.REFUSED;
        log(TlsFailures.describe(cause));
        var _ = context.close();
    }
}
