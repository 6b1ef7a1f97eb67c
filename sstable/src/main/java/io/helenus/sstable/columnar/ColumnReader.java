package io.helenus.sstable.columnar;

import io.helenus.sstable.model.ByteWriter;
import java.util.Arrays;
import java.util.Objects;

/// Reads the columns of a [ColumnWriter], each when its first value is needed. A value of bytes is returned as a *span*: its
/// offset in [#bytes] (high half) and its length. Malformed input throws [IndexOutOfBoundsException]. Reusable.
final class ColumnReader {
    private static final int BYTES_MAX = ColumnDecoder.BYTES_MAX;

    private final boolean isExtended;
    private final BitReader bits = new BitReader();
    private final SequenceDecoder sequences;
    private final SeriesDecoder series;

    /// The text, followed by the values that were stored as words or in two parts.
    private final ByteWriter bytes = new ByteWriter();

    // The unread part of each column in numbers.
    private final int[] positions = new int[ColumnFormat.COLUMNS];
    private final int[] ends = new int[ColumnFormat.COLUMNS];

    private long[] numbers = {};
    private long[] words = {};
    private int numberCount;
    private int textAt;
    private int textEnd;
    private int items;

    ColumnReader(boolean isExtended) {
        this.isExtended = isExtended;
        sequences = new SequenceDecoder(bits, isExtended);
        series = new SeriesDecoder(bits, sequences);
    }

    byte[] textBuffer(int length) {
        textEnd = length;
        return bytes.clear().setLength(length).array();
    }

    /// Begins a block, and returns its number of items.
    int begin(byte[] source, int offset, int length) {
        Arrays.fill(positions, 0);
        Arrays.fill(ends, 0);
        numberCount = 0;
        textAt = 0;
        series.clear();
        bits.reset(source, offset, length);
        items = bits.readCount(BYTES_MAX);
        return items;
    }

    boolean isAtEnd() {
        return bits.isAtEnd() && textAt == textEnd;
    }

    /// Changes when a column is loaded. Eight bytes can be read after every span.
    byte[] bytes() {
        return bytes.array();
    }

    static int offset(long span) {
        return (int) (span >>> Integer.SIZE);
    }

    long nextNumber(int id) {
        if (positions[id] == ends[id]) {
            load(id, false);
        }
        return numbers[positions[id]++];
    }

    long nextSpan(int id) {
        if (positions[id] == ends[id]) {
            load(id, true);
        }
        return numbers[positions[id]++];
    }

    /// The values of all loaded columns, for [#take]. Changes when a column is loaded.
    long[] numbers() {
        return numbers;
    }

    /// Consumes values of a loaded column, and returns the index of the first in [#numbers].
    int take(int id, int count) {
        int first = Objects.checkFromIndexSize(positions[id], count, ends[id]);
        positions[id] += count;
        return first;
    }

    /// The value of a column that was consumed last.
    long last(int id) {
        return numbers[positions[id] - 1];
    }

    /// How many of the next values of a loaded column, up to `max`, equal the one `period` before them.
    int repeats(int id, int period, int max) {
        int at = positions[id];
        int count = Math.min(max, ends[id] - at);
        int same =
                Arrays.mismatch(numbers, at, at + count, numbers, at - period, at - period + count);
        return same < 0 ? count : same;
    }

    private void load(int id, boolean hasBytes) {
        int count = bits.readFlag() ? items : bits.readCount(BYTES_MAX);
        int at = allocate(count);
        positions[id] = at;
        ends[id] = at + count;
        if (!hasBytes) {
            boolean _ = readNumbers(numbers, at, count);
        } else if (!isExtended) {
            readPlain(id, at, count);
        } else if (bits.readFlag()) {
            readInTwoParts(id, at, count);
        } else {
            readBytes(id, at, count);
        }
        numberCount = at + count;
        bytes.ensure(Long.BYTES);
    }

