package io.helenus.engine.coordinator.request;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Has the thread of a request wait for its replicas. Such a thread is a virtual one: a wait costs no more than
/// what the request holds.
public final class BlockingWaiter implements ResponseWaiter {
    private final Thread waiting = Thread.currentThread();

    @Override
    public boolean mayTakeTime() {
        return true;
    }

    @Override
    public void await(BooleanSupplier done) {
        while (!done.getAsBoolean()) {
            LockSupport.park(this);
        }
    }

    @Override
    public void wake() {
        LockSupport.unpark(waiting);
    }
}
