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
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes memtables of a table to an SSTable, which the caller then publishes. Blocks.
final class FlushWriter {
    /// Of keys and values, between two reports of progress: about a millisecond of work.
    private static final int STEP_BYTES = 256 << 10;

    private final TableStore table;

    FlushWriter(TableStore table) {
        this.table = table;
    }

    /// Writes one SSTable of several memtables at rest.
    ///
    /// @return null if there is nothing in them, or the table has been closed meanwhile
    @Nullable SSTable write(List<CountedMemtable> memtables) throws IOException {
        try (Sources sources = new Sources(memtables)) {
            if (!sources.retained || sources.content.next() == RowCursor.Kind.END) {
                return null;
            }
        }
        try (Sources sources = new Sources(memtables)) {
            SSTableDraft begun = sources.retained ? begin() : null;
            if (begun == null) {
                return null;
            }
            try (SSTableDraft draft = begun) {
                draft.keepInPageCache();
                draft.writer().appendAll(new Paced(sources.content, memtables, draft.writer()));
                memtables.forEach(memtable -> memtable.markWritten(1));
                if (sources.dropped != null && sources.dropped.hasRest()) {
                    draft.nameDropped();
                }
                return indexed(draft.finish(0));
            }
        }
    }

    /// Gives a new file its parts of the table's indexes.
    private SSTable indexed(SSTable written) throws IOException {
        try {
            table.indexes().complete(written);
            return written;
        } catch (IOException | RuntimeException e) {
            table.giveUp(List.of(written));
            throw e;
        }
    }

    /// Announced, so that a process that ends before the manifest has the file leaves nothing.
    ///
    /// @return null if the table is closed
    private @Nullable SSTableDraft begin() throws IOException {
        synchronized (table.tracker().fileLock()) {
            return table.isClosed() ? null : table.newAnnouncedDraft(table.settings().flushed());
        }
    }

    /// Reports the progress of the flush, which admits writes, and waits for the node's pacer.
    private final class Paced extends ForwardingCursor {
        private final List<CountedMemtable> memtables;
        private final SSTableWriter writer;
        private final double memtableBytes;
        private long bytes;
        private long reportAt = STEP_BYTES;
        private long paidBytes;

        Paced(RowCursor content, List<CountedMemtable> memtables, SSTableWriter writer) {
            delegate = content;
            this.memtables = memtables;
            this.writer = writer;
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
            long unpaid = Math.max(0, writer.bytesWritten() - paidBytes);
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
