package io.helenus.engine.storage.index.format;

import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Iterates over the positions that match a range of terms. Postings are ordered by term, so it scans all of them and
/// keeps the first few thousand positions in memory. When those are consumed, it scans again.
public final class RangePositions implements PositionIterator {
    /// Opens a walk over all parts of the index.
    public interface Source {
        Postings[] open();
    }

    private static final int KEPT_MAX = 8 << 10;

    private final Source source;
    private final int keptMax;
    private List<byte[]> kept = List.of();
    private int at = -1;
    private boolean hasMore = true;
    private byte[] from = {}; // the first place that is wanted

    public RangePositions(Source source) {
        this(source, KEPT_MAX);
    }

    RangePositions(Source source, int keptMax) {
        this.source = source;
        this.keptMax = keptMax;
    }

    @Override
    public boolean next() {
        at++;
        while (at == kept.size()) {
            if (!hasMore) {
                return false;
            }
            collect();
            at = 0;
        }
        return true;
    }

    /// Gathers the first places from `from` on.
    private void collect() {
        List<byte[]> found = new ArrayList<>();
        byte[] limit = null; // places from it on are for later
        Postings[] parts = source.open();
        try {
            for (Postings part : parts) {
                while (part.next()) {
                    if (isWanted(part, limit)) {
                        int place = part.placeOffset();
                        found.add(
                                Arrays.copyOfRange(
                                        part.array(), place, place + part.placeLength()));
                        if (found.size() >= 2 * keptMax) {
                            limit = cut(found, limit);
                        }
                    }
                }
            }
        } finally {
            for (Postings part : parts) {
                part.close();
            }
        }
        limit = cut(found, limit);
        kept = found;
        hasMore = limit != null;
        if (limit != null) {
            from = limit;
        }
    }

    private boolean isWanted(Postings part, byte @Nullable [] limit) {
        byte[] array = part.array();
        int offset = part.placeOffset();
        int length = part.placeLength();
        return RowKeys.compare(array, offset, length, from, 0, from.length) >= 0
                && (limit == null
                        || RowKeys.compare(array, offset, length, limit, 0, limit.length) < 0);
    }

    /// Leaves the first ones, in order.
    ///
    /// @param known what came after them before
    /// @return what comes after them, or null if there is nothing
    private byte @Nullable [] cut(List<byte[]> found, byte @Nullable [] known) {
        sort(found);
        if (found.size() <= keptMax) {
            return known;
        }
        byte[] limit = found.get(keptMax);
        found.subList(keptMax, found.size()).clear();
        return limit;
    }

    /// Each once.
    private static void sort(List<byte[]> found) {
        found.sort(Arrays::compareUnsigned);
        int count = 0;
        for (byte[] place : found) {
            if (count == 0 || !Arrays.equals(found.get(count - 1), place)) {
                found.set(count++, place);
            }
        }
        found.subList(count, found.size()).clear();
    }

    @Override
    public void skipTo(byte[] key, int offset, int length) {
        while (at + 1 < kept.size() && isBefore(kept.get(at + 1), key, offset, length)) {
            at++;
        }
        if (isBefore(from, key, offset, length)) {
            from = new ByteWriter(length).writeBytes(key, offset, length).toArray();
        }
    }

    private static boolean isBefore(byte[] place, byte[] key, int offset, int length) {
        return RowKeys.compare(place, 0, place.length, key, offset, length) < 0;
    }

    @Override
    public byte[] array() {
        return kept.get(at);
    }

    @Override
    public int offset() {
        return 0;
    }

    @Override
    public int length() {
        return kept.get(at).length;
    }

    @Override
    public void close() {
        // Its walks are closed when they have ended.
    }
}
