package io.helenus.engine.server.schema;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.FormatLevels;
import io.helenus.engine.cluster.metadata.MetadataService;
import io.helenus.engine.compaction.strategy.TableCompaction;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.schema.ChangeLogTable;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.describe.SnapshotText;
import io.helenus.engine.schema.sstable.FileOptions;
import io.helenus.engine.schema.sstable.SchemaHeader;
import io.helenus.engine.schema.view.HiddenCells;
import io.helenus.engine.storage.Erasure;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableSettings;
import io.helenus.engine.storage.index.format.ColumnIndex;
import io.helenus.engine.storage.snapshot.TableBackup;
import io.helenus.sstable.file.SSTableVersion.Feature;
import io.helenus.sstable.window.WindowLayouts;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Converts a table's schema into the settings of its store and of its compactions. Any thread.
///
/// @param autoSnapshot the setting's value in force, as is `autoSnapshotTimeToLive`
/// @param allowsUnsafeExpiration `allow_unsafe_aggressive_sstable_expiration`
public record TableSettingsMapper(
        StorageEngine storage,
        MetadataService cluster,
        BooleanSupplier autoSnapshot,
        Supplier<Duration> autoSnapshotTimeToLive,
        boolean allowsUnsafeExpiration) {
    @SuppressWarnings("ArrayRecordComponent") // nobody compares them
    private record Headers(TableSchema table, byte[] usual) implements TableSettings.Headers {
        @Override
        public byte[] get() {
            return usual;
        }

        @Override
        public byte[] withDropped() {
            return SchemaHeader.encodeWithDropped(table);
        }
    }

    /// Whether this node takes a snapshot before it removes rows or columns of the table.
    boolean takesSnapshot(TableSchema table) {
        return autoSnapshot.getAsBoolean() && table.options().allowAutoSnapshot();
    }

    Duration snapshotTimeToLive() {
        return autoSnapshotTimeToLive.get();
    }

    /// @throws RuntimeException if the table's options are invalid
    TableCompaction compactionOf(KeyspaceSchema keyspace, TableSchema table) {
        return TableCompactions.of(
                table,
                HiddenCells.of(keyspace, table),
                allowsUnsafeExpiration || ChangeLogTable.isLog(table));
    }

    /// A dropped column whose name a rename has taken leaves only a gap in the ids. A view has gaps anyway.
    private static boolean hasDroppedColumns(TableSchema table) {
        return !table.dropped().isEmpty()
                || (!table.isView() && table.columns().size() < table.nextColumnId());
    }

    TableSettings settings(TableSchema table, KeyspaceSchema keyspace) {
        return settings(table, keyspace, table);
    }

    /// @param columns the version of the table whose cells are stored
    TableSettings settings(TableSchema table, KeyspaceSchema keyspace, TableSchema columns) {
        Erasure erasure =
                new Erasure(
                        FileOptions.purgeWithinSeconds(keyspace, table),
                        HiddenCells.of(keyspace, table).deciding());
        return new TableSettings(
                FileOptions.of(table, erasure.isBounded(), storage::nanoTime),
                new Headers(columns, SchemaHeader.encode(columns)),
                hasDroppedColumns(columns) ? columns.droppedCells() : null,
                keyspace.durableWrites(),
                table.options().memtableFlushPeriodMillis(),
                new TableBackup(
                        () -> SnapshotText.of(table, keyspace),
                        takesSnapshot(table),
                        snapshotTimeToLive(),
                        table.options().incrementalBackups()),
                ColumnIndex.stored(table),
                table.keepsSiblings(),
                FileOptions.windows(table),
                () -> layouts(table),
                () -> dictionaries(table, erasure),
                erasure);
    }

    private TableSettings.Dictionaries dictionaries(TableSchema table, Erasure erasure) {
        return new TableSettings.Dictionaries(
                FileOptions.recompressesOldData(table), erasure.isBounded());
    }

    boolean mayAppendEdits() {
        return cluster.hasFeatureLevel(FeatureLevel.APPENDED_EDITS);
    }

    private WindowLayouts layouts(TableSchema table) {
        ClusterState state = cluster.current();
        return state == null || !FormatLevels.allows(state.featureLevel(), Feature.BLOCK_LAYOUT)
                ? WindowLayouts.ROWS_ONLY
                : FileOptions.layouts(table, storage.wallMicros() / 1_000);
    }

    /// Rejects table options that storage cannot use: once in the metadata log, they would fail every start.
    void requireUsable(Schema before, Schema after) {
        for (KeyspaceSchema keyspace : after.keyspacesNotIn(before)) {
            if (SchemaNames.isSystem(keyspace.name())) {
                continue;
            }
            for (TableSchema table : keyspace.tablesNotIn(before.keyspace(keyspace.name()))) {
                requireUsable(table, keyspace);
            }
        }
    }

    private void requireUsable(TableSchema table, KeyspaceSchema keyspace) {
        try {
            var _ = settings(table, keyspace);
            var _ = compactionOf(keyspace, table);
        } catch (CqlException e) {
            throw e;
        } catch (RuntimeException e) {
            throw CqlException.config(
                    "The options of table %s cannot be used: %s".formatted(table, e.getMessage()));
        }
    }
}
