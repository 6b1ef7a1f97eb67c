package io.helenus.engine.schema.ddl;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.engine.schema.TableOptions;
import io.helenus.engine.schema.TableSchema;
import org.jspecify.annotations.Nullable;

/// The checks that several DDL statements share, with Cassandra's error texts.
final class DdlChecks {
    private DdlChecks() {}

    static KeyspaceSchema requireKeyspace(Schema schema, String name) {
        KeyspaceSchema keyspace = schema.keyspace(name);
        if (keyspace == null) {
            throw CqlException.invalid("Keyspace '" + name + "' doesn't exist");
        }
        return keyspace;
    }

    /// Ends a statement whose subject is missing or exists already: with `IF EXISTS` or `IF NOT EXISTS` it changes nothing,
    /// and otherwise it fails.
    static @Nullable SchemaTransformation skipOrFail(boolean isConditional, String error) {
        if (isConditional) {
            return null;
        }
        throw CqlException.invalid(error);
    }

    static void requireUserKeyspace(String keyspace) {
        if (SchemaNames.isLocalSystem(keyspace) || SchemaNames.isVirtualSystem(keyspace)) {
            throw CqlException.invalid("System keyspace '" + keyspace + "' is not user-modifiable");
        }
    }

    static void requireNoCounterTtl(TableSchema table, TableOptions options) {
        if (table.isCounter() && options.defaultTimeToLive() > 0) {
            throw CqlException.invalid("Cannot set default_time_to_live on a table with counters");
        }
    }

    /// Follows Cassandra's text in the error for a change that would have to rewrite the rows.
    static String copyAdvice(String changed) {
        return ". Create a table with the new %s, and fill it with 'helenus bulk copy'"
                .formatted(changed);
    }
}
