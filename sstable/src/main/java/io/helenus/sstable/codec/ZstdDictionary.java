package io.helenus.sstable.codec;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The Zstandard dictionary of one SSTable, which may be empty. It stays on the heap in its stored, compressed form. The
/// native form that decompression needs is built on demand, without I/O, and kept in a [DictionaryCache]. Thread-safe.
public final class ZstdDictionary implements AutoCloseable {
    /// The limit of a dictionary before compression.
    public static final int BYTES_MAX = 256 << 10;

    private static final int STORED_LEVEL = 9;

    /// A dictionary begins with a magic number and an id, little-endian. Frames omit the id.
    private static final int ID_AT = 4;

    /// The id 1, which training never assigns.
    private static final byte[] BORROWED_ID = {1, 0, 0, 0};

    private final byte[] stored;
    private final int length;
    private final DictionaryCache.Slot slot;
    private volatile @Nullable Boolean isBorrowed;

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
                content.length == 0 ? content : compress(content), content.length, cache);
    }

    private static byte[] compress(byte[] content) {
        byte[] frame = new byte[Math.toIntExact(Zstd.compressBound(content.length))];
        int length =
                ZstdContexts.compress(
                        content, content.length, frame, 0, frame.length, STORED_LEVEL);
        return Arrays.copyOf(frame, length);
    }

    /// A dictionary from another file, marked as [#isBorrowed].
    ///
    /// @throws IllegalArgumentException if it is malformed
    public static ZstdDictionary borrow(byte[] stored, int length, DictionaryCache cache) {
        ZstdDictionary given = new ZstdDictionary(stored, length, cache);
        if (length == 0) {
            return given;
        }
        try {
            ZstdLibrary.require();
            byte[] content = Zstd.decompress(stored, length);
            System.arraycopy(BORROWED_ID, 0, content, ID_AT, BORROWED_ID.length);
            return of(content, cache);
        } catch (ZstdException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException(
                    "A compression dictionary of %s bytes does not decompress to %s bytes"
                            .formatted(stored.length, length),
                    e);
        }
    }

    /// Whether it was copied from another file, and so may have fragments of rows that its own file does not store.
    public boolean isBorrowed() {
        Boolean known = isBorrowed;
        if (known == null) {
            known = length >= ID_AT + BORROWED_ID.length && hasBorrowedId();
            isBorrowed = known;
        }
        return known;
    }

    private boolean hasBorrowedId() {
        try {
            ZstdLibrary.require();
            return Zstd.getDictIdFromDict(Zstd.decompress(stored, length)) == BORROWED_ID[0];
        } catch (ZstdException _) {
            return false; // the reads of its file report the damage
        }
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
    /// @throws ZstdException if the dictionary is malformed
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
                    entry == null ? null : entry.dictionary,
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
