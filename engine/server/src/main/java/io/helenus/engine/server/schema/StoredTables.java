package io.helenus.engine.server.schema;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.metadata.MetadataService;
import io.helenus.engine.compaction.CompactionManager;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.NewerVersionException;
import io.helenus.engine.replication.view.TableViews;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.TableTrait;
import io.helenus.engine.schema.ViewSchema;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableName;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.changefeed.ChangeLogWriter;
import io.helenus.engine.storage.files.FileStatus;
import io.helenus.engine.storage.files.ResourceShortage;
import io.helenus.engine.storage.manifest.ManifestException;
import io.helenus.engine.storage.metadatalog.MetadataHistory;
import io.helenus.engine.storage.snapshot.TableBackup;
import io.helenus.engine.storage.write.LogOrigin;
import io.helenus.sstable.file.SSTableVersionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens, alters and drops tables in this node's storage engine and compaction manager. Of the system keyspaces,
/// only [SystemSchema#stored] are stored. Blocks on flushes and truncations. Called on the startup thread, and later on
/// the metadata applier thread.
public final class StoredTables {
    private static final Logger LOG = LoggerFactory.getLogger(StoredTables.class);

    private final StorageEngine storage;
    private final CompactionManager compaction;
    private final TableSettingsMapper mapper;
    private final ShortageRetry retry;
    private final MetadataService cluster;
    private final ColumnDrops columnDrops;

    /// The state before the change that is being applied; null at startup.
    private @Nullable ClusterState previous;

    /// Whether a table is offline until the next start, which has to finish its change.
    private boolean hasUnfinished;

    /// Startup does not wait for disk space.
    private boolean isStarted;

    /// Whose files the last process had not removed when it ended.
    private final List<MetadataHistory.Dropped> halfDropped = new ArrayList<>();

    /// Whether the last schema change failed midway, so that the next one has to visit all tables of its keyspace.
    private boolean isPartlyApplied;

    public StoredTables(
            TableSettingsMapper mapper,
            CompactionManager compaction,
            ShortageRetry retry,
            ColumnDrops columnDrops) {
        this.mapper = mapper;
        this.compaction = compaction;
        this.retry = retry;
        this.columnDrops = columnDrops;
        storage = mapper.storage();
        cluster = mapper.cluster();
        cluster.addListener((before, _) -> previous = before);
        storage.appendEditsWhen(mapper::mayAppendEdits);
    }

    TableSettingsMapper mapper() {
        return mapper;
    }

    private static boolean isStored(KeyspaceSchema keyspace) {
        return !SchemaNames.isSystem(keyspace.name());
    }

    /// Opens the tables at startup, and makes the replay fail if the commit log does not belong to this schema.
    ///
    /// @param dropped the tables whose files the last process may not have removed
    void openAll(Schema schema, Collection<MetadataHistory.Dropped> dropped) throws IOException {
        openUserTables(schema);
        openOwn(schema);
        openHalfDropped(dropped);
        Set<UUID> ids = new HashSet<>();
        dropped.forEach(each -> ids.add(each.table().id()));
        storage.expectLogOf(new LogOrigin(schema.epoch(), ids));
    }

    /// A table whose manifest is damaged is not served.
    private void openUserTables(Schema schema) throws IOException {
        for (KeyspaceSchema keyspace : schema.keyspaces().values()) {
            if (!isStored(keyspace)) {
                continue;
            }
            storage.registry().createKeyspace(keyspace.name());
            for (TableSchema table : keyspace.storedTables()) {
                try {
                    if (lacksFiles(table)) {
                        LOG.warn(
                                "Table {} has no files, and starts with only what the commit log"
                                        + " replays. If it had files, stop the node, restore them and start it again",
                                table);
                    }
                    open(table, keyspace);
                } catch (ManifestException | FileStatus.UnknownException e) {
                    LOG.error("Table {} is not served: {}", table, e.getMessage(), e);
                }
            }
            followBases(keyspace, keyspace.tables().values());
        }
    }

    private boolean lacksFiles(TableSchema table) throws IOException {
        try {
            return !storage.registry().hasFiles(name(table));
        } catch (FileStatus.UnknownException _) {
            return false; // the commit log keeps a table's writes only if opening it has failed
        }
    }

