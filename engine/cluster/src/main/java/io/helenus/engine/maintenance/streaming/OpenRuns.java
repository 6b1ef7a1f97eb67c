package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.storage.TableStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/// Keeps each table's [IncomingRuns] from one step of a topology change to the next, so that many fetches form no more sorted
/// runs than one. Thread-safe.
final class OpenRuns {
    /// Compaction gets the files of a change that has paused for so long.
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final class Entry {
        final IncomingRuns runs;
        int fetches;
        long releases;

        Entry(TableStore table) {
            runs = new IncomingRuns(table);
            runs.hold();
        }
    }

    private final TransferEnvironment environment;
    private final Map<TableStore, Entry> entries = new LinkedHashMap<>(); // guarded by this

    OpenRuns(TransferEnvironment environment) {
        this.environment = environment;
    }

    /// Each call needs a [#release].
    synchronized IncomingRuns acquire(TableStore table) {
        Entry entry = entries.computeIfAbsent(table, Entry::new);
        entry.fetches++;
        return entry.runs;
    }

    synchronized void release(TableStore table) {
        Entry entry = Objects.requireNonNull(entries.get(table));
        if (--entry.fetches > 0) {
            return;
        }
        long releases = ++entry.releases;
        if (environment.cluster().state().nextToMove() == null) {
            end(table, entry, releases);
        } else {
            environment.timer().after(IDLE_NANOS, () -> end(table, entry, releases));
        }
    }

    synchronized void clusterChanged(ClusterState state) {
        if (!entries.isEmpty() && state.nextToMove() == null) {
            for (TableStore table : List.copyOf(entries.keySet())) {
                Entry entry = Objects.requireNonNull(entries.get(table));
                end(table, entry, entry.releases);
            }
        }
    }

    /// Does nothing if a fetch has used the runs since that release.
    private synchronized void end(TableStore table, Entry entry, long releases) {
        if (entry.fetches == 0 && entry.releases == releases && entries.remove(table, entry)) {
            entry.runs.release();
        }
    }
}
