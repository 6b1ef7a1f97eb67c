package io.helenus.tools.command.changes;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.helenus.cql.CqlWords;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.cli.TableOption;
import io.helenus.tools.lib.client.Cql;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/// What result metadata does not say about the table that is followed.
///
/// @param kinds of all columns, by name
record FeedTable(TableOption name, UUID id, List<String> partitionKey, Map<String, Kind> kinds) {
    enum Kind {
        PARTITION_KEY,
        CLUSTERING,
        STATIC,
        REGULAR
    }

    static FeedTable read(CqlSession session, TableOption name) {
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
            throw new CommandFailure("table %s does not exist".formatted(name));
        }
        return new FeedTable(
                name,
                Objects.requireNonNull(table.getUuid(0)),
                List.copyOf(partitionKey.values()),
                Map.copyOf(kinds));
    }

    private static ResultSet query(
            CqlSession session, String columns, String schemaTable, TableOption name) {
        return session.execute(
                SimpleStatement.newInstance(
                                "SELECT %s FROM system_schema.%s WHERE keyspace_name = ? AND table_name = ?"
                                        .formatted(columns, schemaTable),
                                name.keyspace(),
                                name.name())
                        .setIdempotent(true));
    }

    /// The number of primary key columns, with which `SELECT *` begins.
    int keyLength() {
        return (int)
                kinds.values().stream()
                        .filter(kind -> kind == Kind.PARTITION_KEY || kind == Kind.CLUSTERING)
                        .count();
    }

    /// The call of `token` on the partition key.
    String token() {
        return "token(" + Cql.join(partitionKey, ", ", CqlWords::identifier) + ")";
    }
}
