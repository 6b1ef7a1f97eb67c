package io.helenus.tools.lib.feed;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/// What result metadata does not say about the table that is followed.
///
/// @param keyLength the number of primary key columns, with which `SELECT *` begins
/// @param kinds of all columns, by name
public record FeedTable(
        TableName name,
        UUID id,
        List<String> partitionKey,
        int keyLength,
        Map<String, Kind> kinds) {
    public enum Kind {
        PARTITION_KEY,
        CLUSTERING,
        STATIC,
        REGULAR
    }

    static FeedTable read(CqlSession session, TableName name) {
        Row table = query(session, "id", "tables", name).one();
        SortedMap<Integer, String> partitionKey = new TreeMap<>();
        Map<String, Kind> kinds = new HashMap<>();
        for (Row row : query(session, "column_name, kind, position", "columns", name)) {
            String column = Objects.requireNonNull(row.getString(0));
            Kind kind =
                    Kind.valueOf(Objects.requireNonNull(row.getString(1)).toUpperCase(Locale.ROOT));
            kinds.put(column, kind);
            if (kind == Kind.PARTITION_KEY) {
                partitionKey.put(row.getInt(2), column);
            }
        }
        if (table == null || kinds.isEmpty()) {
            throw new FeedException("table %s does not exist".formatted(name));
        }
        return new FeedTable(
                name,
                Objects.requireNonNull(table.getUuid(0)),
                List.copyOf(partitionKey.values()),
                partitionKey.size() + Collections.frequency(kinds.values(), Kind.CLUSTERING),
                Map.copyOf(kinds));
    }

    private static ResultSet query(
            CqlSession session, String columns, String schemaTable, TableName name) {
        return session.execute(
                SimpleStatement.newInstance(
                                "SELECT %s FROM system_schema.%s WHERE keyspace_name = ? AND table_name = ?"
                                        .formatted(columns, schemaTable),
                                name.keyspace(),
                                name.name())
                        .setIdempotent(true));
    }

    /// The call of `token` on the partition key.
    String token() {
        return partitionKey.stream()
                .map(TableName::quoted)
                .collect(Collectors.joining(", ", "token(", ")"));
    }
}