    /// From now on who writes to a table writes to its materialized views and its change log, too.
    private void followBases(KeyspaceSchema keyspace, Collection<TableSchema> tables) {
        for (TableSchema table : tables) {
            TableStore store = storage.table(table.id());
            if (store != null) {
                List<TableSchema> views = keyspace.viewsOf(table);
                store.followedBy(views.isEmpty() ? null : new TableViews(table, views));
                TableSchema log = table.changeLog();
                store.logChangesTo(
                        log == null ? null : new ChangeLogWriter(table, storage.table(log.id())));
            }
        }
    }

    /// Opens the stored system tables that already have files. The node must not go on without its Paxos promises.
    private void openOwn(Schema schema) throws IOException {
        for (TableSchema table : SystemSchema.stored()) {
            if (storage.registry().hasFiles(name(table))) {
                open(table, keyspace(schema, table));
            }
        }
    }

    /// Creates all stored system tables, which a node needs once it has peers.
    void createOwn(Schema schema) {
        createOwn(schema, SystemSchema.stored());
    }

    /// Creates the tables of `system_traces`.
    void createTraces(Schema schema) {
        createOwn(schema, SystemSchema.traces());
    }

    /// Creates the system tables that even a single node needs for this schema: the batchlog for materialized views, and
    /// `system.paxos` for transactions and change feeds.
    void createNeeded(Schema schema) {
        if (!schema.tablesWith(TableTrait.VIEW).isEmpty()) {
            createOwn(schema, List.of(SystemSchema.batches()));
        }
        if (schema.hasTransactionalTables()
                || !schema.tablesWith(TableTrait.CHANGE_FEED).isEmpty()) {
            createOwn(schema, List.of(SystemSchema.paxos()));
        }
    }

    /// Whether the table is open. Any thread.
    boolean has(TableSchema table) {
        return storage.table(table.id()) != null;
    }

    private void createOwn(Schema schema, List<TableSchema> wanted) {
        for (TableSchema table : wanted) {
            if (storage.table(table.id()) == null) {
                KeyspaceSchema keyspace = keyspace(schema, table);
                makeDirectory(keyspace);
                try {
                    create(table, keyspace);
                } catch (IOException e) {
                    throw new UncheckedIOException(
                            "Table %s could not be created".formatted(table), e);
                }
            }
        }
    }

    private static KeyspaceSchema keyspace(Schema schema, TableSchema table) {
        KeyspaceSchema keyspace = schema.keyspace(table.keyspace());
        if (keyspace == null) {
            throw new IllegalStateException("The schema lacks the keyspace " + table.keyspace());
        }
        return keyspace;
    }

    /// Opens the dropped tables that still have files, so that their writes are replayed.
    private void openHalfDropped(Collection<MetadataHistory.Dropped> halfway) {
        for (MetadataHistory.Dropped dropped : halfway) {
            TableSchema table = dropped.table();
            if (!isStored(dropped.keyspace())) {
                continue;
            }
            try {
                TableStore opened =
                        storage.registry()
                                .openDropped(
                                        name(table), mapper.settings(table, dropped.keyspace()));
                if (opened != null) {
                    opened.rename(table.name());
                    halfDropped.add(dropped);
                }
            } catch (NewerVersionException | SSTableVersionException e) {
                throw e;
            } catch (ManifestException e) {
                LOG.warn("The dropped table {} is removed unread: {}", table, e.getMessage());
                halfDropped.add(dropped);
            } catch (IOException | RuntimeException e) {
                LOG.error("Cannot remove the remaining files of dropped table {}", table, e);
            }
        }
    }

    /// Finishes the drops and truncations that the last process had not. After the replay, so that their snapshots are
    /// complete, and before any write.
    ///
    /// @return whether all are finished; if not, the next start retries
    boolean finishChanges(Schema schema) throws IOException {
        boolean done = true;
        for (MetadataHistory.Dropped each : halfDropped) {
            drop(each.table(), each.keyspace(), schema);
            done &= !storage.registry().hasFiles(name(each.table()));
        }
        halfDropped.clear();
        List<TableSchema> all = schema.tablesNotIn(Schema.empty());
        for (TableSchema table : all) {
            MetadataHistory.Altered old = columnDrops.unfinished(table);
            if (old != null) {
                RuntimeException _ = snapshotColumns(old, table, schema);
                TableStore store = storage.table(table.id());
                if (store != null) {
                    store.alter(mapper.settings(table, keyspace(schema, table)));
                }
            }
        }
        RuntimeException _ = beginIncarnations(all);
        finishViewTruncations();
        isStarted = true;
        return done && !hasUnfinished;
    }

