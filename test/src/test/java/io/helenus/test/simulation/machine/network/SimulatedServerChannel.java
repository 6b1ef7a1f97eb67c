package io.helenus.test.simulation.machine.network;

import io.helenus.test.simulation.machine.World;
import io.netty.channel.AbstractServerChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelId;
import io.netty.channel.EventLoop;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/// A listening socket for Netty.
public final class SimulatedServerChannel extends AbstractServerChannel {
    private final World world = World.current();
    private final ChannelConfig config = new SocketConfig(this);
    private @Nullable InetSocketAddress address;
    private boolean isOpen = true;

    @Override
    protected void doBind(SocketAddress local) throws BindException {
        world.network.listen((InetSocketAddress) local, world.process(), this::accept);
        address = (InetSocketAddress) local;
    }

    private void accept(SimulatedSocket socket) {
        eventLoop()
                .execute(() -> {
                    if (isOpen) {
                        pipeline()
                                .fireChannelRead(new SimulatedChannel(this, socket))
                                .fireChannelReadComplete();
                    } else {
                        socket.close();
                    }
                });
    }

    @Override
    protected void doClose() {
        if (isActive()) {
            world.network.stopListening(address);
        }
        isOpen = false;
    }

    @Override
    protected void doBeginRead() {}

    @Override
    protected ChannelId newId() {
        return SocketConfig.Id.next();
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected @Nullable SocketAddress localAddress0() {
        return address;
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
        return isOpen && address != null;
    }
}
