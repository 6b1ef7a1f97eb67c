package io.helenus.sstable.columnar;

import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.Cells;
import java.util.Arrays;

/// Decodes a run of rows that have the partition, the cells and the TTLs of the row before them, as nearly all rows of a
/// time series do. It fills them in directly in the block, one column at a time. Reusable.
final class RowRun {
    private static final int ROWS_MIN = 4;

    /// Keeps the rows in the CPU's first cache, and bounds the search for the end of a run.
    private static final int ROWS_MAX = 256;

    private final ColumnReader columns;
    private final int[] lengths = new int[ROWS_MAX];

    /// Where the next byte of each row goes.
    private final int[] cursors = new int[ROWS_MAX];

    /// The last expiry or deletion time of each row.
    private final int[] times = new int[ROWS_MAX];

    private int rows;
    private int rowFlags;
    private int cells;
    private int expiringCells;
    private int timedCells;

    RowRun(ColumnReader columns) {
        this.columns = columns;
    }

    /// Decodes the run that follows the last decoded item, and sets the key to that of its last row.
    ///
    /// @return its number of rows; 0 if there is no run
    int decode(ByteWriter key, int prefix, int rowsMax, ColumnDecoder.Sink sink) {
        if (!find(Math.min(rowsMax, ROWS_MAX))) {
            return 0;
        }
        int _ = columns.take(ColumnFormat.HEAD, rows);
        int first = columns.take(ColumnFormat.ROW_POSITION, rows);
        measure();
        byte[] block =
                sink.addRows(
                        key.setLength(prefix),
                        columns.bytes(),
                        columns.numbers(),
                        first,
                        rows,
                        lengths,
                        cursors);
        long last = columns.last(ColumnFormat.ROW_POSITION);
        key.setLength(prefix).writeBytes(columns.bytes(), ColumnReader.offset(last), (int) last);
        fill(block);
        return rows;
    }

    private boolean find(int rowsMax) {
        int head = (int) columns.last(ColumnFormat.HEAD);
        rowFlags = head >>> ColumnFormat.ROW_FLAGS_SHIFT & ColumnFormat.ROW_FLAGS;
        cells = head >>> ColumnFormat.CELL_COUNT_SHIFT;
        if ((head & (1 << ColumnFormat.ROW_FLAGS_SHIFT) - 1) != ColumnFormat.SPLIT_ROW
                || cells > ColumnFormat.SLOTS) {
            return false;
        }
        rows = columns.repeats(ColumnFormat.HEAD, 1, rowsMax);
        if (expires()) {
            rows = columns.repeats(ColumnFormat.TTL, 1, rows);
        }
        expiringCells = 0;
        timedCells = 0;
        for (int cell = 0; cell < cells && rows >= ROWS_MIN; cell++) {
            long tag = tag(cell);
            int flags = (int) tag & 0xff;
            // Cells with higher ids may share a column.
            if (tag >>> Byte.SIZE >= ColumnFormat.SLOTS
                    || flags != 0 && flags != Cells.CELL_EXPIRES && flags != Cells.CELL_TOMBSTONE) {
                return false;
            }
            expiringCells += flags == Cells.CELL_EXPIRES ? 1 : 0;
            timedCells += flags == 0 ? 0 : 1;
            rows = columns.repeats(ColumnFormat.tagColumn(cell), 1, rows);
        }
        if (expiringCells > 0 && rows >= ROWS_MIN) {
            rows =
                    columns.repeats(ColumnFormat.CELL_TTL, expiringCells, rows * expiringCells)
                            / expiringCells;
        }
        return rows >= ROWS_MIN;
    }

    private boolean expires() {
        return (rowFlags & Cells.ROW_LIVENESS_EXPIRES) != 0;
    }

    private long tag(int cell) {
        return columns.last(ColumnFormat.tagColumn(cell));
    }

    private void measure() {
        long[] numbers = columns.numbers();
        int fixed = 1 + Long.BYTES + 1 + 2 * cells + Integer.BYTES * timedCells;
        if (expires()) {
            fixed += varintBytes(columns.last(ColumnFormat.TTL)) + Integer.BYTES;
        }
        for (int i = 0; i < expiringCells; i++) {
            fixed += varintBytes(numbers[columns.take(ColumnFormat.CELL_TTL, 0) + i]);
        }
        Arrays.fill(lengths, 0, rows, fixed);
        for (int cell = 0; cell < cells; cell++) {
            if (ColumnFormat.hasValue((int) tag(cell))) {
                addLengths(
                        numbers,
                        columns.take(ColumnFormat.valueColumn(tag(cell) >>> Byte.SIZE), 0));
            }
        }
    }

    private void addLengths(long[] spans, int first) {
        for (int i = 0; i < rows; i++) {
            int length = (int) spans[first + i];
            lengths[i] += length + (length <= Byte.MAX_VALUE ? 1 : varintBytes(length));
        }
    }

