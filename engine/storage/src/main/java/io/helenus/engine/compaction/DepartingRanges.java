package io.helenus.engine.compaction;

import io.helenus.engine.storage.SSTable;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.file.CorruptSSTableException;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/// The token ranges of a table that this node is going to lose, one step at a time. Decides where files end and when cleanup
/// rewrites one, so that a byte is copied about once, however many steps there are. Immutable.
final class DepartingRanges {
    /// The files between the cuts have at least this size on average, or this fraction of a smaller bound.
    private static final long PIECE_BYTES_MIN = 256 << 10;

    private static final int PIECE_DIVISOR = 16;

    private static final int WIDE_CUTS_MIN = 4;

    private final RangeSet all;
    private final NavigableSet<Long> starts =
            new TreeSet<>(); // of the ranges and of what follows them
    private final long pieceBytesMin;

    /// @param ranges see [OwnedTokens#departing]
    /// @param fileBytes the size at which the table's files end
    DepartingRanges(List<TokenRange> ranges, long fileBytes) {
        all = new RangeSet(ranges);
        for (TokenRange range : ranges) {
            starts.add(range.first());
            if (range.right() < Long.MAX_VALUE) {
                starts.add(range.right() + 1);
            }
        }
        pieceBytesMin = Math.min(PIECE_BYTES_MIN, fileBytes / PIECE_DIVISOR);
    }

    /// Where to cut an output so that each range can be dropped as whole files; nowhere if these would be tiny.
    List<Long> cuts(TokenRange tokens, long bytes) {
        List<Long> cuts = List.copyOf(starts.subSet(tokens.first(), false, tokens.right(), true));
        return bytes / (cuts.size() + 1) >= pieceBytesMin ? cuts : List.of();
    }

    /// The same for the cleanup of a file.
    ///
    /// @param kept not empty, ascending; each overlaps the file's tokens
    List<Long> cuts(SSTable file, List<TokenRange> kept) {
        TokenRange tokens =
                TokenRange.between(
                        Math.max(file.firstToken(), kept.getFirst().first()),
                        Math.min(file.lastToken(), kept.getLast().right()));
        return cuts(tokens, file.file().bytes());
    }

    /// Whether a file spans so many ranges that it is cut ahead of their loss. That copies little more than its first cleanup would.
    boolean isWide(SSTable file) {
        TokenRange tokens = TokenRange.between(file.firstToken(), file.lastToken());
        return !file.isCold() && cuts(tokens, file.file().bytes()).size() >= WIDE_CUTS_MIN;
    }

    /// Whether the cleanup of a file should not wait for later steps. That is so if none of them would rewrite its output, or if
    /// it halves the file, because all such copies together are smaller than the file. Does I/O.
    ///
    /// @param kept as for [#cuts(SSTable, List)]
    boolean isWorthRewriting(SSTable file, List<TokenRange> kept) {
        boolean losesMore =
                !all.intersect(RangeSet.between(file.firstToken(), file.lastToken())).isEmpty();
        if (losesMore && file.isCold()) {
            return false; // it frees no local space
        }
        try (CleanupCopy copy = new CleanupCopy(file, kept, List.of())) {
            return copy.hasForeignData()
                    && (!losesMore
                            || !cuts(file, kept).isEmpty()
                            || 2 * copy.estimate() <= file.file().bytes());
        } catch (CorruptSSTableException e) {
            file.table().engine().noteDamage(e);
            return false;
        }
    }
}
