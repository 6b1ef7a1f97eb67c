package io.helenus.sstable.columnar;

import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.Cells;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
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

        /// The bytes that the items take so far.
        int size();
    }

    /// The limit of a block, and of its keys and values in full. It bounds a decoder's memory.
    public static final int BYTES_MAX = 256 << 10;

    private static final VarHandle BIG_ENDIAN =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final BitReader bits = new BitReader();
    private final SequenceDecoder sequences = new SequenceDecoder(bits);
    private final Column[] columns = new Column[ColumnFormat.COLUMNS];
    private final ByteWriter key = new ByteWriter();
    private final ByteWriter value = new ByteWriter();

    /// The text, followed by the values that were stored as words.
    private final ByteWriter bytes = new ByteWriter();

    /// The values of all columns. A value of bytes is its offset in [#bytes] (high half) and its length.
    private long[] numbers = {};

    private int numberCount;
    private int textAt;
    private int textEnd;
    private int items;

    /// The unread part of a column in [#numbers].
    private static final class Column {
        int at;
        int end;
    }

    public ColumnDecoder() {
        Arrays.setAll(columns, _ -> new Column());
    }

    /// The array to put the next block's text in, from offset 0.
    public byte[] textBuffer(int length) {
        textEnd = length;
        return bytes.clear().setLength(length).array();
    }

    /// Decodes the numbers in `source` with the text in [#textBuffer].
    ///
    /// @return false if they are malformed
    public boolean decode(byte[] source, int offset, int length, Sink sink) {
        for (Column column : columns) {
            column.at = column.end;
        }
        numberCount = 0;
        textAt = 0;
        key.clear();
        bits.reset(source, offset, length);
        try {
            items = bits.readCount(BYTES_MAX);
            int prefix = 0;
            for (int i = 0; i < items; i++) {
                prefix = decodeItem(prefix, sink);
                Objects.checkIndex(sink.size(), BYTES_MAX + 1);
            }
            return bits.isAtEnd() && textAt == textEnd;
        } catch (IndexOutOfBoundsException e) {
            return false;
        }
    }

    /// Takes and returns the length of the key's partition prefix.
    private int decodeItem(int previousPrefix, Sink sink) {
        int head = (int) nextNumber(ColumnFormat.HEAD);
        int code = head & ColumnFormat.CODE_MASK;
        int prefix = previousPrefix;
        int shared = prefix;
        if ((head & ColumnFormat.NEW_PARTITION) != 0) {
            long span = nextBytes(ColumnFormat.PARTITION_KEY);
            long token =
                    nextNumber(ColumnFormat.TOKEN)
                            ^ TokenPredictor.predict(bytes.array(), offset(span), (int) span);
            value.clear()
                    .writeLong(token)
                    .writeShort((int) span)
                    .writeBytes(bytes.array(), offset(span), (int) span);
            shared = replaceKey(0, value.array(), 0, value.length());
            prefix = key.length();
        }
        long position =
                nextBytes(
                        code == ColumnFormat.CODE_ROW
                                ? ColumnFormat.ROW_POSITION
                                : ColumnFormat.OTHER_POSITION);
        shared += replaceKey(prefix, bytes.array(), offset(position), (int) position);
        if ((head & ColumnFormat.SPLIT_ROW) != 0) {
            joinRow(head);
        } else {
            long span = nextBytes(ColumnFormat.WHOLE_VALUE);
            value.clear().writeBytes(bytes.array(), offset(span), (int) span);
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
        value.clear().writeByte(rowFlags).writeLong(nextNumber(ColumnFormat.TIMESTAMP));
        int time = 0;
        if ((rowFlags & Cells.ROW_LIVENESS_EXPIRES) != 0) {
            value.writeVarint(nextNumber(ColumnFormat.TTL));
            time = writeTime(ColumnFormat.EXPIRY, time);
        }
        int cells = head >>> ColumnFormat.CELL_COUNT_SHIFT;
        value.writeVarint(cells);
        for (int ordinal = 0; ordinal < cells; ordinal++) {
            long tag = nextNumber(ColumnFormat.tagColumn(ordinal));
            int flags = (int) tag & 0xff;
            if (flags == 0) {
                writePlainCell(tag >>> Byte.SIZE);
                continue;
            }
            value.writeVarint(tag >>> Byte.SIZE).writeByte(flags);
            time = writeCellTimes(flags, time);
            if (ColumnFormat.hasValue(flags)) {
                writeValue(nextBytes(ColumnFormat.valueColumn(tag >>> Byte.SIZE)));
            }
        }
    }

    private void writePlainCell(long id) {
        long span = nextBytes(ColumnFormat.valueColumn(id));
        int length = (int) span;
        if (id > Byte.MAX_VALUE || length > Long.BYTES) {
            value.writeVarint(id).writeByte(0);
            writeValue(span);
            return;
        }
        // Two stores instead of four writes: id, flags and length, then the value.
        value.ensure(2 * Long.BYTES);
        int at = value.length();
        BIG_ENDIAN.set(value.array(), at, id << 56 | (long) length << 40);
        BIG_ENDIAN.set(value.array(), at + 3, ByteWriter.getLong(bytes.array(), offset(span)));
        value.setLength(at + 3 + length);
    }

    private void writeValue(long span) {
        int length = (int) span;
        value.writeVarint(length).writeFew(bytes.array(), offset(span), length);
    }

    private int writeCellTimes(int flags, int previous) {
        int time = previous;
        if ((flags & Cells.CELL_TIMESTAMP) != 0) {
            value.writeZigzag(nextNumber(ColumnFormat.CELL_TIMESTAMP));
        }
        if ((flags & Cells.CELL_EXPIRES) != 0) {
            value.writeVarint(nextNumber(ColumnFormat.CELL_TTL));
            time = writeTime(ColumnFormat.CELL_TIME, time);
        }
        return (flags & Cells.CELL_TOMBSTONE) == 0 ? time : writeTime(ColumnFormat.CELL_TIME, time);
    }

    private int writeTime(int column, int previous) {
        int time = previous + (int) nextNumber(column);
        value.writeInt(time);
        return time;
    }

    private static int offset(long span) {
        return (int) (span >>> Integer.SIZE);
    }

    private long nextNumber(int id) {
        Column column = columns[id];
        if (column.at == column.end) {
            loadNumbers(column);
        }
        return numbers[column.at++];
    }

    private long nextBytes(int id) {
        Column column = columns[id];
        if (column.at == column.end) {
            loadBytes(id, column);
        }
        return numbers[column.at++];
    }

    private void loadNumbers(Column column) {
        int count = bits.read(1) == 1 ? items : bits.readCount(BYTES_MAX);
        column.at = numberCount;
        numberCount = Objects.checkIndex(numberCount + count, BYTES_MAX);
        column.end = numberCount;
        if (numbers.length < numberCount + count) { // the spare part is for words
            numbers = Arrays.copyOf(numbers, 2 * numberCount);
        }
        sequences.read(numbers, column.at, column.end);
    }

    private void loadBytes(int id, Column column) {
        loadNumbers(column);
        int width = (int) bits.read(ColumnFormat.WIDTH_BITS);
        int stride = width == 0 ? 0 : width + Long.BYTES; // a short word is stored as eight bytes
        int start = bytes.length();
        int count = 0;
        long[] values = numbers;
        for (int i = column.at; i < column.end; i++) {
            if (values[i] == width) {
                values[i] |= start + (long) stride * count++ << Integer.SIZE;
            } else {
                int length = (int) Objects.checkIndex(values[i], textEnd - textAt + 1L);
                values[i] |= (long) textAt << Integer.SIZE;
                textAt += length;
            }
        }
        byte[] target =
                bytes.setLength(Objects.checkIndex(start + stride * count, 4 * BYTES_MAX)).array();
        int words = numberCount;
        for (int done = 0; done < width; ) {
            int size = ColumnFormat.wordBytes(id, width - done);
            sequences.read(values, words, words + count);
            for (int i = 0; i < count; i++) {
                BIG_ENDIAN.set(
                        target,
                        start + done + i * stride,
                        values[words + i] << Long.SIZE - Byte.SIZE * size);
            }
            done += size;
        }
        bytes.ensure(Long.BYTES); // a short value is loaded as eight bytes
    }
}
