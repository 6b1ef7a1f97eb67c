package io.helenus.sstable.cache;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/// An array of cached blocks, and the count of its readers. The holder of the cache's lock writes it.
///
/// A block is addressed by its end, where a search begins too:
///
/// | field   | bytes  | meaning                           |
/// |---------|--------|-----------------------------------|
/// | padding | 0 to 7 | makes the end a multiple of eight |
/// | content | n      |                                   |
/// | length  | 4      | n                                 |
/// | key     | 8, 8   | reader and file offset            |
final class Slab {
    static final int TRAILER_BYTES = Integer.BYTES + 2 * Long.BYTES;

    private static final int STRIPES =
            Math.min(128, 4 * Integer.highestOneBit(Runtime.getRuntime().availableProcessors()));
    private static final int LINE_INTS = 16;
    private static final VarHandle PIN = MethodHandles.arrayElementVarHandle(int[].class);
    private static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());
    private static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    final int number;
    final byte[] bytes;

    /// Each stripe has its own cache line, which is not that of the array's header.
    private final int[] pins = new int[(STRIPES + 2) * LINE_INTS];

    /// The end of the last block.
    int top;

    Slab(int number, byte[] bytes) {
        this.number = number;
        this.bytes = bytes;
    }

    static int sizeOf(int length) {
        return length + TRAILER_BYTES + 7 & -8;
    }

    int freeBytes() {
        return bytes.length - top;
    }

    /// @return the block's end
    int append(long readerId, long offset, byte[] source, int start, int length) {
        top += sizeOf(length);
        System.arraycopy(source, start, bytes, top - TRAILER_BYTES - length, length);
        INT.set(bytes, top - TRAILER_BYTES, length);
        LONG.set(bytes, top - 2 * Long.BYTES, readerId);
        LONG.set(bytes, top - Long.BYTES, offset);
        return top;
    }

    int start(int end) {
        return end - TRAILER_BYTES - length(end);
    }

    int length(int end) {
        return (int) INT.get(bytes, end - TRAILER_BYTES);
    }

    long readerId(int end) {
        return (long) LONG.get(bytes, end - 2 * Long.BYTES);
    }

    long offset(int end) {
        return (long) LONG.get(bytes, end - Long.BYTES);
    }

    /// @return the argument for [#unpin]
    int pin() {
        // Event loops have consecutive ids.
        int stripe = (((int) Thread.currentThread().threadId() & STRIPES - 1) + 1) * LINE_INTS;
        int _ = (int) PIN.getAndAdd(pins, stripe, 1);
        return stripe;
    }

    void unpin(int stripe) {
        int _ = (int) PIN.getAndAdd(pins, stripe, -1);
    }

    boolean isPinned() {
        for (int stripe = 1; stripe <= STRIPES; stripe++) {
            if ((int) PIN.getVolatile(pins, stripe * LINE_INTS) != 0) {
                return true;
            }
        }
        return false;
    }

    boolean poison() {
        Arrays.fill(bytes, (byte) 0xdb);
        return true;
    }
}
