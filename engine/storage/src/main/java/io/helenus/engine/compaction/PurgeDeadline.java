package io.helenus.engine.compaction;

import io.helenus.engine.error.Callbacks;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.lifecycle.FileRuns;
import io.helenus.engine.storage.manifest.Manifest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Enforces [io.helenus.engine.storage.Erasure#withinSeconds] for the files of one table. A *purge* flushes the table, merges all its
/// SSTables and rewrites its manifest. One begins twice within the limit, which leaves half of it for the work. Planning's thread, except
/// for [#miss].
final class PurgeDeadline {
    private static final long RETRY_SECONDS = 120;
    private static final long UNKNOWN = -1;

    private final TableState table;
    private final TableStore store;
    private final CompactionListener listener;

    /// When the last completed purge began.
    private long lastSeconds = UNKNOWN;

    private boolean isSaved;
    private long saveAtSeconds;

    // Of the purge that is under way.
    private @Nullable CompletableFuture<Void> flush;
    private long begunSeconds;
    private boolean isMerging;
    private volatile boolean isMissed;
    private volatile long retrySeconds;

    PurgeDeadline(TableState table, CompactionListener listener) {
        this.table = table;
        this.listener = listener;
        store = table.store;
    }

    /// Takes the next step of a purge that is due.
    ///
    /// @param shortestSeconds the shortest limit of the node's tables; 0 for none
    /// @param replan has the table planned again
    void advance(long shortestSeconds, Runnable replan) {
        // The batchlog and the Paxos state have mutations of all tables, which they keep for up to
        // half of the limit.
        long within = isSystem() ? shortestSeconds / 2 : store.settings().erasure().withinSeconds();
        if (within == 0) {
            return;
        }
        long now = table.nowSeconds();
        if (lastSeconds == UNKNOWN) {
            lastSeconds = load(now);
        }
        if (isMerging && !table.isMergingAll()) {
            end(!isMissed);
        }
        // Any large step of the clock counts.
        if (!isMerging
                && Math.abs(now - lastSeconds) >= Math.ceilDiv(within, 2)
                && now >= retrySeconds) {
            flushAndMerge(now, replan);
        }
        if (!isSaved && now >= saveAtSeconds) {
            save(now);
        }
    }

    /// A merge of all files has ended early. The strategy has the files until the purge is retried.
    void miss() {
        retrySeconds = table.nowSeconds() + RETRY_SECONDS;
        isMissed = true;
    }

    private boolean isSystem() {
        return store.name().keyspace().equals(SchemaNames.SYSTEM);
    }

    private Manifest manifest() {
        return store.tracker().manifest();
    }

    /// No purge has merged an SSTable since it was written. That is all that a manifest without the time tells, but rewriting each SSTable
    /// alone makes them look young.
    private long load(long now) {
        long stored = manifest().purgedAtSeconds();
        return table.readable().stream()
                .mapToLong(file -> file.writtenAtMillis() / 1_000)
                .reduce(stored == 0 ? now : Math.min(stored, now), Math::min);
    }

    private void flushAndMerge(long now, Runnable replan) {
        CompletableFuture<Void> begun = flush;
        if (begun == null) {
            begunSeconds = now;
            begun = store.isClean() ? CompletableFuture.completedFuture(null) : store.flush();
            flush = begun;
            if (!begun.isDone()) {
                Callbacks.whenComplete(begun, (_, _) -> replan.run());
            }
        }
        if (begun.isCompletedExceptionally()) {
            miss();
            end(false);
        } else if (begun.isDone() && !mayHaveDeadData(now)) {
            end(true);
        } else if (begun.isDone()) {
            isMissed = false;
            isMerging = FullMerge.begin(table);
        }
    }

    /// An expired cell counts at once: a merge replaces it by a tombstone, which has no value.
    private boolean mayHaveDeadData(long now) {
        List<SSTable> files = table.readable();
        if (files.stream().anyMatch(file -> file.reader().metadata().minDropTime() <= now)) {
            return true;
        }
        return FileRuns.of(files).count() > 1
                || store.settings().dropped() != null
                || files.stream().anyMatch(file -> file.reader().hasBorrowedDictionary());
    }

    private void end(boolean isComplete) {
        flush = null;
        isMerging = false;
        if (isComplete) {
            lastSeconds = begunSeconds;
            isSaved = false;
        }
    }

    static void rewriteManifest(TableStore store, long purgedAtSeconds) throws IOException {
        synchronized (store.tracker().fileLock()) {
            if (!store.isClosed()) {
                store.tracker().manifest().rewritePurged(purgedAtSeconds);
            }
        }
    }

    /// A failure must not end the planning, because a full disk needs its sweeps.
    private void save(long now) {
        try {
            rewriteManifest(store, lastSeconds);
            isSaved = true;
        } catch (IOException e) {
            saveAtSeconds = now + RETRY_SECONDS;
            listener.onPlanFailure(
                    store,
                    new UncheckedIOException(
                            "Cannot store the time of the last purge in the manifest", e));
        }
    }
}
