package io.helenus.engine.storage.index;

import io.helenus.engine.error.Callbacks;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.View;
import io.helenus.engine.storage.flush.CountedMemtable;
import io.helenus.engine.storage.index.format.IndexedTerms;
import io.helenus.sstable.file.CorruptSSTableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Ensures that every SSTable of a table has a part for each of its indexes. New SSTables get their parts before
/// they are added to the table. SSTables that predate an index are indexed in steps on the storage executor. The
/// build resumes after a restart, because the missing parts are its only state. Thread-safe.
public final class TableIndexes {
    private static final int ITEMS_PER_STEP = 16_384;

    /// A table with less is indexed while its schema changes.
    private static final long BYTES_AT_ONCE = 4 << 20;

    private final TableStore table;
    private final IndexParts parts;
    private final VectorGraphs graphs;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile boolean wanted;

    // Guarded by this, as steps are.
    private @Nullable IndexBuild build;
    private volatile @Nullable SSTable building;
    private volatile long scanned; // bytes of it
    private @Nullable GraphDraft linking;
    private final List<CompletableFuture<Void>> rebuilds = new ArrayList<>();

    public TableIndexes(TableStore table, IndexParts parts) {
        this.table = table;
        this.parts = parts;
        graphs = new VectorGraphs(table, parts);
    }

    VectorGraphs graphs() {
        return graphs;
    }

    private List<IndexedTerms> missing(SSTable sstable) {
        List<IndexedTerms> missing = new ArrayList<>();
        for (IndexedTerms index : table.settings().indexes()) {
            if (sstable.index(index.id()) == null) {
                missing.add(index);
            }
        }
        return missing;
    }

    /// Begins to make what a file lacks, that is open and not in the table yet, or reserved.
    ///
    /// @return null if it lacks nothing
    public @Nullable IndexBuild begin(SSTable sstable) {
        List<IndexedTerms> missing = missing(sstable);
        return missing.isEmpty() ? null : new IndexBuild(parts, sstable, missing);
    }

    public void complete(SSTable sstable) throws IOException {
        IndexBuild begun = begin(sstable);
        if (begun != null) {
            try (begun) {
                begun.run();
            }
        }
    }

    /// Whether all that is there can be found by an index; also by one that has no parts.
    public boolean isComplete(int index) {
        if (table.settings().indexes().stream().noneMatch(each -> each.id() == index)) {
            return true;
        }
        View view = table.view();
        for (CountedMemtable each : view.memtables) {
            if (!each.memtable().isEmpty() && each.memtable().indexOf(index) < 0) {
                return false;
            }
        }
        for (SSTable sstable : view.sstables) {
            if (sstable.isOpen() && sstable.index(index) == null) {
                return false;
            }
        }
        return true;
    }

    /// How far a build has come.
    ///
    /// @param done bytes of SSTables, of `total`
    /// @param files that lacked something
    public record Progress(long done, long total, int files) {}

    /// @return null if nothing is missing
    public @Nullable Progress progress() {
        long done = 0;
        long total = 0;
        int files = 0;
        for (SSTable sstable : table.sstables()) {
            if (!sstable.isDamaged() && !missing(sstable).isEmpty()) {
                files++;
                total += sstable.file().bytes();
                done += sstable.equals(building) ? scanned : 0;
            }
        }
        return files == 0 ? null : new Progress(Math.min(done, total), Math.max(1, total), files);
    }

    /// The table's settings have other indexes than before. They are made later, but for those of a small table.
    ///
    /// @return whether the table is small: flush it, then call [#completeNow]
    public boolean changed() throws IOException {
        for (SSTable sstable : table.sstables()) {
            parts.removeBut(sstable, table.settings().indexes());
        }
        if (table.settings().indexes().isEmpty()) {
            endRebuilds(null);
            return false;
        }
        long bytes = table.memtableBytes();
        for (SSTable sstable : table.sstables()) {
            bytes += sstable.file().bytes();
        }
        if (bytes <= BYTES_AT_ONCE) {
            return true;
        }
        completeAll();
        return false;
    }

    /// Makes what the files lack before it returns, and later what else there is.
    public void completeNow() throws IOException {
        completeHere();
        completeAll();
    }

    /// Makes parts of files anew; until then their indexes answer no query.
    ///
    /// @param some ids of indexes
    /// @return done when nothing is missing any more
    public CompletableFuture<Void> rebuild(Set<Integer> some) throws IOException {
        CompletableFuture<Void> done = new CompletableFuture<>();
        synchronized (this) {
            List<IndexedTerms> kept = new ArrayList<>(table.settings().indexes());
            if (!kept.removeIf(index -> some.contains(index.id()))) {
                return CompletableFuture.completedFuture(null);
            }
            for (SSTable sstable : table.sstables()) {
                parts.removeBut(sstable, kept);
            }
            rebuilds.add(done);
        }
        completeAll();
        return done;
    }

