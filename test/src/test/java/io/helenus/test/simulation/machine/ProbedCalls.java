package io.helenus.test.simulation.machine;

import io.helenus.commitlog.CommitLog;
import io.helenus.commitlog.ReplayOptions;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.LogEntry;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.lifecycle.TableFile;
import io.helenus.engine.storage.lifecycle.Tracker;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;

/// Makes the product's calls that [SystemCalls] has intercepted, and reports them to the [Probe].
final class ProbedCalls {
    private ProbedCalls() {}

    static Object start(Object engine, Object log, Object options, int lanes, Executor workers)
            throws IOException {
        StorageEngine storage = (StorageEngine) engine;
        Object report = storage.start((CommitLog) log, (ReplayOptions) options, lanes, workers);
        World world = World.current();
        world.probe(probe -> probe.onStorageStarted(world.process(), storage));
        return report;
    }

    static void replace(Object tracker, Collection<?> gone, Collection<?> added, boolean keepsRows)
            throws IOException {
        World world = World.current();
        var replacement = new Probe.Replacement(sstables(gone), sstables(added));
        world.probe(probe -> probe.beforeReplacement(world.process(), replacement));
        try {
            ((Tracker) tracker).replace(replacement.gone(), replacement.added(), keepsRows);
        } finally {
            world.probe(probe -> probe.afterReplacement(world.process(), replacement));
        }
    }

    /// Every [TableFile] of a node is one.
    private static List<SSTable> sstables(Collection<?> files) {
        return files.stream().map(SSTable.class::cast).toList();
    }

    static Object apply(Object state, Object entry) {
        ClusterState before = (ClusterState) state;
        ClusterState after = before.apply((LogEntry) entry);
        World.current().probe(probe -> probe.onMetadataEntry(before, after));
        return after;
    }
}
