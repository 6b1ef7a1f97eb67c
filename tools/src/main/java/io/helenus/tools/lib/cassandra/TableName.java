package io.helenus.tools.lib.cassandra;

import io.helenus.cql.CqlWords;

/// The name of a table, as it is stored: case-sensitive and without quotes.
public record TableName(String keyspace, String table) {
    /// As in CQL.
    @Override
    public String toString() {
        return CqlWords.identifier(keyspace) + "." + CqlWords.identifier(table);
    }
}
