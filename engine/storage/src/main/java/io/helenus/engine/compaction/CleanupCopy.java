package io.helenus.engine.compaction;

import io.helenus.engine.compaction.output.CompactionOutput;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.read.TokenKeys;
import io.helenus.engine.storage.read.TokenSplits;
import io.helenus.engine.storage.verification.VerifiedRange;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.file.BlockExporter;
import io.helenus.sstable.file.SSTableCursor;
import io.helenus.sstable.model.ByteWriter;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Copies the owned token ranges of one SSTable to a compaction's output. Blocks stay compressed, only those at the edges
/// of a range are rebuilt, and foreign blocks are skipped. Nothing is purged. Does I/O; one thread at a time.
final class CleanupCopy implements AutoCloseable {
    private final SSTable file;
    private final List<TokenRange> owned;
    private final Deque<List<TokenRange>> pieces = new ArrayDeque<>(); // the files left to write
    private final ByteWriter chunk = new ByteWriter();
    private BlockExporter blocks;
    private int range; // of the first piece
    private byte @Nullable [] position; // null at the start of a range

    /// @param owned ascending; each overlaps the file's tokens
    /// @param cuts an output file ends before each of these tokens
    CleanupCopy(SSTable file, List<TokenRange> owned, List<Long> cuts) {
        assert owned.stream().noneMatch(TokenRange::wraps) : owned;
        this.file = file;
        this.owned = owned;
        RangeSet all = new RangeSet(owned);
        for (TokenRange slice : TokenSplits.between(new TreeSet<>(cuts))) {
            pieces.add(all.intersect(RangeSet.of(slice)).ranges());
        }
        blocks = newExporter(file);
    }

    private static BlockExporter newExporter(SSTable file) {
        return new BlockExporter(file.reader(), file.table().settings().sstable());
    }

    /// With several tokens per node, a file spans foreign ranges even if it has no rows in them.
    boolean hasForeignData() {
        byte[] from = {};
        for (TokenRange each : owned) {
            if (each.left() != Long.MIN_VALUE
                    && SSTableCursor.hasEntry(file.reader(), from, TokenKeys.start(each))) {
                return true;
            }
            from = TokenKeys.end(each);
            if (from == null) {
                return false;
            }
        }
        return SSTableCursor.hasEntry(file.reader(), from, null);
    }

    boolean hasOwnedData() {
        return owned.stream().anyMatch(this::hasData);
    }

    private boolean hasData(TokenRange tokens) {
        return SSTableCursor.hasEntry(
                file.reader(), TokenKeys.start(tokens), TokenKeys.end(tokens));
    }

    /// The approximate size of the output.
    long estimate() {
        return owned.stream()
                .filter(this::hasData)
                .mapToLong(each -> blocks.estimate(TokenKeys.start(each), TokenKeys.end(each)))
                .sum();
    }

    /// Copies about so many bytes.
    ///
    /// @return whether the copy is complete
    boolean step(CompactionOutput output, int bytes) throws IOException {
        chunk.clear();
        List<TokenRange> piece = pieces.getFirst();
        while (range < piece.size() && chunk.length() < bytes) {
            TokenRange current = piece.get(range);
            position =
                    blocks.export(
                            position == null ? TokenKeys.start(current) : position,
                            TokenKeys.end(current),
                            bytes,
                            chunk);
            if (position == null) {
                range++;
            }
        }
        if (chunk.length() > 0) {
            output.appendBlocks(chunk, file);
        }
        if (range == piece.size()) {
            output.endBlocks();
            pieces.removeFirst();
            range = 0;
            blocks.close();
            blocks = newExporter(file); // each file needs the dictionary and the layout
        }
        return pieces.isEmpty();
    }

    /// The tokens that the cleanup of some files removes, as unverified ranges.
    static List<VerifiedRange> removed(List<SSTable> files, List<TokenRange> owned) {
        byte[] first =
                Collections.min(files, Comparator.comparingLong(SSTable::firstToken))
                        .file()
                        .firstKey();
        byte[] last =
                Collections.max(files, Comparator.comparingLong(SSTable::lastToken))
                        .file()
                        .lastKey();
        RangeSet all = RangeSet.of(TokenKeys.range(first, last));
        return all.minus(new RangeSet(owned)).ranges().stream().map(VerifiedRange::none).toList();
    }

    @Override
    public void close() {
        blocks.close();
    }
}
