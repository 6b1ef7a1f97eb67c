package io.helenus.sstable.columnar;

import io.helenus.sstable.model.ByteWriter;
import java.util.Arrays;

/// The values of one column of a block that is being encoded. Reusable.
final class ColumnValues {
    final int id;
    final ByteWriter bytes = new ByteWriter(0);

    /// The lengths, in a column of bytes.
    long[] numbers = {};

    int count;
    boolean hasBytes;

    ColumnValues(int id) {
        this.id = id;
    }

    void clear() {
        count = 0;
        bytes.clear();
    }

    void add(long value) {
        if (count == numbers.length) {
            numbers = Arrays.copyOf(numbers, 2 * count + 16);
        }
        numbers[count++] = value;
    }

    void add(byte[] from, int offset, int length) {
        add(length);
        hasBytes = true;
        bytes.writeFew(from, offset, length);
    }
}
