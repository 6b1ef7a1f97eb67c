package io.helenus.engine.storage.memtable;

import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.RowView;

/// Finds the newest timestamp in an entry. A deletion with that timestamp shadows all of it. Reusable; not thread-safe.
final class NewestTimestamp {
    private final RowView row = new RowView();

    long of(byte[] array, int offset, int length) {
        if (array[offset] < 0) {
            return ElementView.timestamp(array, offset);
        }
        row.wrap(array, offset, length);
        long newest = Math.max(row.timestamp(), row.deletionTimestamp());
        while (row.nextCell()) {
            newest = Math.max(newest, row.cell().timestamp());
        }
        return newest;
    }

    /// @param version 0 for none
    long of(StripeMemory memory, int version) {
        if (version == 0) {
            return Long.MIN_VALUE;
        }
        return Math.max(
                of(memory.chunk(version), memory.valueOffset(version), memory.valueLength(version)),
                of(memory, memory.base(version)));
    }
}
