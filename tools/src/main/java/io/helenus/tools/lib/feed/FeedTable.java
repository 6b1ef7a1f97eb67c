package io.helenus.tools.lib.feed;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/// What result metadata does not say about the table that is followed.
///
/// @param kinds of all columns, by name
public record FeedTable(
        TableName name,
        UUID id,
        List<String> partitionKey,
        List<String> clustering,
        Map<String, Kind> kinds,
        boolean hasMaskedKey) {
    public enum Kind {
        PARTITION_KEY,
        CLUSTERING,
        STATIC,
        REGULAR
    }

    static FeedTable read(CqlSession session, TableName name) {
        Row table = query(session, "id, flags", "tables", name).one();
        SortedMap<Integer, String> partitionKey = new TreeMap<>();
        SortedMap<Integer, String> clustering = new TreeMap<>();
        Map<String, Kind> kinds = new HashMap<>();
        for (Row row : query(session, "column_name, kind, position", "columns", name)) {
            String column = Objects.requireNonNull(row.getString(0));
            Kind kind =
                    Kind.valueOf(Objects.requireNonNull(row.getString(1)).toUpperCase(Locale.ROOT));
            kinds.put(column, kind);
            if (kind == Kind.PARTITION_KEY) {
                partitionKey.put(row.getInt(2), column);
            } else if (kind == Kind.CLUSTERING) {
                clustering.put(row.getInt(2), column);
            }
        }
        if (table == null || kinds.isEmpty()) {
            throw new FeedException("table %s does not exist".formatted(name));
        }
        Set<String> flags = Objects.requireNonNull(table.getSet(1, String.class));
        if (!flags.contains("compound") && !flags.contains("dense")) {
            // COMPACT STORAGE without clustering columns: the declared columns are listed as
            // static, beside two that no query shows.
            clustering.clear();
            kinds.values().removeIf(kind -> kind == Kind.CLUSTERING || kind == Kind.REGULAR);
            kinds.replaceAll((column, kind) -> kind == Kind.STATIC ? Kind.REGULAR : kind);
        }
        boolean hasMaskedKey =
                query(session, "column_name", "column_masks", name).all().stream()
                        .map(mask -> kinds.get(mask.getString(0)))
                        .anyMatch(kind -> kind == Kind.PARTITION_KEY || kind == Kind.CLUSTERING);
        return new FeedTable(
                name,
                Objects.requireNonNull(table.getUuid(0)),
                List.copyOf(partitionKey.values()),
                List.copyOf(clustering.values()),
                Map.copyOf(kinds),
                hasMaskedKey);
    }

    /// The number of primary key columns, with which `SELECT *` begins.
    public int keyLength() {
        return partitionKey.size() + clustering.size();
    }

    String quotedKeyColumn(int index) {
        int partition = partitionKey.size();
        return TableName.quoted(
                index < partition ? partitionKey.get(index) : clustering.get(index - partition));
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
