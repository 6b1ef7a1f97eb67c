package io.helenus.engine.server.tables;

import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.AnnotationTables;
import io.helenus.engine.schema.system.BackgroundTasksTable;
import io.helenus.engine.schema.system.CacheKeyTables;
import io.helenus.engine.schema.system.ComputedTable;
import io.helenus.engine.schema.system.HotPartitionsTable;
import io.helenus.engine.schema.system.NodeViews;
import io.helenus.engine.schema.system.RestoreTables;
import io.helenus.engine.schema.system.StatementsTable;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.schema.system.VirtualTables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Assembles the virtual tables of the system keyspaces from those of a node's services. Stateless.
public final class NodeVirtualTables {
    private NodeVirtualTables() {}

    /// @param contributed the tables of the services; each replaces the empty table with its id
    public static VirtualTables of(Supplier<Schema> schema, List<VirtualTable> contributed) {
        List<VirtualTable> tables = new ArrayList<>();
        CacheKeyTables.definitions().forEach(table -> tables.add(ComputedTable.of(table, _ -> {})));
        // Nobody writes these, but for those of traces once there is one: see StoredTables.
        schema.get().keyspaces().values().stream()
                .filter(keyspace -> SchemaNames.isReplicatedSystem(keyspace.name()))
                .flatMap(keyspace -> keyspace.tables().values().stream())
                .forEach(table -> tables.add(ComputedTable.of(table, _ -> {})));
        tables.addAll(contributed);
        return new VirtualTables(schema, tables);
    }

    /// The definitions of the tables in `system_views`.
    public static List<TableSchema> systemViews() {
        List<TableSchema> views = new ArrayList<>(NodeViews.definitions());
        views.addAll(TableMetricViews.definitions());
        views.addAll(CacheKeyTables.definitions());
        views.add(PropertiesTable.SCHEMA);
        views.add(AnnotationTables.COMMENTS);
        views.add(AnnotationTables.LABELS);
        views.add(CompactionTables.SSTABLE_TASKS);
        views.add(SnapshotsTable.SCHEMA);
        views.add(QueriesTable.SCHEMA);
        views.add(PendingHintsTable.SCHEMA);
        views.addAll(RepairTables.definitions());
        views.addAll(RestoreTables.definitions());
        views.add(MetricsTable.SCHEMA);
        views.add(HotPartitionsTable.SCHEMA);
        views.add(StatementsTable.SCHEMA);
        views.add(BackgroundTasksTable.SCHEMA);
        views.add(AttachedIndexesTable.SCHEMA);
        views.add(IndexFilesTable.SCHEMA);
        views.addAll(InternodeTables.definitions());
        views.add(GossipTable.SCHEMA);
        return views;
    }
}
