package io.helenus.engine.replication.transaction;

import java.util.concurrent.atomic.AtomicIntegerArray;
import org.jspecify.annotations.Nullable;

/// A sketch of the receipts that this run of a node has proposed. It extends the [ReceiptFilter] of a partition that gets more writes
/// in a second than the filter lists; forwarding gives such a partition one writer. An id has two slots, and a slot has the latest
/// date of its ids, so nothing has to be removed. Any thread.
final class OwnReceipts {
    /// At 20,000 writes a second, the sketch has at most 2 percent false positives.
    private static final int SLOTS = 1 << 18;

    private final long run;
    private volatile @Nullable AtomicIntegerArray dates; // null until the first receipt

    OwnReceipts(long run) {
        this.run = run;
    }

    long run() {
        return run;
    }

    /// @param date see [ReceiptFilter]
    void add(InvocationId id, long date) {
        AtomicIntegerArray slots = dates;
        if (slots == null) {
            slots = allocate();
        }
        slots.accumulateAndGet(slot(id.high()), (int) date, OwnReceipts::later);
        slots.accumulateAndGet(slot(id.low()), (int) date, OwnReceipts::later);
    }

    /// False if no receipt of this id has this date or a later one.
    boolean mayContain(InvocationId id, long date) {
        AtomicIntegerArray slots = dates;
        return slots != null
                && Integer.toUnsignedLong(slots.get(slot(id.high()))) >= date
                && Integer.toUnsignedLong(slots.get(slot(id.low()))) >= date;
    }

    private synchronized AtomicIntegerArray allocate() {
        AtomicIntegerArray slots = dates;
        if (slots == null) {
            slots = new AtomicIntegerArray(SLOTS);
            dates = slots;
        }
        return slots;
    }

    private static int slot(long hash) {
        return (int) hash & (SLOTS - 1);
    }

    private static int later(int first, int second) {
        return Integer.compareUnsigned(first, second) >= 0 ? first : second;
    }
}
