package io.helenus.sstable.model;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A reusable, growing byte buffer that is appended to. All integers are big-endian. [#array] changes when the buffer
/// grows. Not thread-safe.
public final class ByteWriter {
    private static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle SHORT =
            MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);

    private final @Nullable GrowthListener listener;
    private byte[] array;
    private int length;

    /// Is called before a writer allocates, and may throw to prevent it.
    @FunctionalInterface
    public interface GrowthListener {
        void beforeGrowth(int additionalBytes);
    }

    public ByteWriter(int capacity) {
        this(capacity, null);
    }

    public ByteWriter(int capacity, @Nullable GrowthListener listener) {
        array = new byte[capacity];
        this.listener = listener;
    }

    public ByteWriter() {
        this(64);
    }

    /// The bytes written are `[0, length())` of it. Valid until the next write.
    public byte[] array() {
        return array;
    }

    public int length() {
        return length;
    }

    public ByteWriter clear() {
        length = 0;
        return this;
    }

    /// Forgets all, and the memory too.
    public void release() {
        array = new byte[64];
        length = 0;
    }

    /// Gives what it has, array and all, to another and takes over what that one had.
    public void exchange(ByteWriter other) {
        byte[] array = this.array;
        int length = this.length;
        this.array = other.array;
        this.length = other.length;
        other.array = array;
        other.length = length;
    }

    /// Forgets what was written after the first `length` bytes, or makes room up to it.
    public ByteWriter setLength(int length) {
        if (length > this.length) {
            ensure(length - this.length);
        }
        this.length = length;
        return this;
    }

    public byte[] toArray() {
        return Arrays.copyOf(array, length);
    }

    public ByteWriter writeByte(int value) {
        ensure(1);
        array[length++] = (byte) value;
        return this;
    }

    public ByteWriter writeShort(int value) {
        ensure(Short.BYTES);
        SHORT.set(array, length, (short) value);
        length += Short.BYTES;
        return this;
    }

    public ByteWriter writeInt(int value) {
        ensure(Integer.BYTES);
        INT.set(array, length, value);
        length += Integer.BYTES;
        return this;
    }

    public ByteWriter writeLong(long value) {
        ensure(Long.BYTES);
        LONG.set(array, length, value);
        length += Long.BYTES;
        return this;
    }

    public ByteWriter writeBytes(byte[] from, int offset, int count) {
        ensure(count);
        System.arraycopy(from, offset, array, length, count);
        length += count;
        return this;
    }

    public ByteWriter writeBytes(byte[] from) {
        return writeBytes(from, 0, from.length);
    }

    /// A 32-bit length and then that many bytes; a negative length stands alone.
    public ByteWriter writeSized(byte[] from, int offset, int count) {
        return count <= 0 ? writeInt(count) : writeInt(count).writeFew(from, offset, count);
    }

    /// As [#writeBytes], but faster for the usual sizes of keys and numbers: two overlapping moves cost less than
    /// the call of [System#arraycopy]. For the innermost loops only, as it compiles to more code.
    public ByteWriter writeFew(byte[] from, int offset, int count) {
        ensure(count);
        byte[] to = array;
        int at = length;
        if (count >= Long.BYTES && count <= 2 * Long.BYTES) {
            int tail = count - Long.BYTES;
            LONG.set(to, at, getLong(from, offset));
            LONG.set(to, at + tail, getLong(from, offset + tail));
        } else if (count >= Integer.BYTES && count < Long.BYTES) {
            int tail = count - Integer.BYTES;
            INT.set(to, at, getInt(from, offset));
            INT.set(to, at + tail, getInt(from, offset + tail));
        } else if (count == 1) {
            to[at] = from[offset];
        } else {
            System.arraycopy(from, offset, to, at, count);
        }
        length = at + count;
        return this;
    }

    /// As [System#arraycopy], but faster for a few bytes. It may overwrite up to eight bytes after them.
    public static void copyToEnd(byte[] from, int offset, byte[] to, int at, int count) {
        if (count <= Long.BYTES
                && offset <= from.length - Long.BYTES
                && at <= to.length - Long.BYTES) {
            LONG.set(to, at, getLong(from, offset));
        } else {
            System.arraycopy(from, offset, to, at, count);
        }
    }

    /// LEB128 of an unsigned value.
    public ByteWriter writeVarint(long value) {
        ensure(10);
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            array[length++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        array[length++] = (byte) rest;
        return this;
    }

    public ByteWriter writeZigzag(long value) {
        return writeVarint((value << 1) ^ (value >> 63));
    }

    /// Overwrites four bytes written before.
    public ByteWriter setInt(int at, int value) {
        INT.set(array, at, value);
        return this;
    }

    public ByteWriter setByte(int at, int value) {
        array[at] = (byte) value;
        return this;
    }

    /// Makes room for `count` more bytes, to be filled through [#array] and taken by [#setLength].
    public void ensure(int count) {
        if (count > array.length - length) {
            grow(count);
        }
    }

    private void grow(int count) {
        int needed = Math.addExact(length, count);
        // A charged writer grows by less, because its spare capacity counts against a limit.
        int step = listener != null && array.length > DOUBLED_MAX ? array.length / 4 : array.length;
        // A few bytes usually follow a large value, and must not double the array.
        long wanted =
                Math.max((long) array.length + step, count > LARGE_BYTES ? needed + TAIL_BYTES : 0);
        int capacity = Math.max(needed, (int) Math.min(wanted, MAX));
        if (listener != null) {
            listener.beforeGrowth(capacity - array.length);
        }
        array = Arrays.copyOf(array, capacity);
    }

    private static final int LARGE_BYTES = 128 << 10;
    private static final long TAIL_BYTES = 4 << 10;
    private static final int DOUBLED_MAX = 4 << 20;
    private static final int MAX = Integer.MAX_VALUE - 16;

    public static long getLong(byte[] from, int at) {
        return (long) LONG.get(from, at);
    }

    public static int getInt(byte[] from, int at) {
        return (int) INT.get(from, at);
    }

    public static int getUnsignedShort(byte[] from, int at) {
        return (short) SHORT.get(from, at) & 0xffff;
    }
}
