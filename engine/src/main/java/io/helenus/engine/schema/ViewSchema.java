package io.helenus.engine.schema;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/// The definition of a materialized view: its base table, and which rows it contains.
///
/// A view's column has the same id as in the base table, so that cells have the same bytes in both. The view's primary
/// key has all primary key columns of the base table, and at most one other.
///
/// @param baseId of the base table, which is in the same keyspace
/// @param baseName of the base table
/// @param includesAllColumns whether it was created with `SELECT *`, and so gets the columns that are added to the base
///     table
/// @param conditions all of them hold for the rows in the view
public record ViewSchema(
        UUID baseId, String baseName, boolean includesAllColumns, List<ViewCondition> conditions) {
    public ViewSchema {
        conditions = List.copyOf(conditions);
    }

    /// Its WHERE clause as CQL, without the word.
    public String whereClause(TableSchema base) {
        return conditions.stream()
                .map(condition -> condition.text(base))
                .collect(Collectors.joining(" AND "));
    }

    ViewSchema withBaseName(String name) {
        return new ViewSchema(baseId, name, includesAllColumns, conditions);
    }
}
