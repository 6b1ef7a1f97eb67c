package io.helenus.sstable.cache;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/// Allocates slabs one ahead, on a background thread. The first use of heap memory faults its pages in, which takes tens of
/// milliseconds for one slab on a virtual machine: too long for an event loop. Thread-safe.
public final class SlabSupply {
    /// Smaller slabs are quick to allocate.
    private static final int AHEAD_BYTES_MIN = 512 << 10;

    /// A node that needs no more slabs than this keeps no spare.
    private static final int FIRST_SLABS = 1;

    private final int length;

    // Guarded by this.
    private @Nullable Executor background;
    private byte @Nullable [] spare;
    private boolean isAllocating;
    private int taken;

    public SlabSupply(int length) {
        this.length = length;
    }

    int length() {
        return length;
    }

    /// Until this is called, [#take] allocates.
    public synchronized void allocateOn(Executor executor) {
        background = length < AHEAD_BYTES_MIN ? null : executor;
    }

    /// Whether the next slab is still being allocated.
    public synchronized boolean isBusy() {
        return isAllocating;
    }

    /// Returns a zeroed slab, and allocates it here if none is ready.
    public byte[] take() {
        byte[] ready;
        Executor refiller;
        synchronized (this) {
            ready = spare;
            spare = null;
            taken = Math.min(taken, FIRST_SLABS) + 1;
            refiller = isAllocating || taken <= FIRST_SLABS ? null : background;
            isAllocating |= refiller != null;
        }
        if (refiller != null) {
            try {
                refiller.execute(this::refill);
            } catch (RejectedExecutionException _) {
                finish(null); // the node is shutting down
            }
        }
        return ready == null ? new byte[length] : ready;
    }

    private void refill() {
        byte[] slab = null;
        try {
            slab = new byte[length];
        } finally {
            finish(slab);
        }
    }

    private synchronized void finish(byte @Nullable [] slab) {
        spare = slab;
        isAllocating = false;
    }
}
