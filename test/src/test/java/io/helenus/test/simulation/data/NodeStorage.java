package io.helenus.test.simulation.data;

import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.commitlog.CommitLog;
import io.helenus.commitlog.CommitLogEnvironment;
import io.helenus.commitlog.CommitLogOptions;
import io.helenus.commitlog.ReplayOptions;
import io.helenus.commitlog.SegmentKind;
import io.helenus.engine.compaction.Compactions;
import io.helenus.engine.replication.view.TableViews;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.sstable.FileOptions;
import io.helenus.engine.schema.sstable.SchemaHeader;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.StorageEnvironment;
import io.helenus.engine.storage.StorageListener;
import io.helenus.engine.storage.StorageOptions;
import io.helenus.engine.storage.TableName;
import io.helenus.engine.storage.TableSettings;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.changefeed.ChangeLogWriter;
import io.helenus.engine.storage.snapshot.TableBackup;
import io.helenus.sstable.cache.BlockCache;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// The tables of a process with their commit log, on the disk of its node.
public final class NodeStorage implements StorageListener {
    public static final Path DATA = Path.of("/node/data");
    private static final Path LOG = Path.of("/node/commitlog");
    private static final int MEMTABLE_BYTES = 8 << 20;
    private static final int SCAN_BYTES = 1 << 20;
    private static final int CACHE_BYTES = 256 << 10;
    private static final int SEGMENT_BYTES = 64 << 10;
    private static final String NO_ROOM = "room";

    private final NodeProcess process;
    private final DataCluster cluster;
    private final StorageEngine engine;
    private final NodeCompactions compactions;
    private CompletableFuture<?> emptying = CompletableFuture.completedFuture(null);

    NodeStorage(NodeProcess process, DataCluster cluster, RandomGenerator random) {
        this.process = process;
        this.cluster = cluster;
        engine =
                new StorageEngine(
                        new StorageOptions(DATA, MEMTABLE_BYTES, SCAN_BYTES),
                        new StorageEnvironment(
                                process.node.disk,
                                process::nanoTime,
                                process::wallMicros,
                                process.inOrder(),
                                random,
                                this),
                        new BlockCache(CACHE_BYTES, Runnable::run));
        compactions = new NodeCompactions(process, engine);
    }

    public StorageEngine engine() {
        return engine;
    }

    Compactions compactions() {
        return compactions.compactions();
    }

    /// Opens the tables and replays the commit log.
    void open() throws IOException {
        for (TableSchema table : SystemSchema.stored()) {
            openTable(table);
        }
        for (TableSchema table : tablesOfClients()) {
            openTable(table);
        }
        attachViewsAndLogs();
        CommitLog log =
                CommitLog.open(
                        CommitLogOptions.defaults(LOG)
                                .withSegmentKind(SegmentKind.CHANNEL)
                                .withSegmentBytes(SEGMENT_BYTES)
                                .withSyncMode(cluster.syncMode())
                                .withSyncPeriod(Duration.ofSeconds(1))
                                .withStartAfter(engine.highestFlushedPosition()),
                        new CommitLogEnvironment(
                                process.node.disk,
                                process::nanoTime,
                                process::wallMicros,
                                engine.logListener()));
        process.drive(log.prepareAgent());
        process.drive(log.syncAgent());
        engine.start(log, ReplayOptions.DEFAULT);
        // The node may have followed its cluster while it was down.
        boolean _ = holdsIncarnationsOf(process.node.schema(), () -> {});
        compactions.start();
    }

    /// What a node looks after once a second.
    void tick() {
        if (process.node.disk.usableBytes(DATA) == 0) {
            engine.refuseWrites(NO_ROOM, "the disk is full");
        } else {
            engine.allowWrites(NO_ROOM);
        }
        engine.tick();
        compactions.tick();
    }

    private Collection<TableSchema> tablesOfClients() {
        return process.node.schema().keyspaces().values().stream()
                .filter(keyspace -> !SchemaNames.isSystem(keyspace.name()))
                .flatMap(keyspace -> keyspace.storedTables().stream())
                .toList();
    }

    private void attachViewsAndLogs() {
        KeyspaceSchema keyspace = process.node.schema().keyspace(DataCluster.KEYSPACE);
        for (TableSchema table : tablesOfClients()) {
            TableStore store = engine.table(table.id());
            List<TableSchema> views = keyspace == null ? List.of() : keyspace.viewsOf(table);
            if (store != null && !views.isEmpty()) {
                store.followedBy(new TableViews(table, views));
            }
            if (store != null) {
                attachLog(store, table);
            }
        }
    }

