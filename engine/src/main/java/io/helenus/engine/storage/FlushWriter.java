package io.helenus.engine.storage;

import io.helenus.engine.storage.memtable.CountedMemtable;
import io.helenus.engine.storage.memtable.MemtableCursor;
import io.helenus.engine.storage.read.DroppedContent;
import io.helenus.sstable.model.DroppedCells;
import io.helenus.sstable.model.MergeCursor;
import io.helenus.sstable.model.PurgingCursor;
import io.helenus.sstable.model.RowCursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes memtables of a table to an SSTable, which the caller then publishes. Blocks.
final class FlushWriter {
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
                draft.writer().appendAll(sources.content);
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
