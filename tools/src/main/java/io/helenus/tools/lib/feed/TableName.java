package io.helenus.tools.lib.feed;

import com.datastax.oss.driver.api.core.CqlIdentifier;

/// A table's keyspace and name as they are stored.
///
/// @param cql both in CQL syntax
public record TableName(String keyspace, String name, String cql) {
    public TableName(String keyspace, String name) {
        this(keyspace, name, quoted(keyspace) + "." + quoted(name));
    }

    static String quoted(String identifier) {
        return CqlIdentifier.fromInternal(identifier).asCql(false);
    }

    @Override
    public String toString() {
        return cql;
    }
}
