package io.helenus.tools.lib.feed;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A difference between the table and a copy that has applied an event.
///
/// @param position of the event
/// @param columns that differ; empty if only the row's existence does
record Mismatch(String position, List<String> columns, ChangeEvent correction) {

    /// @param rows the table's current rows within the event's key and bounds, or a page of them
    static List<Mismatch> find(FeedTable table, ChangeEvent event, List<FeedRow> rows) {
        ColumnValues after = event.after();
        if (after == null) {
            return ofDeletion(table, event, rows);
        }
        FeedRow stored = rows.isEmpty() ? null : rows.get(0);
        List<String> columns = new ArrayList<>();
        for (String column : event.writtenColumns()) {
            if (!matches(event, after, column, stored)) {
                columns.add(column);
            }
        }
        int keyLength = event.keyBytes().size();
        // Static columns have no existence apart from their values.
        if (columns.isEmpty() && (stored != null || keyLength < table.keyLength())) {
            return List.of();
        }
        ChangeEvent correction =
                stored == null
                        ? event.correctToAbsent()
                        : event.correctTo(table, stored, keyLength);
        return List.of(new Mismatch(event.last().position(), columns, correction));
    }

    private static List<Mismatch> ofDeletion(
            FeedTable table, ChangeEvent event, List<FeedRow> rows) {
        boolean deletesStatics =
                (event.isTruncation() || event.isPartitionDeletion())
                        && table.kinds().containsValue(FeedTable.Kind.STATIC);
        String position = event.last().position();
        List<Mismatch> survivors = new ArrayList<>();
        for (FeedRow row : rows) {
            if (deletesStatics) {
                Mismatch statics =
                        survivor(
                                position, event.correctTo(table, row, table.partitionKey().size()));
                if (!statics.columns.isEmpty()) {
                    survivors.add(statics);
                }
            }
            if (row.has(Math.min(table.partitionKey().size(), table.keyLength() - 1))) {
                survivors.add(survivor(position, event.correctTo(table, row, table.keyLength())));
            }
        }
        return survivors;
    }

    private static Mismatch survivor(String position, ChangeEvent correction) {
        FeedRow row = correction.row();
        List<String> columns = correction.writtenColumns();
        columns.removeIf(column -> !row.has(row.layout().columns().indexOf(column)));
        return new Mismatch(position, columns, correction);
    }

    private static boolean matches(
            ChangeEvent event, ColumnValues after, String column, @Nullable FeedRow stored) {
        Integer assigned = after.indexes().get(column);
        if (stored == null) {
            return assigned != null && !after.row().has(assigned);
        }
        int index = stored.layout().columns().indexOf(column);
        if (index < 0) {
            return true; // dropped since
        }
        if (assigned != null) {
            return Objects.equals(
                    after.row().row().getBytesUnsafe(assigned), stored.row().getBytesUnsafe(index));
        }
        Object current = stored.row().getObject(index);
        Object added = decode(event.added(), column);
        Set<?> removed = decode(event.removed(), column) instanceof Set<?> keys ? keys : Set.of();
        if (current instanceof Set<?> set) {
            return Collections.disjoint(set, removed)
                    && (added == null || set.containsAll((Set<?>) added));
        }
        if (current instanceof Map<?, ?> map) {
            return Collections.disjoint(map.keySet(), removed)
                    && (added == null
                            || map.entrySet().containsAll(((Map<?, ?>) added).entrySet()));
        }
        // Lists and user-defined types are sent whole. A query does not return list element ids.
        return false;
    }

    private static @Nullable Object decode(@Nullable ColumnValues values, String column) {
        Integer index = values == null ? null : values.indexes().get(column);
        return values == null || index == null ? null : values.row().row().getObject(index);
    }
}
