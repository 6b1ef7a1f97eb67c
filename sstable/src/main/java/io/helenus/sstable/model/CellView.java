package io.helenus.sstable.model;

/// A view of one cell in the value of a row or an element. Reusable; not thread-safe.
public final class CellView {
    int columnId;
    int flags;
    long timestamp;
    int ttl;
    int time;
    int end;
    int valueOffset;
    int valueLength;

    /// Where a counter's shards begin; they go on to [#end]. Else 0.
    int shardsOffset;

    /// One that stays what it is when this goes on.
    public CellView copy() {
        CellView copy = new CellView();
        copy.columnId = columnId;
        copy.flags = flags;
        copy.timestamp = timestamp;
        copy.ttl = ttl;
        copy.time = time;
        copy.end = end;
        copy.valueOffset = valueOffset;
        copy.valueLength = valueLength;
        copy.shardsOffset = shardsOffset;
        return copy;
    }

    /// Reads a cell of a row at `at`.
    ///
    /// @return where it ends
    int readInRow(byte[] array, int at, long baseTimestamp) {
        columnId = (int) Cells.varint(array, at);
        return read(array, at + Cells.varintLength(array, at), baseTimestamp);
    }

    /// Reads a cell without column id.
    int read(byte[] array, int at, long baseTimestamp) {
        int next = at;
        flags = array[next++];
        timestamp = baseTimestamp;
        if ((flags & Cells.CELL_TIMESTAMP) != 0) {
            timestamp += Cells.unzigzag(Cells.varint(array, next));
            next += Cells.varintLength(array, next);
        }
        ttl = 0;
        time = 0;
        shardsOffset = 0;
        if ((flags & SPECIAL) != 0) {
            return readSpecial(array, next);
        }
        return readValue(array, next);
    }

    private static final int SPECIAL =
            Cells.CELL_TOMBSTONE | Cells.CELL_EXPIRES | Cells.CELL_COUNTER;

    private int readSpecial(byte[] array, int at) {
        int next = at;
        if ((flags & Cells.CELL_TOMBSTONE) != 0) {
            time = ByteWriter.getInt(array, next);
            next += Integer.BYTES;
            valueOffset = 0;
            valueLength = 0;
            if ((flags & Cells.CELL_COUNTER) == 0) {
                end = next;
                return next;
            }
        } else if ((flags & Cells.CELL_EXPIRES) != 0) {
            ttl = (int) Cells.varint(array, next);
            next += Cells.varintLength(array, next);
            time = ByteWriter.getInt(array, next);
            next += Integer.BYTES;
        }
        next = readValue(array, next);
        if ((flags & Cells.CELL_COUNTER) != 0) {
            shardsOffset = valueOffset + Long.BYTES;
            valueLength = (flags & Cells.CELL_TOMBSTONE) == 0 ? Long.BYTES : 0;
        }
        return next;
    }

    private int readValue(byte[] array, int at) {
        valueLength = (int) Cells.varint(array, at);
        valueOffset = at + Cells.varintLength(array, at);
        end = valueOffset + valueLength;
        return end;
    }

    /// Local id of the column; for an element it is in the key instead.
    public int columnId() {
        return columnId;
    }

    public long timestamp() {
        return timestamp;
    }

    public boolean isTombstone() {
        return (flags & Cells.CELL_TOMBSTONE) != 0;
    }

    public boolean expires() {
        return (flags & Cells.CELL_EXPIRES) != 0;
    }

    /// Seconds; 0 if it does not expire.
    public int ttl() {
        return ttl;
    }

    /// Unsigned seconds: expiry of an expiring cell, deletion time of a tombstone, else 0.
    public int time() {
        return time;
    }

    /// A counter's value is its total, as a bigint's is.
    public int valueOffset() {
        return valueOffset;
    }

    public int valueLength() {
        return valueLength;
    }

    public boolean isCounter() {
        return (flags & Cells.CELL_COUNTER) != 0;
    }

    public boolean isLive(long nowSeconds) {
        return (flags & (Cells.CELL_TOMBSTONE | Cells.CELL_EXPIRES)) == 0
                || (flags & Cells.CELL_TOMBSTONE) == 0 && Cells.isAlive(time, nowSeconds);
    }
}