    private static int varintBytes(long value) {
        return (ColumnFormat.bitLength(value | 1) + 6) / 7;
    }

    private void fill(byte[] block) {
        long[] numbers = columns.numbers();
        fillHeads(block, numbers, columns.take(ColumnFormat.TIMESTAMP, rows));
        int ttl = columns.take(ColumnFormat.CELL_TTL, rows * expiringCells);
        int time = columns.take(ColumnFormat.CELL_TIME, rows * timedCells);
        for (int cell = 0; cell < cells; cell++) {
            int tag = (int) numbers[columns.take(ColumnFormat.tagColumn(cell), rows)];
            if ((tag & 0xff) != 0) {
                fillTimes(
                        block,
                        tag,
                        (tag & Cells.CELL_EXPIRES) == 0 ? 0 : numbers[ttl++],
                        numbers,
                        time++);
            }
            if (ColumnFormat.hasValue(tag)) {
                fillValues(
                        block,
                        tag,
                        numbers,
                        columns.take(ColumnFormat.valueColumn(tag >>> Byte.SIZE), rows));
            }
        }
    }

    private void fillHeads(byte[] block, long[] numbers, int timestamps) {
        boolean expires = expires();
        long ttl = expires ? numbers[columns.take(ColumnFormat.TTL, rows)] : 0;
        int expiries = expires ? columns.take(ColumnFormat.EXPIRY, rows) : 0;
        Arrays.fill(times, 0, rows, 0);
        for (int i = 0; i < rows; i++) {
            int at = cursors[i];
            block[at] = (byte) rowFlags;
            ColumnFormat.BIG_ENDIAN.set(block, at + 1, numbers[timestamps + i]);
            at += 1 + Long.BYTES;
            if (expires) {
                times[i] = (int) numbers[expiries + i];
                at = putInt(block, putVarint(block, at, ttl), times[i]);
            }
            block[at] = (byte) cells;
            cursors[i] = at + 1;
        }
    }

    private void fillTimes(byte[] block, int tag, long ttl, long[] numbers, int first) {
        for (int i = 0; i < rows; i++) {
            int at = putTag(block, cursors[i], tag);
            times[i] += (int) numbers[first + i * timedCells];
            cursors[i] =
                    putInt(
                            block,
                            (tag & Cells.CELL_EXPIRES) == 0 ? at : putVarint(block, at, ttl),
                            times[i]);
        }
    }

    private void fillValues(byte[] block, int tag, long[] spans, int first) {
        byte[] bytes = columns.bytes();
        for (int i = (tag & 0xff) == 0 ? fillLongs(block, tag, spans, first) : 0; i < rows; i++) {
            int at = (tag & 0xff) == 0 ? putTag(block, cursors[i], tag) : cursors[i];
            int offset = ColumnReader.offset(spans[first + i]);
            int length = (int) spans[first + i];
            if (length == Long.BYTES) {
                block[at++] = Long.BYTES;
                ColumnFormat.BIG_ENDIAN.set(block, at, ByteWriter.getLong(bytes, offset));
            } else if (length == Integer.BYTES) {
                block[at++] = Integer.BYTES;
                ColumnFormat.BIG_ENDIAN_INT.set(block, at, ByteWriter.getInt(bytes, offset));
            } else {
                at = putVarint(block, at, length);
                System.arraycopy(bytes, offset, block, at, length);
            }
            cursors[i] = at + length;
        }
    }

    /// Fills plain cells for as long as their values have eight bytes, and returns their number.
    private int fillLongs(byte[] block, int tag, long[] spans, int first) {
        byte[] bytes = columns.bytes();
        int[] offsets = cursors;
        int count = rows;
        int header = tag << 16 | Long.BYTES << 8;
        int i = 0;
        for (; i < count && (int) spans[first + i] == Long.BYTES; i++) {
            int at = offsets[i];
            long value =
                    (long)
                            ColumnFormat.LITTLE_ENDIAN.get(
                                    bytes, ColumnReader.offset(spans[first + i]));
            ColumnFormat.BIG_ENDIAN_INT.set(block, at, header);
            ColumnFormat.LITTLE_ENDIAN.set(block, at + 3, value);
            offsets[i] = at + 3 + Long.BYTES;
        }
        return i;
    }

    private static int putTag(byte[] block, int at, int tag) {
        block[at] = (byte) (tag >>> Byte.SIZE);
        block[at + 1] = (byte) tag;
        return at + 2;
    }

    private static int putInt(byte[] block, int at, int value) {
        ColumnFormat.BIG_ENDIAN_INT.set(block, at, value);
        return at + Integer.BYTES;
    }

    private static int putVarint(byte[] block, int start, long value) {
        int at = start;
        long rest = value;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            block[at++] = (byte) (rest | 0x80);
        }
        block[at] = (byte) rest;
        return at + 1;
    }
}
