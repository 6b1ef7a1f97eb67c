package io.helenus.engine.schema.system;

import io.helenus.engine.schema.ColumnKind;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.CompactStorage;
import io.helenus.engine.schema.DroppedColumn;
import io.helenus.engine.schema.IndexSchema;
import io.helenus.engine.schema.IndexTarget;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableOptions;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.ViewSchema;
import io.helenus.engine.schema.options.ChangeFeedOption;
import io.helenus.engine.schema.options.ConflictResolution;
import io.helenus.engine.schema.options.TransactionalMode;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.UserType;
import io.helenus.engine.types.value.Wire;
import io.helenus.sstable.model.DroppedCells;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The rows of `system_schema` and `system_virtual_schema`, from the schema that is current when
/// they are read.
final class SchemaProjection {
    private static final long MICROS_PER_MILLI = 1000;

    private SchemaProjection() {}

    static List<VirtualTable> tables(Supplier<Schema> current) {
        return List.of(
                stored(current, "keyspaces", SchemaProjection::keyspaceRow),
                stored(current, "tables", byTable(it -> !it.isView(), SchemaProjection::tableRows)),
                stored(current, "views", SchemaProjection::viewRows),
                stored(current, "columns", byTable(_ -> true, SchemaProjection::columnRows)),
                stored(
                        current,
                        "dropped_columns",
                        byTable(
                                it -> !it.dropped().isEmpty(),
                                SchemaProjection::droppedColumnRows)),
                stored(current, "column_masks", byTable(MaskRows::hasMasks, MaskRows::masks)),
                stored(
                        current,
                        "types",
                        (keyspace, rows) ->
                                rows.groups(keyspace.types(), SchemaProjection::typeRow)),
                stored(
                        current,
                        "indexes",
                        byTable(it -> !it.indexes().isEmpty(), SchemaProjection::indexRows)),
                stored(current, "functions", FunctionRows::functions),
                stored(current, "aggregates", FunctionRows::aggregates),
                virtual(current, "keyspaces", SchemaProjection::virtualKeyspaceRow),
                virtual(current, "tables", byTable(_ -> true, SchemaProjection::virtualTableRows)),
                virtual(current, "columns", byTable(_ -> true, SchemaProjection::columnRows)));
    }

    private static BiConsumer<KeyspaceSchema, VirtualRows> byTable(
            Predicate<TableSchema> hasRows, BiConsumer<TableSchema, VirtualRows> source) {
        return (keyspace, rows) -> rows.groups(keyspace.tables(), hasRows, source);
    }

    private static VirtualTable stored(
            Supplier<Schema> current, String name, BiConsumer<KeyspaceSchema, VirtualRows> source) {
        return ComputedTable.of(
                SystemSchema.definition(SchemaNames.SYSTEM_SCHEMA, name),
                rows -> rows.groups(current.get().keyspaces(), it -> !it.isVirtual(), source));
    }

    private static VirtualTable virtual(
            Supplier<Schema> current, String name, BiConsumer<KeyspaceSchema, VirtualRows> source) {
        return ComputedTable.of(
                SystemSchema.definition(SchemaNames.SYSTEM_VIRTUAL_SCHEMA, name),
                rows -> rows.groups(current.get().keyspaces(), KeyspaceSchema::isVirtual, source));
    }

    private static void keyspaceRow(KeyspaceSchema keyspace, VirtualRows rows) {
        rows.add()
                .text("keyspace_name", keyspace.name())
                .set("durable_writes", Wire.bool(keyspace.durableWrites()))
                .set("replication", Wire.textMap(keyspace.replication().asMap()));
    }

    private static void virtualKeyspaceRow(KeyspaceSchema keyspace, VirtualRows rows) {
        rows.add().text("keyspace_name", keyspace.name());
    }

    private static void virtualTableRows(TableSchema shown, VirtualRows rows) {
        rows.add()
                .text("keyspace_name", shown.keyspace())
                .text("table_name", shown.name())
                .text("comment", shown.options().comment());
    }

    private static void tableRows(TableSchema shown, VirtualRows rows) {
        VirtualRow row = rows.add().text("table_name", shown.name());
        row.set("flags", Wire.texts(flags(shown)));
        setOptions(row, shown);
    }

    private static void viewRows(KeyspaceSchema keyspace, VirtualRows views) {
        views.groups(
                keyspace.tables(),
                TableSchema::isView,
                (shown, rows) -> {
                    ViewSchema view = shown.view();
                    TableSchema base = view == null ? null : keyspace.table(view.baseName());
                    if (view != null && base != null) {
                        VirtualRow row = rows.add().text("view_name", shown.name());
                        row.set("base_table_id", Wire.uuid(base.id()))
                                .text("base_table_name", base.name())
                                .set("include_all_columns", Wire.bool(view.includesAllColumns()))
                                .text("where_clause", view.whereClause(base));
                        setOptions(row, shown);
                    }
                });
    }