    private void finishViewTruncations() {
        for (TableStore table : storage.tables()) {
            for (UUID id : table.truncationsToFollow()) {
                TableStore view = storage.table(id);
                if (view != null) {
                    truncate(view);
                }
            }
        }
    }

    /// Empties the tables that hold an ended incarnation. One that cannot be emptied is not served until the next start.
    ///
    /// @return the last failure
    private @Nullable RuntimeException beginIncarnations(List<TableSchema> tables) {
        Map<TableSchema, CompletableFuture<Void>> begun = new LinkedHashMap<>();
        for (TableSchema table : tables) {
            TableStore store = storage.table(table.id());
            if (store != null && store.incarnation() < table.incarnation()) {
                prepareSnapshot(store, table, Map.of());
                begun.put(table, store.beginIncarnation(table.incarnation()));
            }
        }
        RuntimeException failure = null;
        for (Map.Entry<TableSchema, CompletableFuture<Void>> each : begun.entrySet()) {
            TableStore store = Objects.requireNonNull(storage.table(each.getKey().id()));
            long incarnation = each.getKey().incarnation();
            try {
                if (each.getValue().handle((_, error) -> ResourceShortage.isCauseOf(error)).join()
                        && isStarted) {
                    retrying(store, () -> store.beginIncarnation(incarnation).join());
                } else {
                    each.getValue().join();
                }
            } catch (RuntimeException e) {
                failure =
                        takeOffline(
                                store, "was truncated, but this node cannot remove its rows", e);
            }
        }
        return failure;
    }

    /// A step that reads or writes the files of a table.
    @FunctionalInterface
    private interface DiskStep {
        void run() throws IOException;
    }

    /// Runs an idempotent step, and repeats it while disk space is short.
    private void retrying(TableStore store, DiskStep step) {
        Runnable unchecked =
                () -> {
                    try {
                        step.run();
                    } catch (IOException | CompletionException e) {
                        Throwable cause = Callbacks.unwrap(e);
                        throw new UncheckedIOException(
                                "Table %s cannot be written".formatted(store),
                                cause instanceof IOException io ? io : new IOException(cause));
                    }
                };
        if (isStarted) {
            retry.run(unchecked);
        } else {
            unchecked.run();
        }
    }

    /// Keeps all data of a table whose change has failed, for the next start to try again.
    ///
    /// @param what has happened to the table
    private RuntimeException takeOffline(TableStore store, String what, RuntimeException why) {
        RuntimeException failure =
                new IllegalStateException(
                        "Table %s %s (%s). The node keeps the table's files and does not serve it. Fix the disk and restart the node; to go on without a snapshot, restart it with auto_snapshot=false"
                                .formatted(
                                        store,
                                        what,
                                        Objects.requireNonNullElse(why.getCause(), why)
                                                .getMessage()),
                        why);
        LOG.error("{}", failure.getMessage(), why);
        hasUnfinished = true;
        cluster.leaveCleanup();
        compaction.forget(store);
        try {
            storage.registry().takeOffline(store);
        } catch (IOException e) {
            LOG.warn("Table {} could not be closed", store, e);
        }
        return failure;
    }

    /// Gives a table whose rows are about to be removed the snapshot settings that are in force.
    private void prepareSnapshot(TableStore store, TableSchema table, Map<String, String> texts) {
        TableBackup old = store.settings().backup();
        store.alter(
                store.settings()
                        .withBackup(
                                new TableBackup(
                                        old.schemaText(),
                                        keepsRemovedRows(table),
                                        mapper.snapshotTimeToLive(),
                                        old.incremental(),
                                        texts)));
    }

    /// @return the failure, after which the table is offline
    private @Nullable RuntimeException snapshotColumns(
            MetadataHistory.Altered old, TableSchema now, Schema schema) {
        TableStore store = storage.table(now.id());
        if (store == null) {
            return null;
        }
        try {
            if (mapper.takesSnapshot(now) && !ColumnDrops.dropped(old.table(), now).isEmpty()) {
                retrying(
                        store,
                        () ->
                                ColumnDrops.snapshot(
                                        store,
                                        old,
                                        now,
                                        cluster.state(),
                                        mapper.snapshotTimeToLive()));
            }
            retrying(store, () -> columnDrops.finish(now, schema));
            return null;
        } catch (RuntimeException e) {
            return takeOffline(
                    store, "has dropped a column, but this node cannot take its snapshot", e);
        }
    }

