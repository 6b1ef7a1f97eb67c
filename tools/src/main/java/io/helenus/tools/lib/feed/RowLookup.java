package io.helenus.tools.lib.feed;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A query for one page of the table's current rows within the key and bounds of an event.
record RowLookup(ChangeEvent event, @Nullable ByteBuffer pagingState) {
    /// Small, because many lookups run at once.
    private static final int PAGE_ROWS = 200;

    /// CQL cannot select just the row of a `COMPACT STORAGE` table that lacks clustering values.
    boolean isExpressible() {
        int length = event.keyBytes().size();
        return !event.isUpsert()
                || length == event.table().keyLength()
                || length == event.table().partitionKey().size();
    }

    SimpleStatement statement(FeedTable table, Shard shard) {
        StringJoiner where = new StringJoiner(" AND ", " WHERE ", "");
        where.setEmptyValue(shard.restriction(table.token()));
        List<Object> values = new ArrayList<>(event.keyBytes());
        int prefix = values.size();
        for (int i = 0; i < prefix; i++) {
            where.add(table.quotedKeyColumn(i) + " = ?");
        }
        for (String end : List.of("lower", "upper")) {
            ColumnValues bound = event.isRangeDeletion() ? event.bound(end) : null;
            if (bound != null) {
                // A bound on several columns is widened to its first, whatever their order is.
                boolean isInclusive =
                        bound.indexes().size() > 1 || event.row().is(end + "_inclusive");
                String operator = (end.equals("lower") ? " >" : " <") + (isInclusive ? "=" : "");
                where.add(table.quotedKeyColumn(prefix) + operator + " ?");
                int first = bound.indexes().values().iterator().next();
                values.add(Objects.requireNonNull(bound.row().row().getBytesUnsafe(first)));
            }
        }
        String limit = event.isUpsert() ? " LIMIT 1" : "";
        String cql = "SELECT " + selection(table) + " FROM " + table.name() + where + limit;
        return SimpleStatement.newInstance(cql, values.toArray())
                .setPageSize(PAGE_ROWS)
                .setPagingState(pagingState);
    }

    /// Static columns are read alone, because the search for the first live row can exceed `tombstone_failure_threshold`.
    private String selection(FeedTable table) {
        if (!event.isUpsert()
                || event.keyBytes().size() == table.keyLength()
                || !table.kinds().containsValue(FeedTable.Kind.STATIC)) {
            return "*";
        }
        Stream<String> statics =
                table.kinds().keySet().stream()
                        .filter(column -> table.kinds().get(column) == FeedTable.Kind.STATIC)
                        .sorted();
        return Stream.concat(table.partitionKey().stream(), statics)
                .map(TableName::quoted)
                .collect(Collectors.joining(", ", "DISTINCT ", ""));
    }
}
