package io.helenus.engine.storage;

import io.helenus.sstable.model.RowCursor;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The only way for foreign SSTables into a table. The listener records their follow-up work before the manifest names
/// them. Any thread that may block.
public final class Ingestion {
    /// Where rows come from, which decides what must follow them.
    public enum Origin {
        /// The files of an import or a bulk load.
        IMPORT,
        /// The rows of such a file, through the write path.
        IMPORTED_ROWS,
        /// Files that another replica has streamed.
        REPLICA,
        /// Such files of a base table, whose view updates exist.
        HANDOVER,
        /// The intact part of one of the table's own files.
        SALVAGE
    }

    /// Work that a restart will do unless it has ended.
    @FunctionalInterface
    public interface FollowUp {
        /// Starts the work, or cancels it if no rows were added. Called once.
        void end(boolean hasRows);
    }

    private final TableStore table;
    private final Set<Long> held = ConcurrentHashMap.newKeySet(); // generations; never iterated
    private boolean isDeferring; // guarded by this, as the next
    private @Nullable FollowUp deferred;

    Ingestion(TableStore table) {
        this.table = table;
    }

    /// Adds finished files, durably and all at once. The table owns them even if this fails.
    ///
    /// @param isOutdated whether they may predate a truncation; tested under the table's file lock
    /// @return false if so
    public boolean ingest(Collection<SSTable> files, Origin origin, BooleanSupplier isOutdated)
            throws IOException {
        FollowUp followUp;
        try {
            followUp = table.engine().listener().beforeIngestion(table, origin);
        } catch (IOException | RuntimeException e) {
            table.giveUp(files);
            throw e;
        }
        boolean isAdded;
        synchronized (table.tracker().fileLock()) {
            isAdded = !table.isClosed() && !isOutdated.getAsBoolean();
            if (isAdded) {
                table.engine().unloggedChanges().importing(table, files);
                // A failure leaves the follow-up open: a restart may find the edit.
                table.tracker().replace(List.of(), files, false);
            }
        }
        if (!isAdded) {
            table.giveUp(files);
            followUp.end(false);
            if (table.isClosed()) {
                throw new IllegalStateException("Table %s is closed".formatted(table));
            }
            return false;
        }
        files.forEach(table.snapshotWriter()::backUp);
        long bytes = files.stream().mapToLong(SSTable::localBytes).sum();
        table.engine().listener().onIngested(origin, bytes);
        table.engine().filesChanged(table);
        end(followUp, origin);
        return true;
    }

    /// Passes the rows of a foreign file to a writer. A failure can leave some of them in the table.
    void ingest(RowCursor rows, TableImport.RowConsumer writer) throws IOException {
        FollowUp followUp = table.engine().listener().beforeIngestion(table, Origin.IMPORTED_ROWS);
        try {
            writer.accept(rows);
        } finally {
            followUp.end(true);
        }
    }

    private void end(FollowUp followUp, Origin origin) {
        boolean isDeferred;
        synchronized (this) {
            isDeferred = isDeferring && origin == Origin.REPLICA;
            if (isDeferred && deferred == null) {
                deferred = followUp;
                return;
            }
        }
        followUp.end(!isDeferred); // the first deferred one covers the others
    }

    /// Keeps the compaction strategy from merging a file of a sorted run that is still arriving. Until the run is complete,
    /// its size would put it in the wrong tier. Sweeps and operators may still rewrite the file.
    public void hold(long generation) {
        held.add(generation);
    }

    public void release(Collection<Long> generations) {
        generations.forEach(held::remove);
        table.engine().filesChanged(table);
    }

    public boolean isHeld(SSTable file) {
        return held.contains(file.generation());
    }

    public boolean holdsFiles() {
        return !held.isEmpty();
    }

    /// Postpones the follow-up work of streamed files until [#resume], while the table is not fit to be read.
    public synchronized void defer() {
        isDeferring = true;
    }

    public void resume() {
        FollowUp due;
        synchronized (this) {
            due = deferred;
            deferred = null;
            isDeferring = false;
        }
        if (due != null) {
            due.end(true);
        }
    }
}
