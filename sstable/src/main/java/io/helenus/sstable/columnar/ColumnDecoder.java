package io.helenus.sstable.columnar;

import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.Cells;
import java.util.Arrays;
import java.util.Objects;

/// Restores the items that a [ColumnEncoder] has split. Reusable; allocates only while its buffers grow.
public final class ColumnDecoder {
    /// Receives the items in order.
    public interface Sink {
        /// @param shared the length of the prefix that the key shares with the previous key
        void add(
                int code,
                int shared,
                byte[] key,
                int keyOffset,
                int keyLength,
                byte[] value,
                int valueOffset,
                int valueLength);

        /// Adds rows to the partition of the previous row, and leaves their values for the caller to fill in.
        ///
        /// @param key holds the partition's prefix, and may be appended to
        /// @param positions of each row from `first` on, and of the previous one: offset in `bytes` · 2³² + length
        /// @param valueOffsets receives the offset of each value in the returned array
        /// @throws IndexOutOfBoundsException if the block would exceed [ColumnDecoder#BYTES_MAX]
        byte[] addRows(
                ByteWriter key,
                byte[] bytes,
                long[] positions,
                int first,
                int count,
                int[] valueLengths,
                int[] valueOffsets);

        /// The bytes that the items take so far.
        int size();
    }

    /// The limit of a block, and of its keys and values in full. It bounds a decoder's memory.
    public static final int BYTES_MAX = 256 << 10;

    private final ColumnReader columns;
    private final RowRun run;
    private final ByteWriter key = new ByteWriter();
    private final ByteWriter value = new ByteWriter();

    /// @param isExtended whether to read the extended format
    public ColumnDecoder(boolean isExtended) {
        columns = new ColumnReader(isExtended);
        run = new RowRun(columns);
    }

    /// The array to put the next block's text in, from offset 0.
    public byte[] textBuffer(int length) {
        return columns.textBuffer(length);
    }

    /// Decodes the numbers in `source` with the text in [#textBuffer].
    ///
    /// @return false if they are malformed
    public boolean decode(byte[] source, int offset, int length, Sink sink) {
        key.clear();
        try {
            int prefix = 0;
            for (int left = columns.begin(source, offset, length); left > 0; ) {
                prefix = decodeItem(prefix, sink);
                left -= 1 + run.decode(key, prefix, left - 1, sink);
                Objects.checkIndex(sink.size(), BYTES_MAX + 1);
            }
            return columns.isAtEnd();
        } catch (IndexOutOfBoundsException e) {
            return false;
        }
    }

    /// Takes and returns the length of the key's partition prefix.
    private int decodeItem(int previousPrefix, Sink sink) {
        int head = (int) columns.nextNumber(ColumnFormat.HEAD);
        int code = head & ColumnFormat.CODE_MASK;
        int prefix = previousPrefix;
        int shared = prefix;
        if ((head & ColumnFormat.NEW_PARTITION) != 0) {
            long span = columns.nextSpan(ColumnFormat.PARTITION_KEY);
            long token =
                    columns.nextNumber(ColumnFormat.TOKEN)
                            ^ TokenPredictor.predict(
                                    columns.bytes(), ColumnReader.offset(span), (int) span);
            value.clear()
                    .writeLong(token)
                    .writeShort((int) span)
                    .writeBytes(columns.bytes(), ColumnReader.offset(span), (int) span);
            shared = replaceKey(0, value.array(), 0, value.length());
            prefix = key.length();
        }
        long position =
                columns.nextSpan(
                        code == ColumnFormat.CODE_ROW
                                ? ColumnFormat.ROW_POSITION
                                : ColumnFormat.OTHER_POSITION);
        shared +=
                replaceKey(prefix, columns.bytes(), ColumnReader.offset(position), (int) position);
        if ((head & ColumnFormat.SPLIT_ROW) != 0) {
            joinRow(head);
        } else {
            long span = columns.nextSpan(ColumnFormat.WHOLE_VALUE);
            value.clear().writeBytes(columns.bytes(), ColumnReader.offset(span), (int) span);
        }
        sink.add(code, shared, key.array(), 0, key.length(), value.array(), 0, value.length());
        return prefix;
    }

    /// Replaces the key from `at` on, and returns how many leading bytes of that part are unchanged.
    private int replaceKey(int at, byte[] from, int offset, int length) {
        int same = Arrays.mismatch(key.array(), at, key.length(), from, offset, offset + length);
        key.setLength(at).writeFew(from, offset, length);
        return same < 0 ? length : same;
    }

    private void joinRow(int head) {
        int rowFlags = head >>> ColumnFormat.ROW_FLAGS_SHIFT & ColumnFormat.ROW_FLAGS;
        value.clear().writeByte(rowFlags).writeLong(columns.nextNumber(ColumnFormat.TIMESTAMP));
        int time = 0;
        if ((rowFlags & Cells.ROW_LIVENESS_EXPIRES) != 0) {
            value.writeVarint(columns.nextNumber(ColumnFormat.TTL));
            time = writeTime(ColumnFormat.EXPIRY, time);
        }
        int cells = head >>> ColumnFormat.CELL_COUNT_SHIFT;
        value.writeVarint(cells);
        for (int ordinal = 0; ordinal < cells; ordinal++) {
            long tag = columns.nextNumber(ColumnFormat.tagColumn(ordinal));
            int flags = (int) tag & 0xff;
            if (flags == 0) {
                writePlainCell(tag >>> Byte.SIZE);
                continue;
            }
            value.writeVarint(tag >>> Byte.SIZE).writeByte(flags);
            time = writeCellTimes(flags, time);
            if (ColumnFormat.hasValue(flags)) {
                writeValue(columns.nextSpan(ColumnFormat.valueColumn(tag >>> Byte.SIZE)));
            }
        }
    }

    private void writePlainCell(long id) {
        long span = columns.nextSpan(ColumnFormat.valueColumn(id));
        int length = (int) span;
        if (id > Byte.MAX_VALUE || length > Long.BYTES) {
            value.writeVarint(id).writeByte(0);
            writeValue(span);
            return;
        }
        // Two stores instead of four writes: id, flags and length, then the value.
        value.ensure(2 * Long.BYTES);
        int at = value.length();
        ColumnFormat.BIG_ENDIAN.set(value.array(), at, id << 56 | (long) length << 40);
        ColumnFormat.BIG_ENDIAN.set(
                value.array(),
                at + 3,
                ByteWriter.getLong(columns.bytes(), ColumnReader.offset(span)));
        value.setLength(at + 3 + length);
    }

    private void writeValue(long span) {
        int length = (int) span;
        value.writeVarint(length).writeFew(columns.bytes(), ColumnReader.offset(span), length);
    }

    private int writeCellTimes(int flags, int previous) {
        int time = previous;
        if ((flags & Cells.CELL_TIMESTAMP) != 0) {
            value.writeZigzag(columns.nextNumber(ColumnFormat.CELL_TIMESTAMP));
        }
        if ((flags & Cells.CELL_EXPIRES) != 0) {
            value.writeVarint(columns.nextNumber(ColumnFormat.CELL_TTL));
            time = writeTime(ColumnFormat.CELL_TIME, time);
        }
        return (flags & Cells.CELL_TOMBSTONE) == 0 ? time : writeTime(ColumnFormat.CELL_TIME, time);
    }

    private int writeTime(int column, int previous) {
        int time = previous + (int) columns.nextNumber(column);
        value.writeInt(time);
        return time;
    }
}
