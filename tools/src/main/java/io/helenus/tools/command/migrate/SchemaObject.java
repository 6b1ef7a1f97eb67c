package io.helenus.tools.command.migrate;

import io.helenus.tools.lib.client.Cql;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// A keyspace or something in it, with the statement that creates it.
///
/// @param name in CQL syntax, qualified; with the argument types for a function or an aggregate
/// @param body the CREATE statement up to WITH
/// @param clauses the WITH clauses that cannot be altered later
/// @param options the other WITH options
record SchemaObject(
        Kind kind, String name, String body, List<String> clauses, Map<String, Object> options) {

    /// In the order of creation.
    enum Kind {
        KEYSPACE,
        TYPE,
        FUNCTION,
        AGGREGATE,
        TABLE,
        INDEX,
        MATERIALIZED_VIEW,
        ANNOTATION;

        String keyword() {
            return name().replace('_', ' ');
        }

        String label(String name) {
            return keyword().toLowerCase(Locale.ROOT) + " " + name;
        }
    }

    SchemaObject(Kind kind, String name, String body) {
        this(kind, name, body, List.of(), Map.of());
    }

    /// As in `table shop.items`; unique within a cluster.
    String label() {
        return kind.label(name);
    }

    SchemaObject withOptions(Map<String, Object> replacement) {
        return new SchemaObject(kind, name, body, clauses, replacement);
    }

    String createStatement() {
        List<String> with = new ArrayList<>(clauses);
        options.forEach((option, value) -> with.add(option + " = " + Cql.literal(value)));
        return with.isEmpty() ? body : body + "\n    WITH " + String.join("\n    AND ", with);
    }
}
