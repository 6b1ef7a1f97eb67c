package io.helenus.engine.compaction;

import io.helenus.engine.compaction.output.CompactionOutput;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.verification.VerifiedRange;
import io.helenus.sstable.file.BlockExporter;
import io.helenus.sstable.file.SSTableCursor;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Copies the owned token ranges of one SSTable to a compaction's output. Blocks stay compressed, only those at the edges
/// of a range are rebuilt, and foreign blocks are skipped. Nothing is purged. Does I/O; one thread at a time.
final class CleanupCopy implements AutoCloseable {
    private final SSTable file;
    private final List<OwnedTokens.Range> owned;
    private final BlockExporter blocks;
    private final ByteWriter chunk = new ByteWriter();
    private int range;
    private byte @Nullable [] position; // null at the start of a range

    /// @param owned ascending; each overlaps the file's tokens
    CleanupCopy(SSTable file, List<OwnedTokens.Range> owned) {
        this.file = file;
        this.owned = owned;
        blocks = new BlockExporter(file.reader(), file.table().settings().sstable());
    }

    /// With several tokens per node, a file spans foreign ranges even if it has no rows in them.
    boolean hasForeignData() {
        byte[] from = {};
        for (OwnedTokens.Range each : owned) {
            if (each.start() != Long.MIN_VALUE
                    && SSTableCursor.hasEntry(file.reader(), from, start(each))) {
                return true;
            }
            if (each.end() == Long.MAX_VALUE) {
                return false;
            }
            from = RowKeys.afterToken(each.end());
        }
        return SSTableCursor.hasEntry(file.reader(), from, null);
    }

    /// The approximate size of the output.
    long estimate() {
        return owned.stream()
                .filter(each -> SSTableCursor.hasEntry(file.reader(), start(each), end(each)))
                .mapToLong(each -> blocks.estimate(start(each), end(each)))
                .sum();
    }

    /// Copies about so many bytes.
    ///
    /// @return whether the copy is complete
    boolean step(CompactionOutput output, int bytes) throws IOException {
        chunk.clear();
        while (range < owned.size() && chunk.length() < bytes) {
            OwnedTokens.Range current = owned.get(range);
            position =
                    blocks.export(
                            position == null ? start(current) : position,
                            end(current),
                            bytes,
                            chunk);
            if (position == null) {
                range++;
            }
        }
        if (chunk.length() > 0) {
            output.appendBlocks(chunk, file);
        }
        return range == owned.size();
    }

    /// The tokens of a file that its cleanup removes, as unverified ranges.
    static List<VerifiedRange> removed(SSTable file, List<OwnedTokens.Range> owned) {
        List<VerifiedRange> removed = new ArrayList<>();
        long from = Math.max(RowKeys.token(file.file().firstKey(), 0), Long.MIN_VALUE + 1) - 1;
        for (OwnedTokens.Range kept : owned) {
            if (from < kept.start()) {
                removed.add(VerifiedRange.none(from, kept.start()));
            }
            from = kept.end();
        }
        long last = RowKeys.token(file.file().lastKey(), 0);
        if (from < last) {
            removed.add(VerifiedRange.none(from, last));
        }
        return removed;
    }

    private static byte[] start(OwnedTokens.Range range) {
        return RowKeys.afterToken(range.start());
    }

    private static byte @Nullable [] end(OwnedTokens.Range range) {
        return range.end() == Long.MAX_VALUE ? null : RowKeys.afterToken(range.end());
    }

    @Override
    public void close() {
        blocks.close();
    }
}
