package io.helenus.engine.compaction;

import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.SSTableDraft;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.index.IndexBuild;
import io.helenus.sstable.file.BlockImporter;
import io.helenus.sstable.file.SSTableOptions;
import io.helenus.sstable.file.SSTableWriter;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowCursor.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The SSTables that one compaction writes, in sequence. Closing it without [#publish] deletes them. Used by one thread
/// at a time.
final class CompactionOutput implements AutoCloseable {
    private final TableStore table;
    private final SSTableOptions options;
    private final int level;
    private final List<SSTable> finished = new ArrayList<>();
    private @Nullable SSTableDraft draft;
    private @Nullable SSTableWriter writer;
    private @Nullable IndexBuild build;
    private @Nullable BlockImporter importer;
    private int indexed; // of the finished files

    /// Key tokens, in the order of keys as unsigned numbers, at which the output is cut.
    private final long[] cuts;

    private int nextCut;
    private final long[] sizes;
    private long lastToken;
    private long bytesFinished;
    private boolean keepsInPageCache;

    private final BooleanSupplier hasDropped;

    /// @param level that the files get
    /// @param hasDropped whether there were cells among the items of columns that the table has dropped
    CompactionOutput(
            TableStore table,
            SSTableOptions options,
            OutputBoundaries cut,
            int level,
            BooleanSupplier hasDropped) {
        this.hasDropped = hasDropped;
        this.level = level;
        this.table = table;
        this.options = options;
        cuts = cut.tokens().stream().mapToLong(token -> token ^ Long.MIN_VALUE).toArray();
        sizes = cut.sizes().stream().mapToLong(size -> size).toArray();
    }

    /// Has the outputs stay in the page cache if most of the inputs are there.
    void inheritPageCache(List<SSTable> inputs) {
        long balance = 0;
        for (SSTable input : inputs) {
            balance +=
                    2 * table.engine().files().cachedBytes(input.reader().path())
                            - input.file().bytes();
        }
        keepsInPageCache = balance > 0;
    }

    /// Writes the item that a forward cursor is at.
    void append(Kind kind, RowCursor from) throws IOException {
        byte[] key = from.keyArray();
        int offset = from.keyOffset();
        if (cuts.length > nextCut || sizes.length > 0) {
            cutBefore(ByteWriter.getLong(key, offset));
        }
        SSTableWriter to = writer;
        if (to == null) {
            to = begin();
        }
        if (kind == Kind.BOUNDARY) {
            to.appendBoundary(from);
            return;
        }
        to.append(
                kind,
                key,
                offset,
                from.keyLength(),
                from.valueArray(),
                from.valueOffset(),
                from.valueLength());
    }

    /// Writes exported blocks of one SSTable, instead of items. The output is one file.
    void appendBlocks(ByteWriter blocks, SSTable source) throws IOException {
        if (importer == null) {
            SSTableWriter to = begin();
            // The blocks may have cells of columns that were dropped since.
            to.describeAs(source.reader().schemaHeader());
            importer = new BlockImporter(to);
        }
        importer.append(blocks.array(), 0, blocks.length());
    }

    private void cutBefore(long token) throws IOException {
        boolean passed = false;
        while (nextCut < cuts.length && Long.compareUnsigned(token, cuts[nextCut]) >= 0) {
            nextCut++;
            passed = true;
        }
        SSTableWriter open = writer;
        if (open == null) {
            lastToken = token;
            return;
        }
        if (sizes.length > 0 && token != lastToken) {
            long size = sizes[Math.min(finished.size(), sizes.length - 1)];
            passed |= open.bytesWritten() >= size;
        }
        if (passed) {
            finishDraft();
        }
        lastToken = token;
    }

    private SSTableWriter begin() throws IOException {
        SSTableDraft begun = table.newAnnouncedDraft(options);
        draft = begun;
        if (keepsInPageCache) {
            begun.keepInPageCache();
        }
        writer = begun.writer();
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
            bytesFinished += done.file().bytes();
            draft = null;
            writer = null;
        }
    }

    /// Makes all of it durable.
    List<SSTable> finish() throws IOException {
        finishDraft();
        return List.copyOf(finished);
    }

    /// Finishes the files, and gives them their parts of the table's indexes, step by step.
    ///
    /// @return whether all have them
    boolean finishAndIndex(int itemsPerStep) throws IOException {
        finishDraft();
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

    /// Puts the finished files into the table in place of others.
    void publish(List<SSTable> gone) throws IOException {
        List<SSTable> added = List.copyOf(finished);
        finished.clear(); // what is not taken is given up there
        table.replace(gone, added);
    }

    long bytesWritten() {
        SSTableWriter open = writer;
        return bytesFinished + (open == null ? 0 : open.bytesWritten());
    }

    @Override
    public void close() throws IOException {
        SSTableDraft open = draft;
        draft = null;
        writer = null;
        IndexBuild unfinished = build;
        build = null;
        if (unfinished != null) {
            unfinished.close();
        }
        table.giveUp(finished);
        finished.clear();
        if (open != null) {
            open.close();
        }
    }
}
