package io.helenus.sstable.columnar;

import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.Cells;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Splits the items of one block into columns. Reusable.
public final class ColumnEncoder {
    /// Longer values are never treated as numbers.
    private static final int WIDTH_MAX = 34;

    private final BitWriter bits = new BitWriter();
    private final SequenceEncoder sequences = new SequenceEncoder(bits);
    private final Column[] columns = new Column[ColumnFormat.COLUMNS];

    /// In the order of their first values.
    private final List<Column> used = new ArrayList<>();

    private final ByteWriter partition = new ByteWriter();
    private long[] words = {};
    private int items;

    /// The read position in the row that is being split.
    private int at;

    private static final class Column {
        final int id;
        final ByteWriter bytes = new ByteWriter(0);

        /// The lengths, in a column of bytes.
        long[] numbers = {};

        int count;
        boolean hasBytes;

        Column(int id) {
            this.id = id;
        }
    }

    public ColumnEncoder() {
        Arrays.setAll(columns, Column::new);
    }

    /// Begins a block.
    public void clear() {
        for (Column column : used) {
            column.count = 0;
            column.bytes.clear();
        }
        used.clear();
        items = 0;
    }

    /// Adds a well-formed item.
    ///
    /// @param code of the item in a data block
    public void add(
            int code, byte[] key, int keyLength, byte[] value, int valueOffset, int valueLength) {
        int prefix = RowKeys.partitionLength(key, 0);
        boolean isNew =
                items++ == 0
                        || !Arrays.equals(key, 0, prefix, partition.array(), 0, partition.length());
        boolean isRow = code == ColumnFormat.CODE_ROW;
        addNumber(ColumnFormat.HEAD, code | (isNew ? ColumnFormat.NEW_PARTITION : 0));
        if (isNew) {
            partition.clear().writeBytes(key, 0, prefix);
            int offset = RowKeys.PARTITION_KEY_OFFSET;
            addBytes(ColumnFormat.PARTITION_KEY, key, offset, prefix - offset);
            addNumber(
                    ColumnFormat.TOKEN,
                    ByteWriter.getLong(key, 0)
                            ^ TokenPredictor.predict(key, offset, prefix - offset));
        }
        addBytes(
                isRow ? ColumnFormat.ROW_POSITION : ColumnFormat.OTHER_POSITION,
                key,
                prefix,
                keyLength - prefix);
        if (isRow && (value[valueOffset] & ~ColumnFormat.ROW_FLAGS) == 0) {
            splitRow(value, valueOffset);
        } else {
            addBytes(ColumnFormat.WHOLE_VALUE, value, valueOffset, valueLength);
        }
    }

    private void splitRow(byte[] row, int offset) {
        long rowFlags = row[offset];
        addNumber(ColumnFormat.TIMESTAMP, ByteWriter.getLong(row, offset + 1));
        at = offset + 1 + Long.BYTES;
        int time = 0;
        if ((rowFlags & Cells.ROW_LIVENESS_EXPIRES) != 0) {
            addNumber(ColumnFormat.TTL, varint(row));
            time = addTime(ColumnFormat.EXPIRY, row, time);
        }
        long cells = varint(row);
        columns[ColumnFormat.HEAD].numbers[items - 1] |=
                ColumnFormat.SPLIT_ROW
                        | rowFlags << ColumnFormat.ROW_FLAGS_SHIFT
                        | cells << ColumnFormat.CELL_COUNT_SHIFT;
        for (int ordinal = 0; ordinal < cells; ordinal++) {
            long id = varint(row);
            int flags = row[at++] & 0xff;
            addNumber(ColumnFormat.tagColumn(ordinal), id << Byte.SIZE | flags);
            if ((flags & Cells.CELL_TIMESTAMP) != 0) {
                addNumber(ColumnFormat.CELL_TIMESTAMP, ColumnFormat.unzigzag(varint(row)));
            }
            if ((flags & Cells.CELL_EXPIRES) != 0) {
                addNumber(ColumnFormat.CELL_TTL, varint(row));
                time = addTime(ColumnFormat.CELL_TIME, row, time);
            }
            if ((flags & Cells.CELL_TOMBSTONE) != 0) {
                time = addTime(ColumnFormat.CELL_TIME, row, time);
            }
            if (ColumnFormat.hasValue(flags)) {
                int length = (int) varint(row);
                addBytes(ColumnFormat.valueColumn(id), row, at, length);
                at += length;
            }
        }
    }

    private int addTime(int column, byte[] row, int previous) {
        int time = ByteWriter.getInt(row, at);
        at += Integer.BYTES;
        addNumber(column, time - previous);
        return time;
    }

    private long varint(byte[] row) {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = row[at++];
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }

    private void addNumber(int id, long value) {
        Column column = columns[id];
        if (column.count == 0) {
            used.add(column);
        }
        if (column.count == column.numbers.length) {
            column.numbers = Arrays.copyOf(column.numbers, 2 * column.count + 16);
        }
        column.numbers[column.count++] = value;
    }

    private void addBytes(int id, byte[] from, int offset, int length) {
        addNumber(id, length);
        columns[id].hasBytes = true;
        columns[id].bytes.writeBytes(from, offset, length);
    }

    /// Appends the block's text to `text`.
    ///
    /// @return its numbers, valid until the next call
    public ByteWriter finish(ByteWriter text) {
        bits.clear();
        bits.writeNumber(items);
        for (Column column : used) {
            bits.write(column.count == items ? 1 : 0, 1);
            if (column.count != items) {
                bits.writeNumber(column.count);
            }
            sequences.write(column.numbers, column.count);
            if (column.hasBytes) {
                writeBytes(column, text);
            }
        }
        return bits.finish();
    }

    private void writeBytes(Column column, ByteWriter text) {
        int width = numericWidth(column);
        bits.write(width, ColumnFormat.WIDTH_BITS);
        if (words.length < column.count) {
            words = new long[column.numbers.length];
        }
        column.bytes.ensure(Long.BYTES); // a short word is loaded as eight bytes
        byte[] bytes = column.bytes.array();
        for (int done = 0; done < width; ) {
            int size = ColumnFormat.wordBytes(column.id, width - done);
            int count = 0;
            int offset = done;
            for (int i = 0; i < column.count; i++) {
                if (column.numbers[i] == width) {
                    words[count++] =
                            ByteWriter.getLong(bytes, offset) >> Long.SIZE - Byte.SIZE * size;
                }
                offset += (int) column.numbers[i];
            }
            sequences.write(words, count);
            done += size;
        }
        int offset = 0;
        for (int i = 0; i < column.count; i++) {
            int length = (int) column.numbers[i];
            if (length != width) {
                text.writeBytes(bytes, offset, length);
            }
            offset += length;
        }
    }

    /// The length of most values, if they are short and not printable ASCII; otherwise 0.
    private static int numericWidth(Column column) {
        long width = column.numbers[column.count / 2];
        int matches = 0;
        for (int i = 0; i < column.count; i++) {
            matches += column.numbers[i] == width ? 1 : 0;
        }
        if (width <= WIDTH_MAX && matches >= column.count - column.count / 4) {
            for (int i = 0; i < column.bytes.length(); i++) {
                if (column.bytes.array()[i] < ' ') {
                    return (int) width;
                }
            }
        }
        return 0;
    }
}
