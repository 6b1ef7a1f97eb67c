package io.helenus.sstable.codec;

import com.github.luben.zstd.Zstd;

/// The Zstandard dictionary of one SSTable, which may be empty. It stays on the heap in its stored, compressed form. The
/// native form that decompression needs is built on demand, without I/O, and kept in a [DictionaryCache]. Thread-safe.
public final class ZstdDictionary implements AutoCloseable {
    /// The limit of a dictionary before compression.
    public static final int BYTES_MAX = 256 << 10;

    private static final int STORED_LEVEL = 9;

    private final byte[] stored;
    private final int length;
    private final DictionaryCache.Slot slot;

    /// @param stored becomes this object's own
    /// @param length before compression
    public ZstdDictionary(byte[] stored, int length, DictionaryCache cache) {
        if (!isWithinLimit(stored.length, length)) {
            throw new IllegalArgumentException(
                    "A compression dictionary has %s bytes (%s stored), limit is %s"
                            .formatted(length, stored.length, BYTES_MAX));
        }
        this.stored = stored;
        this.length = length;
        slot = cache.newSlot(() -> Zstd.decompress(stored, length));
    }

    public static ZstdDictionary of(byte[] content, DictionaryCache cache) {
        return new ZstdDictionary(
                content.length == 0 ? content : Zstd.compress(content, STORED_LEVEL),
                content.length,
                cache);
    }

    public static boolean isWithinLimit(int storedLength, int length) {
        return length >= 0 && length <= BYTES_MAX && storedLength <= 2 * BYTES_MAX;
    }

    /// Must not be modified.
    public byte[] stored() {
        return stored;
    }

    public int length() {
        return length;
    }

    /// Decompresses a frame that has no magic number.
    ///
    /// @return the decompressed length, or -1 if the frame is malformed or does not fit
    /// @throws com.github.luben.zstd.ZstdException if the dictionary is malformed
    public int decompress(
            DictionaryContext context,
            byte[] source,
            int sourceAt,
            int sourceLength,
            byte[] target,
            int targetAt,
            int targetLength) {
        DictionaryCache.Entry entry = length == 0 ? null : slot.pin();
        try {
            return context.decompress(
                    entry == null ? 0 : entry.address,
                    source,
                    sourceAt,
                    sourceLength,
                    target,
                    targetAt,
                    targetLength);
        } finally {
            if (entry != null) {
                entry.unpin();
            }
        }
    }

    /// Frees the native form. Idempotent.
    @Override
    public void close() {
        slot.clear();
    }
}
