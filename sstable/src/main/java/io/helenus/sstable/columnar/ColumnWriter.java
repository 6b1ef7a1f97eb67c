package io.helenus.sstable.columnar;

import io.helenus.sstable.model.ByteWriter;
import java.util.Arrays;

/// Writes the columns of one block as numbers and text. Reusable.
final class ColumnWriter {
    /// Longer values are never treated as numbers.
    private static final int WIDTH_MAX = 34;

    /// Precedes each clustering value in a position.
    private static final byte VALUE_TAG = 0x40;

    /// Of clustering values, in the order in which they are looked for.
    private static final int[] VALUE_WIDTHS = {8, 16, 17, 4, 2, 1};

    private static final int DICTIONARY_COUNT_MIN = 16;

    private final boolean isExtended;
    private final BitWriter bits = new BitWriter();
    private final SequenceEncoder sequences;
    private final SeriesEncoder series;
    private final ColumnValues heads = new ColumnValues(ColumnFormat.OTHER_POSITION);
    private final ColumnValues tails = new ColumnValues(ColumnFormat.ROW_POSITION);
    private final ColumnValues distinct = new ColumnValues(ColumnFormat.WHOLE_VALUE);
    private long[] words = {};
    private int[] offsets = {};
    private int[] hashTable = {};
    private int items;

    ColumnWriter(boolean isExtended) {
        this.isExtended = isExtended;
        sequences = new SequenceEncoder(bits, isExtended);
        series = new SeriesEncoder(bits, sequences);
    }

    /// Begins a block whose items have these heads.
    void begin(ColumnValues itemHeads) {
        items = itemHeads.count;
        bits.clear();
        bits.writeNumber(items);
        series.clear();
        for (int i = 0; i < items; i++) {
            if ((itemHeads.numbers[i] & ColumnFormat.NEW_PARTITION) != 0) {
                series.beginPartition(i);
            }
        }
    }

    ByteWriter finish() {
        return bits.finish();
    }

    void write(ColumnValues column, ByteWriter text) {
        bits.writeFlag(column.count == items);
        if (column.count != items) {
            bits.writeNumber(column.count);
        }
        if (words.length < column.count) {
            words = new long[column.numbers.length];
            offsets = new int[words.length];
        }
        if (!column.hasBytes) {
            writeNumbers(column.numbers, column.count);
        } else if (!isExtended) {
            writePlain(column, text);
        } else if (column.id == ColumnFormat.ROW_POSITION && splitPositions(column)) {
            bits.writeFlag(true);
            writeBytes(heads, text);
            writeBytes(tails, text);
        } else {
            bits.writeFlag(false);
            writeBytes(column, text);
        }
    }

    private void writeNumbers(long[] values, int count) {
        if (isExtended) {
            series.write(values, count, count == items);
        } else {
            sequences.write(values, count);
        }
    }

    /// Separates the first or the last clustering value, typically a time, from the others.
    private boolean splitPositions(ColumnValues positions) {
        byte[] bytes = positions.bytes.array();
        for (int width : VALUE_WIDTHS) {
            int alone = width + 2; // with its tag and the terminator
            int asFirst = 0;
            int asLast = 0;
            int longer = 0;
            int start = 0;
            for (int i = 0; i < positions.count; i++) {
                int length = (int) positions.numbers[i];
                asFirst += length > alone && bytes[start + 1 + width] == VALUE_TAG ? 1 : 0;
                asLast += length >= alone && bytes[start + length - alone] == VALUE_TAG ? 1 : 0;
                longer += length > alone ? 1 : 0;
                start += length;
            }
            boolean isLast = isMost(asLast, positions.count);
            if (isLast && longer == 0) {
                return false;
            }
            if (isLast || isMost(asFirst, positions.count)) {
                split(positions, width, isLast);
                return true;
            }
        }
        return false;
    }

