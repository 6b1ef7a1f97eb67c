package io.helenus.engine.node.tables;

import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.AttachedIndexesTable;
import io.helenus.engine.schema.system.CacheKeyTables;
import io.helenus.engine.schema.system.CompactionTables;
import io.helenus.engine.schema.system.EstimateTables;
import io.helenus.engine.schema.system.HotPartitionsTable;
import io.helenus.engine.schema.system.IndexFilesTable;
import io.helenus.engine.schema.system.MetricsTable;
import io.helenus.engine.schema.system.NodeInfo;
import io.helenus.engine.schema.system.NodeTables;
import io.helenus.engine.schema.system.NodeViews;
import io.helenus.engine.schema.system.PendingHintsTable;
import io.helenus.engine.schema.system.PropertiesTable;
import io.helenus.engine.schema.system.QueriesTable;
import io.helenus.engine.schema.system.RepairTables;
import io.helenus.engine.schema.system.RestoreTables;
import io.helenus.engine.schema.system.SnapshotsTable;
import io.helenus.engine.schema.system.TableViews;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.schema.system.VirtualTables;
import io.helenus.engine.storage.Snapshot;
import io.helenus.engine.storage.Snapshots;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Assembles the virtual tables of the system keyspaces from a node's components. Stateless.
public final class NodeVirtualTables {
    private NodeVirtualTables() {}

    /// @param cluster what the node's cluster is, for `system.local`
    /// @param local what the node says of itself
    /// @param peers the other nodes
    /// @param compaction tables that compactions fill
    /// @param figures of all stored tables
    /// @param hints what is kept for other nodes
    /// @param estimates of what tables have in the ranges of the ring
    /// @param builds tables that show how far indexes and materialized views are
    public static VirtualTables of(
            Supplier<Schema> schema,
            NodeTables.ClusterInfo cluster,
            Supplier<NodeInfo> local,
            Supplier<List<NodeInfo>> peers,
            Supplier<List<NodeTables.PreparedRow>> prepared,
            List<VirtualTable> compaction,
            SystemViewsSource views,
            TableViews.Source figures,
            Snapshots snapshots,
            Supplier<List<PendingHintsTable.Row>> hints,
            Supplier<List<EstimateTables.Row>> estimates,
            List<VirtualTable> builds) {
        List<VirtualTable> tables = new ArrayList<>(NodeTables.tables(cluster, local, peers));
        tables.add(NodeTables.preparedStatements(prepared));
        tables.addAll(compaction);
        tables.addAll(NodeViews.tables(views));
        tables.add(new QueriesTable(views::queries));
        tables.addAll(TableViews.tables(figures));
        tables.add(new SnapshotsTable(() -> rows(snapshots)));
        tables.add(new PendingHintsTable(hints));
        tables.add(new PropertiesTable(NodeVirtualTables::properties));
        CacheKeyTables.definitions().forEach(table -> tables.add(new EmptyTable(table)));
        tables.addAll(EstimateTables.tables(estimates));
        // Nobody writes these, but for those of traces once there is one: see StoredTables.
        schema.get().keyspaces().values().stream()
                .filter(keyspace -> SchemaNames.isReplicatedSystem(keyspace.name()))
                .flatMap(keyspace -> keyspace.tables().values().stream())
                .forEach(table -> tables.add(new EmptyTable(table)));
        tables.addAll(builds);
        return new VirtualTables(schema, tables);
    }

    private static List<SnapshotsTable.Row> rows(Snapshots snapshots) {
        List<SnapshotsTable.Row> rows = new ArrayList<>();
        try {
            for (Snapshot snapshot : snapshots.list()) {
                rows.add(
                        new SnapshotsTable.Row(
                                snapshot.tag(),
                                snapshot.keyspace(),
                                snapshot.table(),
                                millis(snapshot.createdAt()),
                                millis(snapshot.expiresAt()),
                                snapshot.ephemeral(),
                                snapshot.bytes(),
                                snapshot.ownBytes()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return rows;
    }

    private static List<PropertiesTable.Property> properties() {
        List<PropertiesTable.Property> properties = new ArrayList<>();
        for (String name : PropertiesTable.NAMES) {
            String value = System.getProperty(name);
            if (value != null) {
                properties.add(new PropertiesTable.Property(name, value));
            }
        }
        return properties;
    }

    private static @Nullable Long millis(@Nullable Instant instant) {
        return instant == null ? null : instant.toEpochMilli();
    }

    private record EmptyTable(TableSchema schema) implements VirtualTable {
        @Override
        public void rows(RowConsumer consumer) {
            // There are none.
        }
    }

    /// The definitions of the tables in `system_views`.
    public static List<TableSchema> systemViews() {
        List<TableSchema> views = new ArrayList<>(NodeViews.definitions());
        views.addAll(TableViews.definitions());
        views.addAll(CacheKeyTables.definitions());
        views.add(PropertiesTable.definition());
        views.add(CompactionTables.SSTABLE_TASKS);
        views.add(SnapshotsTable.definition());
        views.add(QueriesTable.definition());
        views.add(PendingHintsTable.definition());
        views.addAll(RepairTables.definitions());
        views.addAll(RestoreTables.definitions());
        views.add(MetricsTable.definition());
        views.add(HotPartitionsTable.definition());
        views.add(AttachedIndexesTable.definition());
        views.add(IndexFilesTable.definition());
        views.addAll(PeerTableSource.definitions());
        return views;
    }
}
