package io.helenus.engine.schema;

import io.helenus.engine.util.PersistentMap;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The tables of a [Schema] by id and by [TableTrait]. Immutable; an update takes logarithmic time for each changed table.
///
/// @param byId includes change logs
record TableIndex(
        PersistentMap<UUID, TableSchema> byId,
        Map<TableTrait, PersistentMap<TableSchema, TableSchema>> byTrait) {
    static final TableIndex EMPTY = new TableIndex(PersistentMap.empty(UUID::compareTo), Map.of());

    private static final PersistentMap<TableSchema, TableSchema> NO_TABLES =
            PersistentMap.empty(
                    Comparator.comparing(TableSchema::keyspace, SchemaNames.BYTE_ORDER)
                            .thenComparing(TableSchema::name, SchemaNames.BYTE_ORDER));

    PersistentMap<TableSchema, TableSchema> of(TableTrait trait) {
        return byTrait.getOrDefault(trait, NO_TABLES);
    }

    /// Replaces one version of a keyspace by another. Null stands for none.
    TableIndex replace(@Nullable KeyspaceSchema before, @Nullable KeyspaceSchema after) {
        List<TableSchema> removed = before == null ? List.of() : before.tablesNotSharedWith(after);
        List<TableSchema> added = after == null ? List.of() : after.tablesNotSharedWith(before);
        PersistentMap<UUID, TableSchema> ids = byId;
        for (TableSchema table : KeyspaceSchema.withChangeLogs(removed)) {
            ids = ids.without(table.id());
        }
        for (TableSchema table : KeyspaceSchema.withChangeLogs(added)) {
            TableSchema other = ids.get(table.id());
            if (other != null) {
                throw new IllegalArgumentException(
                        "%s and %s have the same id %s".formatted(table, other, table.id()));
            }
            ids = ids.with(table.id(), table);
        }
        Map<TableTrait, PersistentMap<TableSchema, TableSchema>> traits =
                new EnumMap<>(TableTrait.class);
        for (TableTrait trait : TableTrait.values()) {
            PersistentMap<TableSchema, TableSchema> tables = of(trait);
            for (TableSchema table : removed) {
                tables = tables.without(table);
            }
            for (TableSchema table : added) {
                tables = trait.isOf(table) ? tables.with(table, table) : tables;
            }
            traits.put(trait, tables);
        }
        return new TableIndex(ids, traits);
    }
}
