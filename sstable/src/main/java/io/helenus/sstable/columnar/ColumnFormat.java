package io.helenus.sstable.columnar;

import io.helenus.sstable.model.Cells;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Constants of the layout that the package describes.
final class ColumnFormat {
    static final int CODE_MASK = 3;
    static final int CODE_ROW = 0;
    static final int NEW_PARTITION = 4;
    static final int SPLIT_ROW = 8;
    static final int ROW_FLAGS_SHIFT = 4;
    static final int CELL_COUNT_SHIFT = 6;

    /// A row with other flags is stored whole.
    static final int ROW_FLAGS = Cells.ROW_LIVENESS | Cells.ROW_LIVENESS_EXPIRES;

    static final int HEAD = 0;
    static final int PARTITION_KEY = 1;
    static final int TOKEN = 2;
    static final int ROW_POSITION = 3;
    static final int OTHER_POSITION = 4;
    static final int WHOLE_VALUE = 5;
    static final int TIMESTAMP = 6;
    static final int TTL = 7;
    static final int EXPIRY = 8;
    static final int CELL_TIMESTAMP = 9;
    static final int CELL_TTL = 10;
    static final int CELL_TIME = 11;
    private static final int FIRST_TAG = 12;
    static final int SLOTS = 64;
    static final int COLUMNS = FIRST_TAG + 2 * SLOTS;

    static final int CONSTANT = 0;
    static final int PACKED = 1;
    static final int RICE = 2;
    static final int DELTA = 3;
    static final int SCALED = 4;
    static final int DECIMAL = 5;
    static final int INDEXED = 6;
    static final int RUNS = 7;
    static final int HUFFMAN = 8;
    static final int RANKED = 9;

    static final int LENGTH_BITS = 7;
    static final int WIDTH_BITS = 6;
    static final int PLACES_BITS = 3;
    static final int SERIES_PLACES_BITS = 4;
    static final int RICE_ESCAPE = 16;

    /// Of sequences within sequences.
    static final int DEPTH_MAX = 4;

    private static final double[] POWERS_OF_TEN = {
        1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
    };

    static final VarHandle LITTLE_ENDIAN =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    static final VarHandle BIG_ENDIAN =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    static final VarHandle BIG_ENDIAN_INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private ColumnFormat() {}

    static int kindBits(boolean isExtended) {
        return isExtended ? 4 : 3;
    }

    static int tagColumn(int ordinal) {
        return FIRST_TAG + (ordinal & SLOTS - 1);
    }

    static int valueColumn(long columnId) {
        return FIRST_TAG + SLOTS + ((int) columnId & SLOTS - 1);
    }

    static boolean hasValue(int cellFlags) {
        return (cellFlags & (Cells.CELL_TOMBSTONE | Cells.CELL_COUNTER)) != Cells.CELL_TOMBSTONE;
    }

    /// The size of the next word of a value of which `remaining` bytes are left.
    static int wordBytes(boolean hasTerminator, int remaining) {
        int aligned = hasTerminator && remaining > 1 ? remaining - 1 : remaining;
        return (aligned - 1) % Long.BYTES + 1;
    }

    static double powerOfTen(int places) {
        return POWERS_OF_TEN[places];
    }

    /// The IEEE 754 bits of a decimal.
    static long decimal(long unscaled, int places, boolean isFloat) {
        double value = (double) unscaled / POWERS_OF_TEN[places];
        return isFloat ? Float.floatToRawIntBits((float) value) : Double.doubleToRawLongBits(value);
    }

    static void decimals(
            long[] unscaled, int from, long[] to, int at, int count, int places, boolean isFloat) {
        if (places == 0 && !isFloat) { // counters need no division
            for (int i = 0; i < count; i++) {
                to[at + i] = Double.doubleToRawLongBits((double) unscaled[from + i]);
            }
            return;
        }
        for (int i = 0; i < count; i++) {
            to[at + i] = decimal(unscaled[from + i], places, isFloat);
        }
    }

    static int bitLength(long value) {
        return Long.SIZE - Long.numberOfLeadingZeros(value);
    }

    static long zigzag(long value) {
        return value << 1 ^ value >> 63;
    }

    static long unzigzag(long value) {
        return value >>> 1 ^ -(value & 1);
    }
}