    private int allocate(int count) {
        int at = numberCount;
        numberCount = Objects.checkIndex(at + count, BYTES_MAX);
        if (numbers.length < numberCount) {
            numbers = Arrays.copyOf(numbers, numberCount + numberCount / 2);
        }
        return at;
    }

    /// @return true only if they are all equal
    private boolean readNumbers(long[] values, int at, int count) {
        if (isExtended) {
            return series.read(values, at, count);
        }
        sequences.read(values, at, at + count);
        return false;
    }

    private void readInTwoParts(int id, int at, int count) {
        readBytes(id, at, count);
        int tails = allocate(count);
        readBytes(id, tails, count);
        for (int i = 0; i < count; i++) {
            long head = numbers[at + i];
            long tail = numbers[tails + i];
            int start = Objects.checkIndex(bytes.length(), 4 * BYTES_MAX);
            bytes.writeFew(bytes.array(), offset(head), (int) head);
            bytes.writeFew(bytes.array(), offset(tail), (int) tail);
            numbers[at + i] = (long) start << Integer.SIZE | bytes.length() - start;
        }
    }

    private void readBytes(int id, int at, int count) {
        if (!bits.readFlag()) {
            readPlain(id, at, count);
            return;
        }
        int distinctCount = bits.readCount(count);
        int distinct = allocate(distinctCount);
        sequences.read(numbers, at, at + count);
        readPlain(id, distinct, distinctCount);
        for (int i = at; i < at + count; i++) {
            numbers[i] = numbers[distinct + Objects.checkIndex((int) numbers[i], distinctCount)];
        }
    }

    private void readPlain(int id, int at, int count) {
        long[] values = numbers;
        boolean isUniform = readNumbers(values, at, count);
        int width = (int) bits.read(ColumnFormat.WIDTH_BITS);
        int stride = width == 0 ? 0 : width + Long.BYTES; // a short word is stored as eight bytes
        long span = (long) bytes.length() << Integer.SIZE | width;
        long step = (long) stride << Integer.SIZE;
        int numeric = count;
        if (isUniform && values[at] == width) {
            for (int i = at; i < at + count; i++) {
                values[i] = span;
                span += step;
            }
        } else {
            for (int i = at; i < at + count; i++) {
                if (values[i] == width) {
                    values[i] = span;
                    span += step;
                } else {
                    int length = (int) Objects.checkIndex(values[i], textEnd - textAt + 1L);
                    values[i] |= (long) textAt << Integer.SIZE;
                    textAt += length;
                    numeric--;
                }
            }
        }
        if (width > 0) {
            readWords(
                    isExtended ? bits.readFlag() : id == ColumnFormat.ROW_POSITION,
                    width,
                    stride,
                    numeric);
        }
    }

    private void readWords(boolean hasTerminator, int width, int stride, int count) {
        int start = bytes.length();
        int end = Objects.checkIndex(start + stride * count, 4 * BYTES_MAX);
        byte[] target = bytes.setLength(end).array();
        if (words.length < count) {
            words = new long[count + count / 4];
        }
        for (int done = 0; done < width; ) {
            int size = ColumnFormat.wordBytes(hasTerminator, width - done);
            boolean isConstantByte =
                    readNumbers(words, 0, count) && size == 1; // a tag or a terminator
            if (isConstantByte && done == 0) {
                Arrays.fill(target, start, end, (byte) words[0]);
            } else if (isConstantByte) {
                scatterByte((byte) words[0], target, start + done, end, stride);
            } else {
                scatter(words, count, Long.SIZE - Byte.SIZE * size, target, start + done, stride);
            }
            done += size;
        }
    }

    private static void scatterByte(byte value, byte[] target, int start, int end, int stride) {
        for (int at = start; at < end; at += stride) {
            target[at] = value;
        }
    }

    private static void scatter(
            long[] words, int count, int shift, byte[] target, int start, int stride) {
        int at = start;
        for (int i = 0; i < count; i++) {
            ColumnFormat.BIG_ENDIAN.set(target, at, words[i] << shift);
            at += stride;
        }
    }
}
