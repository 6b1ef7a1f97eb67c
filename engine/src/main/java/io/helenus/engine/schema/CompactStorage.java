package io.helenus.engine.schema;

import io.helenus.engine.types.NativeType;
import java.util.Locale;

/// What `WITH COMPACT STORAGE` makes of a table, as in Apache Cassandra: it has columns that statements do not see
/// before the table is altered to `DROP COMPACT STORAGE`, and its rows are there only as long as a value of them is.
///
/// | form   | of tables                  | named columns  | columns that are not seen                         |
/// |--------|----------------------------|----------------|---------------------------------------------------|
/// | STATIC | without clustering columns | are static     | a clustering column and a regular one             |
/// | DENSE  | with clustering columns    | one at most    | a regular one without values if there is no other |
///
/// Rows of DENSE tables may do without the last clustering columns.
public enum CompactStorage {
    NONE,
    STATIC,
    DENSE;

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    static CompactStorage parse(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }

    /// Whether statements do not see the column.
    boolean hides(ColumnSchema column) {
        return switch (this) {
            case NONE -> false;
            case STATIC ->
                    column.kind() == ColumnKind.CLUSTERING || column.kind() == ColumnKind.REGULAR;
            case DENSE -> column.type() == NativeType.EMPTY;
        };
    }
}
