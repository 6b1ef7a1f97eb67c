package io.helenus.test.simulation.machine.network;

import io.helenus.test.simulation.machine.World;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.AbstractChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A connection for Netty.
public final class SimulatedChannel extends AbstractChannel {
    private static final ChannelMetadata METADATA = new ChannelMetadata(false);

    private final ChannelConfig config = new SocketConfig(this);
    private @Nullable SimulatedSocket socket;
    private @Nullable ChannelPromise connecting;
    private boolean isOpen = true;
    private boolean wantsRead;

    public SimulatedChannel() {
        super(null, SocketConfig.Id.next());
    }

    SimulatedChannel(Channel parent, SimulatedSocket accepted) {
        super(parent, SocketConfig.Id.next());
        socket = accepted;
        accepted.setListener(this::wake);
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new AbstractUnsafe() {
            @Override
            public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
                if (ensureOpen(promise)) {
                    beginConnect((InetSocketAddress) remote, promise);
                }
            }
        };
    }

    private void beginConnect(InetSocketAddress remote, ChannelPromise promise) {
        World world = World.current();
        connecting = promise;
        socket = world.network.open(world.process(), remote);
        socket.setListener(this::wake);
        world.network.connect(socket);
        var _ =
                eventLoop()
                        .schedule(
                                () ->
                                        failConnect(
                                                new ConnectTimeoutException(
                                                        "connection timed out: " + remote)),
                                config.getConnectTimeoutMillis(),
                                TimeUnit.MILLISECONDS);
    }

    private void failConnect(IOException cause) {
        if (connecting != null) {
            connecting.tryFailure(cause);
            unsafe().close(voidPromise());
        }
    }

    private void wake() {
        if (isRegistered() && !eventLoop().isShutdown()) {
            eventLoop().execute(this::poll);
        }
    }

    private void poll() {
        ChannelPromise promise = connecting;
        if (promise != null && socket.isConnected()) {
            connecting = null;
            promise.trySuccess();
            pipeline().fireChannelActive();
        } else if (promise != null) {
            failConnect(new ConnectException("Connection refused: " + socket.remote));
        } else if (isOpen && wantsRead && !socket.received.isEmpty()) {
            wantsRead = false;
            ByteBuf bytes = alloc().buffer(socket.received.getFirst().remaining());
            socket.received.forEach(bytes::writeBytes);
            socket.received.clear();
            pipeline().fireChannelRead(bytes).fireChannelReadComplete();
        } else if (isOpen && wantsRead && socket.isAtEnd()) {
            unsafe().close(voidPromise());
        }
    }

    @Override
    protected void doBeginRead() {
        wantsRead = true;
        if (isActive() && (!socket.received.isEmpty() || socket.isAtEnd())) {
            wake();
        }
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer pending) {
        while (pending.current() instanceof ByteBuf bytes) {
            if (bytes.isReadable()) {
                socket.send(ByteBufUtil.getBytes(bytes));
            }
            pending.progress(bytes.readableBytes());
            pending.remove();
        }
    }

    @Override
    protected void doClose() {
        isOpen = false;
        if (socket != null) {
            socket.close();
        }
        ChannelPromise promise = connecting;
        connecting = null;
        if (promise != null) {
            promise.tryFailure(new ClosedChannelException());
        }
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doBind(SocketAddress local) {
        throw new UnsupportedOperationException();
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected @Nullable SocketAddress localAddress0() {
        return socket == null ? null : socket.local;
    }

    @Override
    protected @Nullable SocketAddress remoteAddress0() {
        return socket == null ? null : socket.remote;
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public boolean isActive() {
        return isOpen && socket != null && connecting == null;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }
}
