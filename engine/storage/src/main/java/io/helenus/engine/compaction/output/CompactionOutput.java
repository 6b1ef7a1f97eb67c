package io.helenus.engine.compaction.output;

import io.helenus.engine.storage.FragmentSet;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.SSTableDraft;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.index.IndexBuild;
import io.helenus.sstable.columnar.BlockLayout;
import io.helenus.sstable.file.BlockImporter;
import io.helenus.sstable.file.SSTableOptions;
import io.helenus.sstable.file.SSTableWriter;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowCursor.Kind;
import io.helenus.sstable.window.WindowSplit;
import io.helenus.sstable.window.WindowSplitter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// The SSTables that one subcompaction writes: in sequence, or in one sequence for each time window. Closing it without
/// [#publish] deletes them. Used by one thread at a time.
public final class CompactionOutput implements AutoCloseable {
    private final TableStore table;
    private final SSTableOptions options;
    private final LongFunction<BlockLayout> layouts;
    private final int level;
    private final @Nullable FragmentSet fragments;
    private final List<SSTable> finished = new ArrayList<>();
    private final List<Sequence> sequences = new ArrayList<>();
    private final WindowSplitter splitter;
    private @Nullable IndexBuild build;
    private @Nullable BlockImporter importer;
    private int indexed; // of the finished files

    /// Key tokens, in the order of keys as unsigned numbers, at which the output is cut.
    private final long[] cuts;

    private final long[] sizes;

    private boolean keepsInPageCache;

    private final BooleanSupplier hasDropped;

    /// @param layouts gives the layout of an output for the timestamp that [WindowSplitter] creates it from
    /// @param bytesMax at which a file ends with its partition, whatever the boundaries say
    /// @param level that the files get
    /// @param hasDropped whether there were cells among the items of columns that the table has dropped
    public CompactionOutput(
            TableStore table,
            SSTableOptions options,
            LongFunction<BlockLayout> layouts,
            OutputBoundaries cut,
            long bytesMax,
            int level,
            BooleanSupplier hasDropped) {
        this.hasDropped = hasDropped;
        this.layouts = layouts;
        this.level = level;
        fragments = cut.fragments();
        this.table = table;
        this.options = options;
        cuts = cut.tokens().stream().mapToLong(token -> token ^ Long.MIN_VALUE).toArray();
        sizes =
                cut.sizes().isEmpty()
                        ? new long[] {bytesMax}
                        : cut.sizes().stream()
                                .mapToLong(size -> Math.min(size, bytesMax))
                                .toArray();
        WindowSplit split = cut.split();
        splitter =
                new WindowSplitter(
                        split == null ? null : split.limitedFor(options), this::newSequence);
    }

    private Sequence newSequence(long timestamp) {
        sequences.add(new Sequence(options.withLayout(layouts.apply(timestamp))));
        return sequences.getLast();
    }

    /// Has the outputs stay in the page cache if most of the inputs are there.
    public static void inheritPageCache(List<CompactionOutput> outputs, List<SSTable> inputs) {
        long balance = 0;
        for (SSTable input : inputs) {
            balance +=
                    2 * input.table().engine().files().cachedBytes(input.reader().path())
                            - input.file().bytes();
        }
        for (CompactionOutput output : outputs) {
            output.keepsInPageCache = balance > 0;
        }
    }

    /// Writes the item that a forward cursor is at.
    public void append(Kind kind, RowCursor from) throws IOException {
        splitter.append(kind, from);
    }

    /// Writes exported blocks of one SSTable, instead of items. They form one file until [#endBlocks].
    public void appendBlocks(ByteWriter blocks, SSTable source) throws IOException {
        if (importer == null) {
            SSTableWriter to = newSequence(Long.MAX_VALUE).begin();
            // The blocks may have cells of columns that were dropped since.
            to.describeAs(source.reader().schemaHeader());
            importer = new BlockImporter(to);
        }
        importer.append(blocks.array(), 0, blocks.length());
    }

