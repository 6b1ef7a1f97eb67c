package io.helenus.engine.replication.replica.protocol;

import io.helenus.engine.storage.index.format.IndexSearch;
import io.helenus.sstable.model.RowKeys;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A half-open range of row keys, read in one direction. Its arrays must not be modified.
public final class KeyRange {
    /// After all keys: a token of all ones, and the longest partition key of ones. It has 64 KiB, so reads share it.
    @SuppressWarnings("MutablePublicArray")
    public static final byte[] RING_END = ringEnd();

    public final byte[] start;
    public final byte[] end;
    public final boolean reversed;

    /// Of an index, which is asked for places instead of rows.
    public final @Nullable IndexSearch search;

    /// If it begins within a row, how many bytes of its start are the key of that row; else 0.
    public final int rowBytes;

    /// Whether the blocks are cached even if it is a scan.
    public final boolean fillsCache;

    public KeyRange(byte[] start, byte[] end, boolean reversed) {
        this(start, end, reversed, null);
    }

    public KeyRange(byte[] start, byte[] end, boolean reversed, @Nullable IndexSearch search) {
        this(start, end, reversed, search, 0);
    }

    public KeyRange(
            byte[] start,
            byte[] end,
            boolean reversed,
            @Nullable IndexSearch search,
            int rowBytes) {
        this(start, end, reversed, search, rowBytes, false);
    }

    KeyRange(
            byte[] start,
            byte[] end,
            boolean reversed,
            @Nullable IndexSearch search,
            int rowBytes,
            boolean fillsCache) {
        this.fillsCache = fillsCache;
        this.start = start;
        this.end = end;
        this.reversed = reversed;
        this.search = search;
        this.rowBytes = rowBytes;
    }

    private static byte[] ringEnd() {
        byte[] end = new byte[RowKeys.PARTITION_KEY_OFFSET + RowKeys.PARTITION_KEY_BYTES_MAX + 1];
        Arrays.fill(end, (byte) 0xff);
        return end;
    }

    /// The range of a small scan. Its [#rest] is an ordinary one.
    public KeyRange fillingCache() {
        return new KeyRange(start, end, reversed, search, rowBytes, true);
    }

    boolean endsWithRing() {
        return Arrays.equals(end, RING_END);
    }

    /// What is left behind a key in the direction of reading: from the key on or, in reverse, before it.
    ///
    /// @param rowBytes of the key, see [#rowBytes]
    public KeyRange rest(byte[] key, int rowBytes) {
        return reversed
                ? new KeyRange(start, key, true)
                : new KeyRange(key, end, false, null, rowBytes);
    }

    /// The part of an ascending range before a key.
    public KeyRange before(byte[] key) {
        return new KeyRange(start, key, false, search, rowBytes, fillsCache);
    }

    /// The start, or the key of the row within which that is.
    public byte[] startOfRow() {
        return rowBytes == 0 ? start : Arrays.copyOf(start, rowBytes);
    }

    /// Whether it may be more than a partition.
    public boolean isScan() {
        return start.length <= RowKeys.TOKEN_BYTES
                || end.length <= RowKeys.TOKEN_BYTES
                || endsWithRing();
    }

    public boolean isEmpty() {
        return Arrays.compareUnsigned(start, end) >= 0;
    }

    /// Of the first key that there can be. All of a range have the same replicas.
    public long token() {
        byte[] padded = start.length < RowKeys.TOKEN_BYTES ? Arrays.copyOf(start, 8) : start;
        return RowKeys.token(padded, 0);
    }
}