    private static void truncate(TableStore view) {
        try {
            view.truncate().join();
        } catch (CompletionException e) {
            LOG.error(
                    "Materialized view {} could not be truncated and may have rows that its base table no longer has",
                    view,
                    e);
        }
    }

    /// The name of its directory, which a rename leaves alone.
    private static TableName name(TableSchema table) {
        return new TableName(table.id(), table.keyspace(), table.originalName());
    }

    /// Until the snapshot of a dropped column is taken, the replay's flushes must keep its cells.
    private void open(TableSchema table, KeyspaceSchema keyspace) throws IOException {
        MetadataHistory.Altered old = columnDrops.unfinished(table);
        TableSchema columns = old == null ? table : old.table();
        TableStore opened =
                storage.registry()
                        .open(
                                name(table),
                                mapper.settings(table, keyspace, columns),
                                table.incarnation());
        opened.rename(table.name());
        alterCompaction(opened, keyspace, table);
    }

    private void create(TableSchema table, KeyspaceSchema keyspace) throws IOException {
        TableStore created =
                storage.registry()
                        .create(name(table), mapper.settings(table, keyspace), table.incarnation());
        created.rename(table.name());
        alterCompaction(created, keyspace, table);
    }

    /// Options that an earlier release took and this one cannot use must not keep the node down.
    private void alterCompaction(TableStore opened, KeyspaceSchema keyspace, TableSchema table) {
        try {
            compaction.alter(opened, mapper.compactionOf(keyspace, table));
        } catch (RuntimeException e) {
            LOG.error(
                    "Compaction is disabled for table {}: its compaction options are invalid",
                    table,
                    e);
        }
    }

    /// Creates, alters and truncates tables before the new schema becomes visible.
    void prepare(Schema before, Schema after) {
        boolean visitsAll = isPartlyApplied;
        isPartlyApplied = true;
        List<TableSchema> changed = after.tablesNotIn(visitsAll ? Schema.empty() : before);
        dropReplaced(before, after, changed);
        RuntimeException failure = null;
        for (TableSchema now : changed) {
            TableSchema old = before.table(now.id());
            if (old != null && !isReplaced(old, now) && !old.dropped().equals(now.dropped())) {
                var altered =
                        new MetadataHistory.Altered(old, keyspace(before, old), after.epoch());
                RuntimeException failed = snapshotColumns(altered, now, after);
                failure = failed == null ? failure : failed;
            }
        }
        RuntimeException failed = beginIncarnations(changed);
        failure = failed == null ? failure : failed;
        retry.run(() -> createAndAlter(before, after, visitsAll));
        isPartlyApplied = false;
        if (failure != null) {
            throw failure;
        }
    }

    /// A node that catches up from a metadata snapshot skips the `DROP` between two tables with the same id.
    private void dropReplaced(Schema before, Schema after, List<TableSchema> changed) {
        for (TableSchema now : changed) {
            TableSchema old = before.table(now.id());
            if (old != null && has(now) && isReplaced(old, now)) {
                drop(old, keyspace(before, old), after);
            }
        }
    }

    /// Any other new incarnation can take over the directory, the index parts and the change feed of the one before.
    private static boolean isReplaced(TableSchema old, TableSchema now) {
        return old.incarnation() != now.incarnation()
                && !(name(old).equals(name(now))
                        && old.indexes().equals(now.indexes())
                        && Objects.equals(logId(old), logId(now)));
    }

    private static @Nullable UUID logId(TableSchema table) {
        TableSchema log = table.changeLog();
        return log == null ? null : log.id();
    }

    /// The tables whose stores a change of their keyspace concerns. A base table and its views depend on each other.
    private static Collection<TableSchema> affected(
            @Nullable KeyspaceSchema before, KeyspaceSchema after) {
        if (before == null || before.durableWrites() != after.durableWrites()) {
            return after.tables().values();
        }
        List<TableSchema> changed = new ArrayList<>(after.tablesNotIn(before));
        changed.addAll(before.tablesNotIn(after));
        Map<String, TableSchema> affected = new TreeMap<>(SchemaNames.BYTE_ORDER);
        for (TableSchema table : changed) {
            ViewSchema view = table.view();
            TableSchema base = after.table(view == null ? table.name() : view.baseName());
            if (base != null) {
                affected.put(base.name(), base);
                after.viewsOf(base).forEach(each -> affected.put(each.name(), each));
            }
        }
        return affected.values();
    }