    private void split(ColumnValues positions, int width, boolean isLast) {
        heads.clear();
        tails.clear();
        int offset = 0;
        for (int i = 0; i < positions.count; i++) {
            int length = (int) positions.numbers[i];
            int head = Math.clamp(isLast ? length - width - 2L : width + 1L, 0, length);
            heads.add(positions.bytes.array(), offset, head);
            tails.add(positions.bytes.array(), offset + head, length - head);
            offset += length;
        }
    }

    private void writeBytes(ColumnValues column, ByteWriter text) {
        int width = numericWidth(column);
        boolean isOneNumber =
                width > 0 && (width <= Long.BYTES + 1 || column.id == ColumnFormat.ROW_POSITION);
        boolean hasDictionary =
                !isOneNumber && column.count >= DICTIONARY_COUNT_MIN && collectDistinct(column);
        bits.writeFlag(hasDictionary);
        if (hasDictionary) {
            bits.writeNumber(distinct.count);
            sequences.write(words, column.count);
        }
        writePlain(hasDictionary ? distinct : column, text);
    }

    /// Fills [#distinct], and [#words] with an index into it for each value. After a hash collision a value may be listed
    /// again.
    ///
    /// @return false if too few values repeat
    private boolean collectDistinct(ColumnValues column) {
        int hashBits = ColumnFormat.bitLength(column.count) + 4;
        if (hashTable.length < 1 << hashBits) {
            hashTable = new int[1 << hashBits];
        }
        distinct.clear();
        byte[] bytes = column.bytes.array();
        int end = 0;
        for (int i = 0; i < column.count; i++) {
            int start = end;
            end += (int) column.numbers[i];
            int slot =
                    (int)
                            (TokenPredictor.predict(bytes, start, end - start)
                                    >>> Long.SIZE - hashBits);
            int known = hashTable[slot]; // stale entries fail the comparison
            if (known >= distinct.count
                    || !Arrays.equals(
                            bytes,
                            start,
                            end,
                            bytes,
                            offsets[known],
                            offsets[known] + (int) distinct.numbers[known])) {
                if (isMost(distinct.count, column.count)) {
                    return false;
                }
                known = distinct.count;
                hashTable[slot] = known;
                offsets[known] = start;
                distinct.add(bytes, start, end - start);
            }
            words[i] = known;
        }
        return true;
    }

    private void writePlain(ColumnValues column, ByteWriter text) {
        writeNumbers(column.numbers, column.count);
        int width = numericWidth(column);
        bits.write(width, ColumnFormat.WIDTH_BITS);
        column.bytes.ensure(Long.BYTES); // a short word is loaded as eight bytes
        byte[] bytes = column.bytes.array();
        int count = 0;
        int offset = 0;
        for (int i = 0; i < column.count; i++) {
            int length = (int) column.numbers[i];
            if (length == width) {
                offsets[count++] = offset;
            } else {
                text.writeBytes(bytes, offset, length);
            }
            offset += length;
        }
        if (isExtended && width > 0) {
            bits.writeFlag(column.id == ColumnFormat.ROW_POSITION);
        }
        for (int done = 0; done < width; ) {
            int size = ColumnFormat.wordBytes(column.id == ColumnFormat.ROW_POSITION, width - done);
            for (int i = 0; i < count; i++) {
                words[i] =
                        ByteWriter.getLong(bytes, offsets[i] + done)
                                >> Long.SIZE - Byte.SIZE * size;
            }
            writeNumbers(words, count);
            done += size;
        }
    }

    private static boolean isMost(int part, int count) {
        return part >= count - count / 4;
    }

    /// The length of most values, if they are short and not printable ASCII; otherwise 0.
    private static int numericWidth(ColumnValues column) {
        long width = column.numbers[column.count / 2];
        int matches = 0;
        for (int i = 0; i < column.count; i++) {
            matches += column.numbers[i] == width ? 1 : 0;
        }
        if (width <= WIDTH_MAX && isMost(matches, column.count)) {
            for (int i = 0; i < column.bytes.length(); i++) {
                if (column.bytes.array()[i] < ' ') {
                    return (int) width;
                }
            }
        }
        return 0;
    }
}
