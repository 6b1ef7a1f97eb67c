package io.helenus.engine.storage;

import io.helenus.engine.storage.memtable.CountedMemtable;
import io.helenus.engine.storage.memtable.MemtableCursor;
import io.helenus.engine.storage.read.DroppedContent;
import io.helenus.sstable.file.SSTableWriter;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.DroppedCells;
import io.helenus.sstable.model.ForwardingCursor;
import io.helenus.sstable.model.MergeCursor;
import io.helenus.sstable.model.PurgingCursor;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.window.TimeWindows;
import io.helenus.sstable.window.WindowSplit;
import io.helenus.sstable.window.WindowSplitter;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes memtables of a table to SSTables, which the caller then publishes together: one, or one for each time window.
/// Blocks.
final class FlushWriter {
    /// Of keys and values, between two reports of progress: about a millisecond of work.
    private static final int STEP_BYTES = 256 << 10;

    /// Windows that get an SSTable each. All further ones share one more, which compaction splits.
    private static final int WINDOWS_MAX = 8;

    private final TableStore table;
    private final List<SSTableDraft> drafts = new ArrayList<>();

    /// For one flush.
    FlushWriter(TableStore table) {
        this.table = table;
    }

    /// Writes the content of several memtables at rest.
    ///
    /// @return empty if there is nothing in them, or the table has been closed meanwhile
    List<SSTable> write(List<CountedMemtable> memtables) throws IOException {
        List<SSTable> written = new ArrayList<>();
        boolean isDone = false;
        try (Sources sources = new Sources(memtables);
                Closeable _ = this::closeDrafts) {
            if (sources.retained) {
                copy(new Paced(sources.content, memtables));
                memtables.forEach(memtable -> memtable.markWritten(1));
            }
            for (SSTableDraft draft : drafts) {
                if (sources.dropped != null && sources.dropped.hasRest()) {
                    draft.nameDropped();
                }
                written.add(draft.finish(0));
                table.indexes().complete(written.getLast());
            }
            isDone = true;
            return written;
        } catch (TableClosedException _) {
            return List.of();
        } finally {
            if (!isDone) {
                table.giveUp(written);
            }
        }
    }

    private void copy(RowCursor content) throws IOException {
        TableSettings settings = table.settings();
        TimeWindows windows = settings.windows();
        WindowSplit split =
                windows == null || table.sstables().size() >= TimeWindows.SSTABLES_MAX
                        ? null
                        : WindowSplit.of(windows, WINDOWS_MAX).limitedFor(settings.flushed());
        WindowSplitter splitter = new WindowSplitter(split, Output::new);
        for (RowCursor.Kind kind = content.next();
                kind != RowCursor.Kind.END;
                kind = content.next()) {
            splitter.append(kind, content);
        }
    }

    private void closeDrafts() throws IOException {
        SSTableDraft.closeAll(drafts);
    }

    /// One SSTable, which begins with its first item.
    private final class Output implements WindowSplitter.Output {
        private @Nullable SSTableWriter writer;

        @Override
        public SSTableWriter writerFor(byte[] key, int keyOffset) throws IOException {
            SSTableWriter open = writer;
            if (open == null) {
                open = begin().writer();
                writer = open;
            }
            return open;
        }
    }

    /// Announced, so that a process that ends before the manifest has the file leaves nothing.
    private SSTableDraft begin() throws IOException {
        synchronized (table.tracker().fileLock()) {
            if (table.isClosed()) {
                throw drafts.isEmpty()
                        ? new TableClosedException()
                        : new IOException("Table %s is closed".formatted(table));
            }
            drafts.add(table.newAnnouncedDraft(table.settings().flushed()));
        }
        drafts.getLast().keepInPageCache();
        return drafts.getLast();
    }

    /// Ends a flush whose table was closed before it began.
    private static final class TableClosedException extends IOException {}

    /// Reports the progress of the flush, which admits writes, and waits for the node's pacer.
    private final class Paced extends ForwardingCursor {
        private final List<CountedMemtable> memtables;
        private final double memtableBytes;
        private long bytes;
        private long reportAt = STEP_BYTES;
        private long paidBytes;

        Paced(RowCursor content, List<CountedMemtable> memtables) {
            delegate = content;
            this.memtables = memtables;

            memtableBytes = memtables.stream().mapToLong(each -> each.memtable().bytes()).sum();
        }

        @Override
        public Kind next() {
            Kind kind = source().next();
            if (kind != Kind.END) {
                bytes += keyLength() + valueLength();
                if (bytes >= reportAt) {
                    reportAt = bytes + STEP_BYTES;
                    report();
                }
            }
            return kind;
        }

        private void report() {
            // The token is exact for many partitions. The bytes lack the memtable's overhead, but
            // also advance in a wide one.
            double ofRing = (ByteWriter.getLong(keyArray(), keyOffset()) >>> 1) * 0x1p-63;
            double share = Math.min(1, Math.max(ofRing, bytes / memtableBytes));
            memtables.forEach(memtable -> memtable.markWritten(share));
            long written = 0;
            for (SSTableDraft draft : drafts) {
                written += draft.writer().bytesWritten();
            }
            long unpaid = Math.max(0, written - paidBytes);
            paidBytes += unpaid;
            StorageEngine engine = table.engine();
            engine.pacer()
                    .flushed(
                            table.name().id(),
                            unpaid,
                            table.isClosed() || engine.flushScheduler().isAwaited(),
                            engine.memory().isShort());
        }
    }

    private final class Sources implements AutoCloseable {
        private final MergeCursor merge = new MergeCursor();

        /// All of it but what is gone with dropped columns.
        final RowCursor content;

        private final @Nullable DroppedContent dropped;

        private final List<MemtableCursor> cursors = new ArrayList<>();
        private final List<CountedMemtable> held = new ArrayList<>();

        /// False if a memtable is gone: its table has been closed.
        final boolean retained;

        Sources(List<CountedMemtable> memtables) {
            DroppedCells cells = table.settings().dropped();
            dropped = cells == null ? null : new DroppedContent(cells);
            content = dropped == null ? merge : new PurgingCursor(merge, dropped);
            for (CountedMemtable memtable : memtables) {
                if (memtable.tryRetain()) {
                    held.add(memtable);
                }
            }
            retained = held.size() == memtables.size();
            if (!retained) {
                return;
            }
            RowCursor[] sources = new RowCursor[memtables.size()];
            for (int i = 0; i < sources.length; i++) {
                MemtableCursor cursor =
                        new MemtableCursor(table.engine().resources().readers()).prefetching();
                cursors.add(cursor);
                byte[] start = {};
                sources[i] =
                        cursor.open(memtables.get(i).memtable(), start, 0, 0, start, 0, -1, false);
            }
            merge.open(sources, sources.length, false);
        }

        @Override
        public void close() {
            merge.close();
            cursors.forEach(MemtableCursor::unregister);
            held.forEach(CountedMemtable::release);
        }
    }
}