    /// Columns that are null where the option has its default are so in Cassandra.
    private static void setOptions(VirtualRow row, TableSchema shown) {
        TableOptions options = shown.options();
        row.text("keyspace_name", shown.keyspace())
                .set("id", Wire.uuid(shown.id()))
                .set("extensions", Wire.textMap(extensions(options)))
                .set("dclocal_read_repair_chance", Wire.float64(0))
                .set("read_repair_chance", Wire.float64(0))
                .text("additional_write_policy", options.additionalWritePolicy().toString())
                .set("bloom_filter_fp_chance", Wire.float64(options.bloomFilterFpChance()))
                .set("caching", Wire.textMap(options.caching().asMap()))
                .text("comment", options.comment())
                .set("compaction", Wire.textMap(options.compaction().asMap()))
                .set("compression", Wire.textMap(options.compression().options()))
                .set("crc_check_chance", Wire.float64(options.crcCheckChance()))
                .set("default_time_to_live", Wire.int32(options.defaultTimeToLive()))
                .set("gc_grace_seconds", Wire.int32(options.gcGraceSeconds()))
                .set("max_index_interval", Wire.int32(options.maxIndexInterval()))
                .set("memtable_flush_period_in_ms", Wire.int32(options.memtableFlushPeriodMillis()))
                .set("min_index_interval", Wire.int32(options.minIndexInterval()))
                .text("read_repair", options.readRepair().name())
                .text("speculative_retry", options.speculativeRetry().toString());
        if (!options.allowAutoSnapshot()) {
            row.set("allow_auto_snapshot", Wire.bool(false));
        }
        if (!options.incrementalBackups()) {
            row.set("incremental_backups", Wire.bool(false));
        }
    }

    /// The options that Cassandra 5.0 has no column for, and that change how clients use the table. The values are UTF-8.
    private static Map<String, String> extensions(TableOptions options) {
        Map<String, String> extensions = new TreeMap<>();
        if (options.changeFeed().isEnabled()) {
            options.changeFeed()
                    .asMap()
                    .forEach((name, value) ->
                            extensions.put(ChangeFeedOption.OPTION + "." + name, value));
            if (options.dynamodb().isSet()) {
                extensions.put(
                        ChangeFeedOption.ENABLED_AT_EXTENSION,
                        Long.toString(options.changeFeed().enabledMicros()));
            }
        }
        if (options.isTransactional()) {
            extensions.put(
                    TransactionalMode.OPTION,
                    options.transactionalMode().name().toLowerCase(Locale.ROOT));
        } else if (options.transactionalMode().isChanging()) {
            // Clients take a table with the option's own key for transactional.
            extensions.put(TransactionalMode.OPTION + ".disabling", "true");
        }
        if (options.conflictResolution() != ConflictResolution.TIMESTAMP) {
            extensions.put(ConflictResolution.OPTION, options.conflictResolution().text());
        }
        return extensions;
    }

    private static List<String> flags(TableSchema table) {
        List<String> flags = new ArrayList<>();
        boolean isDense = table.options().compactStorage() == CompactStorage.DENSE;
        if (!table.isCompact() || isDense && table.clustering().size() > 1) {
            flags.add("compound");
        }
        if (table.isCounter()) {
            flags.add("counter");
        }
        if (isDense) {
            flags.add("dense");
        }
        return flags;
    }

    private static void columnRows(TableSchema shown, VirtualRows rows) {
        for (ColumnSchema column : shown.columns()) {
            rows.add()
                    .text("keyspace_name", shown.keyspace())
                    .text("table_name", shown.name())
                    .text("column_name", column.name())
                    .text("clustering_order", order(column))
                    .set("column_name_bytes", Wire.text(column.name()))
                    .text("kind", column.kind().schemaName())
                    .set("position", Wire.int32(column.position()))
                    .text("type", column.type().cqlName());
        }
    }

    private static String order(ColumnSchema column) {
        if (column.kind() != ColumnKind.CLUSTERING) {
            return "none";
        }
        return column.descending() ? "desc" : "asc";
    }

    private static void droppedColumnRows(TableSchema shown, VirtualRows rows) {
        TreeMap<String, DroppedColumn> dropped = new TreeMap<>(SchemaNames.BYTE_ORDER);
        dropped.putAll(shown.dropped());
        dropped.values().removeIf(restored -> restored.droppedMicros() == DroppedCells.NOTHING);
        for (DroppedColumn column : dropped.values()) {
            long millis = Math.floorDiv(column.droppedMicros(), MICROS_PER_MILLI);
            rows.add()
                    .text("keyspace_name", shown.keyspace())
                    .text("table_name", shown.name())
                    .text("column_name", column.name())
                    .set("dropped_time", Wire.int64(millis))
                    .text("kind", column.kind().schemaName())
                    .text("type", column.type().cqlName());
        }
    }

    private static void indexRows(TableSchema shown, VirtualRows rows) {
        for (IndexSchema index : shown.indexes().values()) {
            TreeMap<String, String> options = new TreeMap<>(index.options());
            options.put(IndexTarget.OPTION, index.target());
            rows.add()
                    .text("keyspace_name", shown.keyspace())
                    .text("table_name", shown.name())
                    .text("index_name", index.name())
                    .text("kind", index.kind().name())
                    .set("options", Wire.textMap(options));
        }
    }

    private static void typeRow(UserType type, VirtualRows rows) {
        rows.add()
                .text("keyspace_name", type.keyspace())
                .text("type_name", type.name())
                .set("field_names", Wire.texts(type.fieldNames()))
                .set(
                        "field_types",
                        Wire.texts(type.fieldTypes().stream().map(CqlType::cqlName).toList()));
    }
}
