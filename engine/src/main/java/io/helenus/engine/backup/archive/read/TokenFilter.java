package io.helenus.engine.backup.archive.read;

import io.helenus.engine.maintenance.streaming.RangeSet;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.TokensCursor;
import java.util.Arrays;

/// Selects the partitions of some token ranges from cursors and mutations. Immutable.
public final class TokenFilter {
    // Inclusive, ascending.
    private final long[] first;
    private final long[] last;

    public TokenFilter(RangeSet ranges) {
        first = ranges.ranges().stream().mapToLong(range -> range.left() + 1).toArray();
        last = ranges.ranges().stream().mapToLong(TokenRange::right).toArray();
    }

    /// @param rows forward, and not stepped yet; closed with the result
    public RowCursor filter(RowCursor rows) {
        return new TokensCursor(rows, first, last);
    }

    public static long token(byte[] mutation, int offset, int length) {
        return RowKeys.token(mutation, MutationReader.partitionOffset(mutation, offset, length));
    }

    public boolean contains(long token) {
        int found = Arrays.binarySearch(last, token);
        int range = found < 0 ? -found - 1 : found;
        return range < last.length && token >= first[range];
    }
}
