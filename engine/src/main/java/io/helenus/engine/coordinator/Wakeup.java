package io.helenus.engine.coordinator;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Has the thread of a request wait for its replicas. Such a thread is a virtual one: a wait costs no more than
/// what the request holds.
final class Wakeup implements Waiting {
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
