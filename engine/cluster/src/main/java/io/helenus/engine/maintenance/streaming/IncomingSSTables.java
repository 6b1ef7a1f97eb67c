package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.maintenance.streaming.TransferException.Reason;
import io.helenus.engine.storage.FragmentSet;
import io.helenus.engine.storage.Ingestion;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.SSTableDraft;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.budget.BlockMemory;
import io.helenus.engine.storage.budget.Job;
import io.helenus.engine.storage.read.TokenKeys;
import io.helenus.engine.util.binary.Binary;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.columnar.BlockLayout;
import io.helenus.sstable.file.BlockImporter;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.file.SSTableCursor;
import io.helenus.sstable.file.SSTableOptions;
import io.helenus.sstable.file.SSTableReader;
import io.helenus.sstable.file.SSTableWriter;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/// Builds SSTables from exported blocks and adds them to a table all at once. Create it before the source's files are
/// pinned. Closed without [#publish], or interrupted by a crash, it leaves nothing behind. One thread.
public final class IncomingSSTables implements AutoCloseable {
    private record OpenFile(SSTableDraft draft, BlockImporter importer) {}

    private final TableStore table;
    private final BlockMemory.Reservation memory;
    private final long startNanos;
    private final long incarnation;
    private final List<SSTable> finished = new ArrayList<>();
    private byte[] schemaHeader = {};
    private @Nullable OpenFile open;
    private @Nullable FragmentSet run;
    private int level;

    public IncomingSSTables(TableStore table) {
        this.table = table;
        memory = table.engine().budgets().blockReservation(Job.STREAMING, table);
        startNanos = table.engine().nanoTime();
        incarnation = table.incarnation();
    }

    /// Copies a slice of one of this node's own SSTables.
    public void copy(SSTableSlice slice, Transfer transfer) throws IOException, TransferException {
        beginFile(slice.file().reader().schemaHeader());
        ByteWriter chunk = new ByteWriter();
        byte[] position = SSTableSlice.NO_POSITION;
        do {
            transfer.requireWanted();
            try {
                position = slice.read(position, chunk.clear());
            } catch (RejectedExecutionException | CqlException e) {
                throw withoutMemory(e);
            }
            append(Binary.wrap(chunk));
        } while (position.length > 0);
        endFile();
    }

    /// Writes some of a cursor's items.
    @FunctionalInterface
    public interface Filter {
        void copy(RowCursor from, SSTableWriter to) throws IOException, TransferException;
    }

    /// Copies what a filter keeps of a slice of one of this node's own SSTables.
    public void copyFiltered(SSTableSlice slice, Filter filter)
            throws IOException, TransferException {
        SSTableReader reader = slice.file().reader();
        try (memory;
                SSTableDraft draft = newDraft(reader.metadata().layout())) {
            draft.writer().describeAs(reader.schemaHeader());
            for (TokenRange range : slice.ranges().ranges()) {
                byte[] from = TokenKeys.start(range);
                byte[] to = TokenKeys.end(range);
                int length = to == null ? 0 : to.length;
                try (SSTableCursor rows = new SSTableCursor()) {
                    rows.onLargeBlock((_, bytes) -> memory.cover(bytes));
                    rows.open(reader, from, 0, from.length, to, 0, length, false, ReadMode.SCAN);
                    filter.copy(rows, draft.writer());
                }
            }
            if (draft.writer().isEmpty()) {
                return;
            }
            finished.add(draft.finish(0));
        } catch (RejectedExecutionException | CqlException e) {
            throw withoutMemory(e);
        }
        table.indexes().complete(finished.getLast());
    }

    /// The finished files, which are not in the table yet.
    public List<SSTable> files() {
        return List.copyOf(finished);
    }

    /// @param fragments the run of the next files; null if each stands alone
    void continueRun(@Nullable FragmentSet fragments, int sourceLevel) {
        run = fragments;
        level = sourceLevel;
    }

    /// Takes over the finished files of another thread. Any thread, while the owner of this waits.
    synchronized void takeFrom(IncomingSSTables other) {
        finished.addAll(other.finished);
        other.finished.clear();
    }

    /// @param header of the source's file, which may name columns that the table has dropped since
    void beginFile(byte[] header) {
        schemaHeader = header;
    }

    void append(ByteBuffer blocks) throws IOException, TransferException {
        if (!blocks.hasRemaining()) {
            return; // an SSTable is never empty
        }
        if (open == null) {
            SSTableDraft draft = newDraft(BlockLayout.ROWS); // the blocks bring their own
            open = new OpenFile(draft, new BlockImporter(draft.writer(), memory::cover));
            draft.writer().describeAs(schemaHeader);
        }
        try (memory) {
            open.importer()
                    .append(
                            blocks.array(),
                            blocks.arrayOffset() + blocks.position(),
                            blocks.remaining());
        } catch (RejectedExecutionException | CqlException e) {
            throw withoutMemory(e);
        }
    }

    private static TransferException withoutMemory(RuntimeException refusal) {
        return new TransferException(
                refusal instanceof CqlException ? Reason.REJECTED : Reason.TRANSIENT,
                String.valueOf(refusal.getMessage()),
                refusal);
    }

    SSTableDraft newDraft(BlockLayout layout) throws IOException {
        synchronized (table.tracker().fileLock()) {
            if (table.isClosed()) {
                throw new IOException("Table %s is closed".formatted(table));
            }
            SSTableOptions options = table.settings().flushed().withLayout(layout);
            return run == null ? table.newAnnouncedDraft(options) : run.newDraft(options);
        }
    }

    /// Fsyncs the current file and builds its index parts.
    ///
    /// @return null if no block was appended
    @Nullable SSTable endFile() throws IOException {
        if (open == null) {
            return null;
        }
        SSTable file = open.draft().finish(level);
        open = null;
        return add(file);
    }

    /// Takes over a finished file, and builds the index parts that it lacks.
    SSTable add(SSTable file) throws IOException {
        finished.add(file);
        table.indexes().adopt(file);
        return file;
    }

    /// Adds the files to the table, durably.
    ///
    /// @return how many partitions they have
    /// @throws TransferException if the table was truncated meanwhile: the files may predate that
    public long publish(Ingestion.Origin origin) throws IOException, TransferException {
        List<SSTable> files = List.copyOf(finished);
        if (files.isEmpty()) {
            return 0;
        }
        long partitions =
                files.stream().mapToLong(file -> file.reader().metadata().partitions()).sum();
        finished.clear(); // the table owns them from here on, even if this fails
        if (!table.ingestion().ingest(files, origin, this::isOutdated)) {
            throw new TransferException(
                    Reason.TRANSIENT, "Table %s was truncated meanwhile".formatted(table));
        }
        return partitions;
    }

    /// Whether the files may predate a truncation.
    boolean isOutdated() {
        return table.hasEnded(incarnation)
                || table.isTruncatedWithin(table.engine().nanoTime() - startNanos);
    }

    /// Puts the files in the place of the reserved SSTables that they were copied from, durably.
    public void replace(List<SSTable> originals) throws IOException {
        List<SSTable> files = List.copyOf(finished);
        finished.clear(); // the table owns them from here on, even if this fails
        table.replace(originals, files);
    }

    @Override
    public void close() throws IOException {
        table.giveUp(finished);
        finished.clear();
        if (open != null) {
            open.draft().close();
            open = null;
        }
    }
}