    private void createAndAlter(Schema before, Schema after, boolean visitsAll) {
        for (KeyspaceSchema keyspace : after.keyspacesNotIn(before)) {
            if (!isStored(keyspace)) {
                continue;
            }
            makeDirectory(keyspace);
            Collection<TableSchema> affected =
                    affected(visitsAll ? null : before.keyspace(keyspace.name()), keyspace);
            for (TableSchema table : KeyspaceSchema.withChangeLogs(affected)) {
                TableStore known = storage.table(table.id());
                if (known != null) {
                    known.rename(table.name());
                    known.alter(mapper.settings(table, keyspace));
                    TableSchema old = before.table(table.id());
                    if (!table.equals(old)) {
                        alterCompaction(known, keyspace, table);
                    }
                    if (old == null || table.nextIndexId() != old.nextIndexId()) {
                        alterIndexes(known);
                    }
                    continue;
                }
                TableSchema old = before.table(table.id());
                if (old != null && !isReplaced(old, table)) {
                    continue; // it could not be opened when the node started, and is not served
                }
                try {
                    create(table, keyspace);
                } catch (IOException e) {
                    throw new UncheckedIOException(
                            "Table %s could not be opened".formatted(table), e);
                }
            }
            createNeeded(after);
            followBases(keyspace, affected);
        }
    }

    /// What cannot be made now is tried again later.
    private static void alterIndexes(TableStore altered) {
        try {
            if (altered.indexes().changed()) {
                altered.flush().join();
                altered.indexes().completeNow();
            }
        } catch (IOException | RuntimeException e) {
            LOG.error("Building the indexes of table {} failed and will be retried", altered, e);
        }
    }

    /// A start that misses it knows that somebody has taken it away.
    private void makeDirectory(KeyspaceSchema keyspace) {
        try {
            storage.registry().createKeyspace(keyspace.name());
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Keyspace %s has no directory".formatted(keyspace.name()), e);
        }
    }

    /// Drops the tables and indexes that the new schema no longer has.
    void dropGone(Schema before, Schema after) {
        List<TableSchema> changed =
                before.tablesNotIn(after).stream()
                        .filter(table -> !SchemaNames.isSystem(table.keyspace()))
                        .toList();
        changed.forEach(table -> dropIndexes(table, after.table(table.id())));
        changed.stream()
                .filter(table -> after.table(table.id()) == null)
                .forEach(table -> drop(table, keyspace(before, table), after));
    }

    private void dropIndexes(TableSchema table, @Nullable TableSchema now) {
        TableStore store = storage.table(table.id());
        if (store != null
                && now != null
                && !now.indexes().keySet().containsAll(table.indexes().keySet())) {
            alterIndexes(store);
        }
    }

    private void drop(TableSchema table, KeyspaceSchema keyspace, Schema after) {
        TableStore dropped = storage.table(table.id());
        if (dropped == null) {
            dropUnopened(table);
            return;
        }
        compaction.forget(dropped);
        boolean isKept = keepsRemovedRows(table);
        prepareSnapshot(
                dropped,
                table,
                isKept ? DependentsText.of(table, keyspace, previous, after) : Map.of());
        try {
            retrying(
                    dropped,
                    () -> {
                        if (isKept) {
                            dropped.flush().join();
                        }
                        if (!dropped.isClosed()) {
                            storage.registry().drop(dropped);
                        }
                    });
        } catch (RuntimeException e) {
            if (dropped.isClosed()) {
                LOG.error(
                        "The files of the dropped table {} could not all be removed, they are in {}",
                        table,
                        dropped.directory(),
                        e);
            } else {
                var _ =
                        takeOffline(
                                dropped, "was dropped, but this node cannot take its snapshot", e);
            }
        }
    }

    /// Whether a drop or truncation takes a snapshot. It would keep the rows that a former replica is about to erase.
    private boolean keepsRemovedRows(TableSchema table) {
        return mapper.takesSnapshot(table)
                && (previous == null || !previous.excludes(table.id(), cluster.hostId()));
    }

    /// One that could not be opened. Which of its files are live nobody can say, so there is no snapshot
    /// of it: what one would have kept is put aside.
    private void dropUnopened(TableSchema table) {
        try {
            storage.registry().dropUnopened(name(table), mapper.takesSnapshot(table));
        } catch (IOException | RuntimeException e) {
            LOG.error("The files of the dropped table {} could not all be removed", table, e);
        }
    }
}