    public void endBlocks() throws IOException {
        finishDrafts();
        importer = null;
    }

    /// Files that follow each other in key order.
    private final class Sequence implements WindowSplitter.Output {
        private final SSTableOptions fileOptions;
        private @Nullable SSTableDraft draft;
        private int nextCut;
        private int finishedCount;
        private long lastToken;

        Sequence(SSTableOptions fileOptions) {
            this.fileOptions = fileOptions;
        }

        @Override
        public SSTableWriter writerFor(byte[] key, int keyOffset) throws IOException {
            cutBefore(ByteWriter.getLong(key, keyOffset));
            SSTableDraft open = draft;
            return open == null ? begin() : open.writer();
        }

        private void cutBefore(long token) throws IOException {
            boolean passed = false;
            while (nextCut < cuts.length && Long.compareUnsigned(token, cuts[nextCut]) >= 0) {
                nextCut++;
                passed = true;
            }
            SSTableDraft open = draft;
            if (open != null && token != lastToken) {
                passed |=
                        open.writer().bytesWritten()
                                >= sizes[Math.min(finishedCount, sizes.length - 1)];
            }
            if (passed) {
                finishDraft();
            }
            lastToken = token;
        }

        private SSTableWriter begin() throws IOException {
            SSTableDraft begun =
                    fragments == null
                            ? table.newAnnouncedDraft(fileOptions)
                            : fragments.newDraft(fileOptions);
            draft = begun;
            if (keepsInPageCache) {
                begun.keepInPageCache();
            }
            return begun.writer();
        }

        private void finishDraft() throws IOException {
            SSTableDraft open = draft;
            if (open != null) {
                if (hasDropped.getAsBoolean()) {
                    open.nameDropped();
                }
                SSTable done = open.finish(level);
                finished.add(done);
                finishedCount++;
                draft = null;
            }
        }
    }

    private void finishDrafts() throws IOException {
        for (Sequence sequence : sequences) {
            sequence.finishDraft();
        }
    }

    private List<SSTableDraft> drafts() {
        List<SSTableDraft> open = new ArrayList<>();
        for (Sequence sequence : sequences) {
            if (sequence.draft != null) {
                open.add(sequence.draft);
            }
        }
        return open;
    }

    /// Makes all of it durable.
    public List<SSTable> finish() throws IOException {
        finishDrafts();
        return List.copyOf(finished);
    }

    /// Finishes the files, and gives them their parts of the table's indexes, step by step.
    ///
    /// @return whether all have them
    public boolean finishAndIndex(int itemsPerStep) throws IOException {
        finishDrafts();
        while (indexed < finished.size()) {
            IndexBuild open = build;
            if (open == null) {
                open = table.indexes().begin(finished.get(indexed));
                build = open;
            }
            if (open != null) {
                if (!open.step(itemsPerStep)) {
                    return false;
                }
                open.close();
                build = null;
            }
            indexed++;
        }
        return true;
    }

    /// Puts the finished files of all outputs into their table in place of others, atomically.
    public static void publish(List<CompactionOutput> outputs, List<SSTable> gone)
            throws IOException {
        List<SSTable> added = new ArrayList<>();
        for (CompactionOutput output : outputs) {
            added.addAll(output.finished);
            output.finished.clear(); // the table deletes them if it does not take them
        }
        outputs.getFirst().table.replaceCompacted(gone, added);
    }

    /// With the indexes that are complete.
    public long bytesWritten() {
        return finished.stream().mapToLong(SSTable::diskBytes).sum()
                + drafts().stream().mapToLong(draft -> draft.writer().bytesWritten()).sum();
    }

    @Override
    public void close() throws IOException {
        List<SSTableDraft> open = drafts();
        sequences.clear();
        IndexBuild unfinished = build;
        build = null;
        if (unfinished != null) {
            unfinished.close();
        }
        table.giveUp(finished);
        finished.clear();
        SSTableDraft.closeAll(open);
    }
}
