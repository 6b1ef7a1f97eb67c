package io.helenus.engine.schema.system;

import io.helenus.engine.schema.TableSchema;

/// A table whose rows are computed when they are read.
public interface VirtualTable {
    TableSchema schema();

    /// Adds the table's rows, or groups of them, in any order. Any thread.
    void addRows(VirtualRows rows);

    /// Whether [#addRows] waits for a disk, or takes long before it adds a row, so that an event loop must not call it.
    default boolean waitsForDisk() {
        return false;
    }
}
