package io.helenus.engine.server.transport;

import java.util.concurrent.atomic.AtomicLong;

/// One client's share of a server's [ResultMemory]: its results that are being built, passed to its loop, or waiting
/// for its socket. Any thread.
final class ResultShare {
    private final ResultMemory memory;
    private final AtomicLong bytes = new AtomicLong();

    ResultShare(ResultMemory memory) {
        this.memory = memory;
    }

    /// Whether the client may have so much more now.
    boolean permits(long more) {
        return memory.permits(bytes.get(), more);
    }

    /// Takes memory if the client may have so much more.
    boolean tryTake(long more) {
        if (!memory.tryAdd(bytes.get(), more)) {
            return false;
        }
        bytes.addAndGet(more);
        return true;
    }

    /// Takes it in any case: what it is for is there already.
    void take(long more) {
        bytes.addAndGet(more);
        memory.add(more);
    }

    void giveBack(long less) {
        bytes.addAndGet(-less);
        memory.remove(less);
    }
}