    /// Whether no table holds an incarnation that has ended in a schema. If one does, this begins to empty it.
    ///
    /// @param retry runs when it is worth asking again
    boolean holdsIncarnationsOf(Schema schema, Runnable retry) {
        if (emptying.isDone()) {
            List<CompletableFuture<Void>> begun = new ArrayList<>();
            for (TableStore store : engine.tables()) {
                TableSchema table = schema.table(store.name().id());
                if (table != null && store.incarnation() < table.incarnation()) {
                    begun.add(store.beginIncarnation(table.incarnation()));
                }
            }
            if (begun.isEmpty()) {
                return true;
            }
            emptying = CompletableFuture.allOf(begun.toArray(CompletableFuture[]::new));
        }
        var _ =
                emptying.whenComplete(
                        (_, failure) -> process.later(failure == null ? 0 : SECOND, retry));
        return false;
    }

    /// The schema has changed.
    void alterTables() {
        try {
            dropAndCreateTables();
        } catch (IOException e) {
            process.failed("a table is not dropped or created", e);
            process.node.kill(false);
            cluster.simulation.after(SECOND, process.node::start);
        }
        for (TableSchema table : tablesOfClients()) {
            TableStore store = engine.table(table.id());
            if (store != null) {
                store.alter(settings(table));
                compactions.opened(store, table);
                attachLog(store, table);
            }
        }
    }

    private void attachLog(TableStore store, TableSchema table) {
        TableSchema log = table.changeLog();
        TableStore logStore = log == null ? null : engine.table(log.id());
        if (logStore != null && store.changeLog() == null) {
            store.logChangesTo(new ChangeLogWriter(table, logStore));
        }
    }

    private void dropAndCreateTables() throws IOException {
        for (TableStore store : engine.tables()) {
            if (process.node.schema().table(store.name().id()) == null) {
                compactions.forget(store);
                engine.dropTable(store);
            }
        }
        for (TableSchema table : tablesOfClients()) {
            if (engine.table(table.id()) == null) {
                var _ =
                        engine.createTable(
                                new TableName(table.id(), table.keyspace(), table.name()),
                                settings(table),
                                table.incarnation());
            }
        }
    }

    /// What goes by an earlier state ends: nothing is thrown away that the node is about to get again.
    void ownershipChanged() {
        compactions.stopCleanUp();
    }

    /// Begins a major compaction.
    public void compact(TableStore table) {
        compactions.compact(table);
    }

    /// Throws away what the node does not own any more.
    void cleanUp() {
        var _ =
                engine.flushAll()
                        .thenRun(() -> {
                            process.say(() -> "cleans up");
                            for (TableSchema table : tablesOfClients()) {
                                TableStore store = engine.table(table.id());
                                if (store != null) {
                                    compactions.cleanUp(store);
                                }
                            }
                        });
    }

    private TableSettings settings(TableSchema table) {
        byte[] header = SchemaHeader.encode(table);
        KeyspaceSchema keyspace = process.node.schema().keyspace(table.keyspace());
        return new TableSettings(
                FileOptions.of(table),
                () -> header,
                table.dropped().isEmpty() ? null : table.droppedCells(),
                keyspace == null || keyspace.durableWrites(),
                cluster.flushMillis(),
                TableBackup.none(),
                List.of(),
                table.keepsSiblings());
    }

    private void openTable(TableSchema table) throws IOException {
        TableStore store =
                engine.openTable(
                        new TableName(table.id(), table.keyspace(), table.name()),
                        settings(table),
                        table.incarnation());
        compactions.opened(store, table);
    }

    /// Whether it knows of no corrupt SSTable, and lacks the rows of no discarded one.
    public boolean isHealed() {
        return engine.tables().stream()
                .allMatch(table ->
                        table.missingRanges() == null
                                && table.sstables().stream().noneMatch(SSTable::isDamaged));
    }

    /// Takes files that are not sound out of their tables.
    public void giveUpDamaged() {
        for (TableStore table : engine.tables()) {
            for (SSTable file : table.sstables()) {
                try {
                    if (table.recheck(file) != null) {
                        process.say(() -> "gives up " + file);
                        table.discard(file);
                    }
                } catch (IOException e) {
                    process.fail("a damaged file is not given up", e);
                }
            }
        }
    }

    @Override
    public void onUnknownFiles(TableName table, List<Path> movedTo) {
        cluster.simulation.say(
                () -> "%s finds files that are none of %s".formatted(process.node, table));
    }

    @Override
    public void onDamage(TableStore table, Path file, RuntimeException damage) {
        process.failed("%s of %s is damaged".formatted(file, table), damage);
    }

    @Override
    public void onFlushFailure(TableStore table, Exception cause) {
        process.failed("a flush fails", cause);
    }

    @Override
    public void onDeleteFailure(TableStore table, Path file, Exception cause) {
        process.fail("a file is not deleted", cause);
    }

    @Override
    public void onSkippedRecord(TableStore table, RuntimeException wrong) {
        process.fail("a record of the commit log is left out", wrong);
    }

    @Override
    public void onBackupFailure(TableStore table, Path file, Exception cause) {
        process.fail("a backup fails", cause);
    }

    @Override
    public void onCommitLogDelay(RuntimeException cause) {
        process.failed("the commit log is late", cause);
    }

    @Override
    public void onCommitLogFailure(RuntimeException cause) {
        process.fail("the commit log fails", cause);
    }
}
