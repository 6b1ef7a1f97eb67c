package io.helenus.engine.compaction.space;

import io.helenus.engine.compaction.merge.MergeInputs;
import io.helenus.engine.compaction.merge.OverlapMarkers;
import io.helenus.engine.compaction.merge.OverlapTimestamps;
import io.helenus.engine.compaction.merge.Purge;
import io.helenus.engine.storage.SSTable;
import io.helenus.sstable.file.BlockExporter;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.file.SSTableCursor;
import io.helenus.sstable.file.SSTablePoint;
import io.helenus.sstable.model.MergeCursor;
import io.helenus.sstable.model.PurgingCursor;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.ShadowedCursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Measures how much of one data block is dead, by running the cursors of a sweep over it. Does I/O; one thread at a time.
final class BlockSampler implements AutoCloseable {
    /// With more partitions in a block, some are in every other file, so Bloom filters exclude none.
    private static final int FILTERED_PARTITIONS_MAX = 4;

    /// A block of a sparse file spans many blocks of a dense one. A trial merge ends after so many times its size.
    private static final int MERGED_BLOCKS_MAX = 32;

    /// Shares of a block.
    ///
    /// @param dead what a sweep would drop
    /// @param mergeable what else a merge with all other files would drop, such as counter shards, duplicates and the
    ///     tombstones that older rows of their partition keep
    record Sample(double dead, double mergeable) {
        static final Sample LIVE = new Sample(0, 0);
    }

    private static final class LargeBlockException extends RuntimeException {
        LargeBlockException() {
            super("The block is too large for a sample", null, false, false);
        }
    }

    private final SSTable file;
    private final Survey.Rules rules;
    private final BlockExporter index;

    /// The files that may shadow any part of it; retained.
    private final List<SSTable> neighbours;

    private final OverlapTimestamps outside;
    private final OverlapMarkers markers;
    private final SSTablePoint point = new SSTablePoint();
    private final List<byte[]> partitions = new ArrayList<>();
    private byte[] start = {};
    private byte @Nullable [] end;

    /// @param file retained by the caller
    BlockSampler(SSTable file, Survey.Rules rules) {
        this.file = file;
        this.rules = rules;
        index = new BlockExporter(file.reader(), file.table().settings().sstable());
        outside = new OverlapTimestamps(file.table(), List.of(file));
        markers = new OverlapMarkers(file.table(), List.of(file));
        neighbours = MergeInputs.shadowing(file.table(), List.of(file), true);
    }

    /// @param position from 0 to 1 in the file
    /// @param triesMerge whether to measure the mergeable share
    Sample measure(double position, boolean triesMerge) {
        if (neighbours.isEmpty() && !mayPurge()) {
            return Sample.LIVE;
        }
        BlockExporter.BlockKeys block = index.blockAt(position);
        start = block.start();
        end = block.end();
        try {
            long bytes = readBlock();
            List<SSTable> others = shadowing();
            if (bytes == 0 || (others.isEmpty() && !mayPurge())) {
                return Sample.LIVE;
            }
            RowCursor source = open(List.of(file));
            RowCursor shadowed =
                    others.isEmpty()
                            ? source
                            : new ShadowedCursor(
                                    source, open(others), true, rules.table().deciding());
            long kept = Math.min(bytes, count(purged(shadowed, outside::oldest), Long.MAX_VALUE));
            long merged =
                    triesMerge && kept > 0 ? Math.min(kept, contribution(others, bytes)) : kept;
            return new Sample(1 - (double) kept / bytes, (double) (kept - merged) / bytes);
        } catch (LargeBlockException _) {
            return Sample.LIVE;
        } finally {
            point.clear();
            markers.release();
        }
    }

    private boolean mayPurge() {
        return file.reader().metadata().minDropTime() <= rules.nowSeconds()
                || file.table().settings().dropped() != null;
    }

    /// Notes its first partitions, and returns its size.
    private long readBlock() {
        partitions.clear();
        long bytes = 0;
        try (RowCursor cursor = open(List.of(file))) {
            while (cursor.next() != RowCursor.Kind.END) {
                bytes += cursor.keyLength() + cursor.valueLength();
                byte[] key = cursor.keyArray();
                int at = cursor.keyOffset();
                if (partitions.size() <= FILTERED_PARTITIONS_MAX
                        && (partitions.isEmpty()
                                || !RowKeys.samePartition(partitions.getLast(), 0, key, at))) {
                    partitions.add(Arrays.copyOfRange(key, at, at + cursor.keyLength()));
                }
            }
        }
        return bytes;
    }

    private List<SSTable> shadowing() {
        byte[] last = end == null ? file.file().lastKey() : end;
        return neighbours.stream()
                .filter(other ->
                        MergeInputs.mayShadow(other, start, last, file.file().minTimestamp()))
                .filter(other ->
                        partitions.size() > FILTERED_PARTITIONS_MAX || mayHavePartitions(other))
                .toList();
    }

    private boolean mayHavePartitions(SSTable other) {
        return partitions.stream()
                .anyMatch(key -> point.mayContainPartition(other.reader(), key, 0, ReadMode.FILL));
    }

    /// The bytes by which the block enlarges a merge of the newer files. Of two equal copies, only the older is redundant.
    private long contribution(List<SSTable> others, long blockBytes) {
        Comparator<SSTable> age =
                Comparator.comparingLong((SSTable each) -> each.file().maxTimestamp())
                        .thenComparingLong(SSTable::generation);
        List<SSTable> merged = new ArrayList<>(others);
        merged.removeIf(other -> age.compare(other, file) < 0);
        long limit = MERGED_BLOCKS_MAX * blockBytes;
        Purge.Outside nothing = (_, _) -> Long.MAX_VALUE;
        long without = merged.isEmpty() ? 0 : count(purged(open(merged), nothing), limit);
        if (without >= limit) {
            return blockBytes;
        }
        merged.add(file);
        return Math.max(0, count(purged(open(merged), nothing), Long.MAX_VALUE) - without);
    }

    private RowCursor purged(RowCursor source, Purge.Outside older) {
        return new PurgingCursor(
                source,
                new Purge(
                        rules.table(),
                        rules.nowSeconds(),
                        rules.limits().of(List.of(file)),
                        older,
                        markers,
                        () -> false));
    }

    private static long count(RowCursor cursor, long limit) {
        long bytes = 0;
        try (cursor) {
            while (bytes < limit && cursor.next() != RowCursor.Kind.END) {
                bytes += cursor.keyLength() + cursor.valueLength();
            }
        }
        return bytes;
    }

    /// Merges the block's key range of some files.
    private RowCursor open(List<SSTable> files) {
        RowCursor[] cursors = new RowCursor[files.size()];
        for (int i = 0; i < cursors.length; i++) {
            SSTableCursor cursor = new SSTableCursor().readAhead(0);
            cursor.onLargeBlock((_, bytes) -> {
                if ((long) bytes * cursors.length > rules.blockBytesMax()) {
                    throw new LargeBlockException();
                }
            });
            cursors[i] =
                    cursor.open(
                            files.get(i).reader(),
                            start,
                            0,
                            start.length,
                            end,
                            0,
                            end == null ? 0 : end.length,
                            false,
                            ReadMode.SCAN);
        }
        return cursors.length == 1
                ? cursors[0]
                : new MergeCursor().open(cursors, cursors.length, false);
    }

    @Override
    public void close() {
        try (outside) {
            index.close();
        } finally {
            neighbours.forEach(SSTable::release);
        }
    }
}
