package io.helenus.engine.schema;

import io.helenus.engine.types.CqlType;

/// The record of a dropped column. It is used to reject re-adding the name with an incompatible type, and for
/// `system_schema.dropped_columns`. It is kept when the column is added again.
///
/// @param id the id of the last column of that name, which a re-added column reuses
/// @param type with user types expanded to tuples, so that it outlives their definitions
/// @param droppedMicros cells with this timestamp or an older one are dropped
public record DroppedColumn(
        int id, String name, ColumnKind kind, CqlType type, long droppedMicros) {
    /// Whether a column of that name would have what was written after the drop. Counters never return.
    boolean mayReturn() {
        return !type.isCounter();
    }

    DroppedColumn withName(String newName) {
        return new DroppedColumn(id, newName, kind, type, droppedMicros);
    }
}
