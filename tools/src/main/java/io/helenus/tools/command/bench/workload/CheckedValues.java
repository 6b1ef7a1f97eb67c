package io.helenus.tools.command.bench.workload;

import java.nio.ByteBuffer;

/// Incompressible values that prove which key they were written for: 8 bytes of version, then bytes derived from the
/// key and that version.
public final class CheckedValues {
    public static final int BYTES_MIN = 2 * Long.BYTES;

    private CheckedValues() {}

    static ByteBuffer of(long key, long version, int bytes) {
        ByteBuffer value = ByteBuffer.allocate(bytes).putLong(0, version);
        long seed = Hashing.hash(version, key);
        int at = Long.BYTES;
        for (; at + Long.BYTES <= bytes; at += Long.BYTES) {
            value.putLong(at, Hashing.hash(seed, at));
        }
        for (; at < bytes; at++) {
            value.put(at, (byte) Hashing.hash(seed, at));
        }
        return value;
    }

    /// Whether `value` is some version of the value of `key`.
    static boolean matches(long key, ByteBuffer value, int bytes) {
        return value.remaining() == bytes
                && value.equals(of(key, value.getLong(value.position()), bytes));
    }
}
