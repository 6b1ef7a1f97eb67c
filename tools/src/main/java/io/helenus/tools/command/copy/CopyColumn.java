package io.helenus.tools.command.copy;

import io.helenus.engine.types.CqlType;

/// A column of the table.
///
/// @param name its exact name
record CopyColumn(String name, CqlType type, Kind kind) {
    /// What a column is for; in the order in which COPY has them.
    enum Kind {
        PARTITION_KEY,
        CLUSTERING,
        STATIC,
        REGULAR;

        /// As the tables of the schema call it.
        static Kind of(String name) {
            return switch (name) {
                case "partition_key" -> PARTITION_KEY;
                case "clustering" -> CLUSTERING;
                case "static" -> STATIC;
                default -> REGULAR;
            };
        }
    }

    boolean isPrimaryKey() {
        return kind == Kind.PARTITION_KEY || kind == Kind.CLUSTERING;
    }
}