    private synchronized void endRebuilds(@Nullable Exception failure) {
        for (CompletableFuture<Void> each : rebuilds) {
            boolean _ = failure == null ? each.complete(null) : each.completeExceptionally(failure);
        }
        rebuilds.clear();
    }

    /// Goes on with what a step may have begun.
    private synchronized void completeHere() throws IOException {
        while (advance()) {
            // There is little to do.
        }
    }

    /// Has whatever is missing made, later.
    public void completeAll() {
        wanted = true;
        if (!table.settings().indexes().isEmpty() && running.compareAndSet(false, true)) {
            table.engine().executor().execute(this::step);
        }
    }

    /// Has a part made anew if it is that which is damaged.
    public void noteDamage(SSTable sstable, CorruptSSTableException damage) {
        if (parts.giveUp(sstable, damage)) {
            completeAll();
        }
    }

    /// About once a second: goes on after a restart, a failure, or damage.
    public void retry() {
        if (!running.get() && !table.settings().indexes().isEmpty() && isAnyMissing()) {
            completeAll();
        }
    }

    private boolean isAnyMissing() {
        for (IndexedTerms index : table.settings().indexes()) {
            if (!isComplete(index.id())) {
                return true;
            }
        }
        return graphs.isAnyMissing();
    }

    private void step() {
        if (runStep()) {
            table.engine().executor().execute(this::step);
            return;
        }
        running.set(false);
        if (wanted && !table.isClosed()) {
            completeAll();
        }
    }

    private synchronized boolean runStep() {
        boolean hasMore = false;
        try {
            if (table.isClosed()) {
                endRebuilds(new IOException("Table %s is closed".formatted(table.name())));
            } else {
                hasMore = advance();
            }
        } catch (CorruptSSTableException e) {
            table.engine().noteDamage(e);
            hasMore = true; // with other files
            giveUp();
            giveUpLinking();
        } catch (IOException | RuntimeException e) {
            if (!table.isClosed()) {
                table.engine().listener().onIndexFailure(table, e);
            }
            endRebuilds(e);
        } finally {
            if (!hasMore) {
                giveUp();
                giveUpLinking();
            }
        }
        return hasMore;
    }

    /// @return whether there is more to do at once
    private boolean advance() throws IOException {
        IndexBuild open = build;
        if (open == null) {
            wanted = false;
            if (isAnyMemtableWithout()) {
                Callbacks.whenComplete(
                        table.flush(),
                        (_, failure) -> {
                            if (failure == null) {
                                completeAll();
                            }
                        });
                return false;
            }
            open = beginNext();
            build = open;
        }
        if (open == null) {
            return link();
        }
        boolean isDone = open.step(ITEMS_PER_STEP);
        scanned = open.bytesScanned();
        if (isDone) {
            SSTable indexed = building;
            if (indexed != null) {
                table.engine().listener().onIndexed(table, indexed);
            }
            giveUp();
        }
        return true;
    }

    /// Makes graphs over vectors, which nobody has to wait for.
    private boolean link() throws IOException {
        if (linking != null && linking.isObsolete()) {
            endLinking();
        }
        GraphDraft open = linking == null ? graphs.begin() : linking;
        linking = open;
        if (open == null) {
            if (!graphs.isAnyMissing()) {
                endRebuilds(null);
            }
            return false;
        }
        if (open.step()) {
            endLinking();
        }
        return true;
    }

    private void endLinking() throws IOException {
        GraphDraft open = linking;
        linking = null;
        if (open != null) {
            open.close();
        }
    }

    private boolean isAnyMemtableWithout() {
        for (CountedMemtable each : table.view().memtables) {
            for (IndexedTerms index : table.settings().indexes()) {
                if (!each.memtable().isEmpty() && each.memtable().indexOf(index.id()) < 0) {
                    return true;
                }
            }
        }
        return false;
    }

    private @Nullable IndexBuild beginNext() {
        for (SSTable sstable : table.sstables()) {
            if (!sstable.isDamaged()
                    && !missing(sstable).isEmpty()
                    && !table.retain(List.of(sstable)).isEmpty()) {
                building = sstable;
                return begin(sstable);
            }
        }
        return null;
    }

    private void giveUpLinking() {
        try {
            endLinking();
        } catch (IOException e) {
            table.engine().listener().onIndexFailure(table, e);
        }
    }

    /// Closes what is being built, finished or not.
    private void giveUp() {
        IndexBuild open = build;
        SSTable pinned = building;
        build = null;
        building = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            table.engine().listener().onIndexFailure(table, e);
        } finally {
            if (pinned != null) {
                pinned.release();
            }
        }
    }
}
