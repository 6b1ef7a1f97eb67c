package io.helenus.tools.lib.tablecopy;

import io.helenus.sstable.model.EntryHash;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A simple column, an element of a non-frozen collection, or a field of a non-frozen user-defined type.
///
/// @param column an index into [Mapping#values]
/// @param position in a list or user-defined type; otherwise 0
/// @param path a set's element or a map's key; otherwise empty
/// @param expiry in seconds since 1970, or [#NEVER]
@SuppressWarnings("ArrayRecordComponent") // compared by `id` and `isCopiedAs`
record Cell(int column, int position, byte[] path, byte[] value, long writeTime, long expiry) {
    static final long NEVER = Long.MAX_VALUE;
    static final byte[] EMPTY = new byte[0];

    /// Identifies a cell within its row.
    record Id(int column, int position, ByteBuffer path) {}

    Id id() {
        return new Id(column, position, ByteBuffer.wrap(path));
    }

    /// A later write time is accepted, because a shadowed cell needs one.
    boolean isCopiedAs(@Nullable Cell stored) {
        return stored != null
                && Arrays.equals(value, stored.value)
                && expiry == stored.expiry
                && writeTime <= stored.writeTime;
    }

    Cell withTimes(long newWriteTime, long newExpiry) {
        return new Cell(column, position, path, value, newWriteTime, newExpiry);
    }

    long hash() {
        long hash =
                EntryHash.ofNumbers(EntryHash.ofNumbers(1, column, position), writeTime, expiry);
        return EntryHash.ofBytes(
                EntryHash.ofBytes(hash, path, 0, path.length), value, 0, value.length);
    }
}
