package io.helenus.sstable.columnar;

import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.Cells;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Splits the items of one block into columns. Reusable.
public final class ColumnEncoder {
    private final ColumnWriter writer;
    private final ColumnValues[] columns = new ColumnValues[ColumnFormat.COLUMNS];

    /// In the order of their first values.
    private final List<ColumnValues> used = new ArrayList<>();

    private final ByteWriter partition = new ByteWriter();
    private int items;

    /// The read position in the row that is being split.
    private int at;

    /// @param isExtended whether to write the extended format
    public ColumnEncoder(boolean isExtended) {
        writer = new ColumnWriter(isExtended);
        Arrays.setAll(columns, ColumnValues::new);
    }

    /// Begins a block.
    public void clear() {
        for (ColumnValues column : used) {
            column.clear();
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

    private ColumnValues column(int id) {
        ColumnValues column = columns[id];
        if (column.count == 0) {
            used.add(column);
        }
        return column;
    }

    private void addNumber(int id, long value) {
        column(id).add(value);
    }

    private void addBytes(int id, byte[] from, int offset, int length) {
        column(id).add(from, offset, length);
    }

    /// Appends the block's text to `text`.
    ///
    /// @return its numbers, valid until the next call
    public ByteWriter finish(ByteWriter text) {
        writer.begin(columns[ColumnFormat.HEAD]);
        for (ColumnValues column : used) {
            writer.write(column, text);
        }
        return writer.finish();
    }
}
