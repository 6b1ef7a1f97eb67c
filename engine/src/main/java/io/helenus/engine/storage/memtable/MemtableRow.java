package io.helenus.engine.storage.memtable;

import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import org.jspecify.annotations.Nullable;

/// The result of looking up one entry in a memtable. Reusable; not thread-safe.
public final class MemtableRow {
    final RangeDeletions.Walk walk = new RangeDeletions.Walk();
    private final ByteWriter value = new ByteWriter(0);
    private int @Nullable [] wanted;
    long deletionTimestamp;
    int deletionTime;

    /// Lets the next lookups replace the large values of other columns by empty ones.
    ///
    /// @param columns ids in ascending order; null for all
    @SuppressWarnings("ReferenceEquality") // saves a write barrier
    public void select(int @Nullable [] columns) {
        if (wanted != columns) {
            wanted = columns;
        }
    }

    /// Whether there is a value. A deletion is not applied to it.
    public boolean isFound() {
        return value.length() > 0;
    }

    /// Begins with a copy of the stored value. It changes with the next read.
    public byte[] valueArray() {
        return value.array();
    }

    public int valueLength() {
        return value.length();
    }

    /// Of the range deletion that covers the entry, or [RowCursor#NO_DELETION].
    public long deletionTimestamp() {
        return deletionTimestamp;
    }

    public int deletionTime() {
        return deletionTime;
    }

    void clear() {
        value.clear();
        deletionTimestamp = RowCursor.NO_DELETION;
        deletionTime = 0;
    }

    void setValue(StripeMemory memory, int version) {
        byte[] array = memory.chunk(version);
        int offset = memory.valueOffset(version);
        int length = memory.valueLength(version);
        if (memory.base(version) != 0
                || (wanted != null && LargeRowReader.isLargeRow(array, offset, length))) {
            new LargeRowReader()
                    .read(memory, version, LargeRowReader.Omissions.allBut(wanted), value);
        } else {
            value.writeBytes(array, offset, length);
        }
    }
}
