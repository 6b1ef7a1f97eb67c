package io.helenus.test.simulation.data;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.compaction.CompactionEnvironment;
import io.helenus.engine.compaction.CompactionListener;
import io.helenus.engine.compaction.CompactionManager;
import io.helenus.engine.compaction.Compactions;
import io.helenus.engine.compaction.Compactions.Completed;
import io.helenus.engine.compaction.Compactions.Task;
import io.helenus.engine.compaction.OwnedTokens;
import io.helenus.engine.compaction.StrategyOptions;
import io.helenus.engine.compaction.TableCompaction;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.sstable.model.RowReader;
import java.util.List;
import java.util.UUID;

/// The compactions of a process. Their steps are small, so that much happens between two of them.
final class NodeCompactions implements CompactionListener {
    private static final int ITEMS_PER_STEP = 8;
    private static final int CONCURRENCY = 2;

    /// As soon as there are two files.
    private static final StrategyOptions STRATEGY =
            new StrategyOptions.SizeTiered(2, 32, 50L << 20, 0.5, 1.5);

    private final NodeProcess process;
    private final StorageEngine engine;
    private final CompactionManager manager;
    private long lastId;

    NodeCompactions(NodeProcess process, StorageEngine engine) {
        this.process = process;
        this.engine = engine;
        manager =
                new CompactionManager(
                        engine,
                        process.node.disk,
                        new CompactionEnvironment(
                                process.inOrder(),
                                (work, nanos) -> process.later(nanos, work),
                                process::nanoTime,
                                process::wallMicros,
                                () -> new UUID(0x1000, ++lastId),
                                this::owned,
                                process::purgeLimits,
                                this,
                                ITEMS_PER_STEP),
                        CONCURRENCY,
                        0);
    }

    private List<OwnedTokens.Range> owned(TableStore table) {
        ClusterState state = process.node.state();
        KeyspaceSchema keyspace = state.schema().keyspace(table.name().keyspace());
        if (keyspace == null || !keyspace.name().equals(DataCluster.KEYSPACE)) {
            return List.of(OwnedTokens.Range.ALL);
        }
        return OwnedRanges.of(state, keyspace, process.node.hostId()).stream()
                .map(range -> new OwnedTokens.Range(range.left(), range.right()))
                .toList();
    }

    Compactions compactions() {
        return manager;
    }

    void compact(TableStore table) {
        var _ = manager.major(table, false);
    }

    void cleanUp(TableStore table) {
        var _ = manager.cleanup(table);
    }

    void stopCleanUp() {
        int _ = manager.stop(Compactions.Kind.CLEANUP);
    }

    /// A table was opened or altered.
    void opened(TableStore store, TableSchema table) {
        manager.alter(
                store,
                new TableCompaction(
                        STRATEGY,
                        true,
                        TableCompaction.Tombstones.DEFAULT,
                        table.options().gcGraceSeconds(),
                        false,
                        TableCompaction.Overlapping.NONE,
                        false,
                        table.droppedCells(),
                        table.hasMultiCell(),
                        RowReader.ALL));
    }

    void forget(TableStore dropped) {
        manager.forget(dropped);
    }

    /// The commit log is replayed.
    void start() {
        engine.onFilesChanged(manager::filesChanged);
    }

    void tick() {
        manager.tick();
    }

    @Override
    public void onStart(TableStore table, Task task, boolean verbose) {
        process.say(() -> "compacts %d files of %s".formatted(task.files(), table));
    }

    @Override
    public void onCompleted(TableStore table, Completed completed, boolean verbose) {
        process.say(() -> "has compacted files of " + table);
    }

    @Override
    public void onStopped(TableStore table, Task task) {}

    @Override
    public void onFailure(TableStore table, Task task, Exception failure) {
        process.failed("a compaction fails", failure);
    }

    @Override
    public void onPlanFailure(TableStore table, RuntimeException failure) {
        process.fail("compactions cannot be planned", failure);
    }

    @Override
    public void onNoRoom(TableStore table, long needed, long usable) {}

    @Override
    public void onHistoryFailure(Exception failure) {
        process.failed("the history of compactions is not written", failure);
    }
}
