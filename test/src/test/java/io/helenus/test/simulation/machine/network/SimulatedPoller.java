package io.helenus.test.simulation.machine.network;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import io.netty.channel.local.LocalIoHandler;
import io.netty.util.concurrent.ThreadAwareExecutor;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Netty's handler for in-memory channels, which wakes only the first thread that has polled. Like epoll, this one wakes
/// the thread that polls now.
public final class SimulatedPoller implements IoHandler {
    private final IoHandler handler;
    private @Nullable Thread polling;

    public SimulatedPoller(ThreadAwareExecutor loop) {
        handler = LocalIoHandler.newFactory().newHandler(loop);
    }

    @Override
    public int run(IoHandlerContext context) {
        polling = Thread.currentThread();
        return handler.run(context);
    }

    @Override
    public void wakeup() {
        if (!Thread.currentThread().equals(polling)) {
            LockSupport.unpark(polling);
        }
    }

    @Override
    public void prepareToDestroy() {
        handler.prepareToDestroy();
    }

    @Override
    public IoRegistration register(IoHandle handle) throws Exception {
        return handler.register(handle);
    }

    @Override
    public boolean isCompatible(Class<? extends IoHandle> handleType) {
        return handler.isCompatible(handleType);
    }
}
