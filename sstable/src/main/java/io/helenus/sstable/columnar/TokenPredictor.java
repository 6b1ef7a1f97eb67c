package io.helenus.sstable.columnar;

/// Predicts the first eight bytes of a row key from its partition key, so that they need not be stored. This is the
/// Murmur3 variant of the partitioner, but it belongs to the file format: a wrong prediction only costs space.
final class TokenPredictor {
    private static final long C1 = 0x87c37b91114253d5L;
    private static final long C2 = 0x4cf5ad432745937fL;

    private TokenPredictor() {}

    static long predict(byte[] key, int offset, int length) {
        long h1 = 0;
        long h2 = 0;
        int end = offset + length;
        int at = offset;
        for (; end - at >= 16; at += 16) {
            h1 ^= Long.rotateLeft((long) ColumnFormat.LITTLE_ENDIAN.get(key, at) * C1, 31) * C2;
            h1 = (Long.rotateLeft(h1, 27) + h2) * 5 + 0x52dce729;
            h2 ^= Long.rotateLeft((long) ColumnFormat.LITTLE_ENDIAN.get(key, at + 8) * C2, 33) * C1;
            h2 = (Long.rotateLeft(h2, 31) + h1) * 5 + 0x38495ab5;
        }
        h1 ^= Long.rotateLeft(tail(key, at, Math.min(at + 8, end)) * C1, 31) * C2 ^ length;
        h2 ^= Long.rotateLeft(tail(key, at + 8, end) * C2, 33) * C1 ^ length;
        return mix(h1 + h2) + mix(h1 + 2 * h2) ^ Long.MIN_VALUE;
    }

    private static long tail(byte[] key, int from, int to) {
        long word = 0;
        for (int at = from; at < to; at++) {
            word ^= (long) key[at] << Byte.SIZE * (at - from);
        }
        return word;
    }

    private static long mix(long value) {
        long mixed = (value ^ value >>> 33) * 0xff51afd7ed558ccdL;
        mixed = (mixed ^ mixed >>> 33) * 0xc4ceb9fe1a85ec53L;
        return mixed ^ mixed >>> 33;
    }
}
