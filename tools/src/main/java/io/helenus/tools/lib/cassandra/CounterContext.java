package io.helenus.tools.lib.cassandra;

import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.types.InvalidValueException;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.CounterShards;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowWriter;
import java.util.Arrays;

/// Converts the value of a Cassandra counter. Shards keep their ids and clocks, so the copies of a shard in several files
/// merge into one. Reused.
///
/// | field  | type                        | meaning                                                              |
/// |--------|-----------------------------|----------------------------------------------------------------------|
/// | count  | i16                         | of the flags; if negative, local shards are to be read as remote     |
/// | flags  | i16 each                    | the index of a local shard, or that of a global one minus 32768      |
/// | shards | 16 bytes id, i64, i64 each  | clock and count. Remote shards have no flag                          |
///
/// Global and remote shards merge by the higher clock. Local shards, which Cassandra wrote before 2.1, merge by addition,
/// so loading one twice would count it twice; they are refused.
final class CounterContext {
    private static final int ID_BYTES = 16;
    private static final int SHARD_BYTES = ID_BYTES + 2 * Long.BYTES;

    private final ByteWriter shards = new ByteWriter(256);

    /// Adds a live counter cell to a row, unless it has no shards.
    ///
    /// @throws InvalidValueException if the value is corrupt or has a local shard
    void convert(ColumnSchema column, byte[] array, Cell cell, RowWriter row) {
        if (cell.valueLength == 0) {
            return;
        }
        int end = cell.valueOffset + cell.valueLength;
        int first = skipFlags(column, array, cell.valueOffset, end);
        shards.clear();
        long total = 0;
        for (int at = first; at < end; at += SHARD_BYTES) {
            long high = ByteWriter.getLong(array, at);
            long low = ByteWriter.getLong(array, at + Long.BYTES);
            int previous = at - SHARD_BYTES;
            if (high == 0 && low == 0
                    || at > first
                            && Arrays.compareUnsigned(
                                            array,
                                            previous,
                                            previous + ID_BYTES,
                                            array,
                                            at,
                                            at + ID_BYTES)
                                    >= 0) {
                throw corrupt(column, "its shard ids are zero or out of order");
            }
            long clock = ByteWriter.getLong(array, at + ID_BYTES);
            long count = ByteWriter.getLong(array, at + ID_BYTES + Long.BYTES);
            CounterShards.write(shards, high, low, clock, cell.timestamp, count);
            total += count;
        }
        if (shards.length() > 0) {
            row.counter(column.id(), cell.timestamp, RowCursor.NO_DELETION, 0, total, shards);
        }
    }

    /// @return the offset of the first shard
    private static int skipFlags(ColumnSchema column, byte[] array, int start, int end) {
        int flags =
                end - start < Short.BYTES ? 0 : (short) ByteWriter.getUnsignedShort(array, start);
        int first = start + Short.BYTES * (1 + Math.abs(flags));
        if (first > end || (end - first) % SHARD_BYTES != 0) {
            throw corrupt(column, "it has %s bytes".formatted(end - start));
        }
        for (int i = 1; i <= flags; i++) {
            if (array[start + i * Short.BYTES] >= 0) {
                throw new InvalidValueException(
                        ("counter column %s has a local shard from before Cassandra 2.1, which cannot be"
                                        + " merged safely. Copy this table with 'helenus migrate' instead")
                                .formatted(column.name()));
            }
        }
        return first;
    }

    private static InvalidValueException corrupt(ColumnSchema column, String problem) {
        return new InvalidValueException(
                "corrupt counter in column %s: %s".formatted(column.name(), problem));
    }
}
