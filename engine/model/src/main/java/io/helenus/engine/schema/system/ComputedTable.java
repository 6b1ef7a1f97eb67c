package io.helenus.engine.schema.system;

import io.helenus.engine.schema.TableSchema;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A virtual table whose rows come from a function. Any thread.
///
/// @param source see [VirtualTable#addRows]
public record ComputedTable(TableSchema schema, Consumer<VirtualRows> source, boolean waitsForDisk)
        implements VirtualTable {
    public static ComputedTable of(TableSchema schema, Consumer<VirtualRows> source) {
        return new ComputedTable(schema, source, false);
    }

    /// A table with one row for each item.
    public static <T> ComputedTable of(
            TableSchema schema, Supplier<List<T>> items, BiConsumer<T, VirtualRow> writer) {
        return of(schema, rows -> items.get().forEach(item -> writer.accept(item, rows.add())));
    }

    /// The same table, for a source that must not run on an event loop.
    public ComputedTable blocking() {
        return new ComputedTable(schema, source, true);
    }

    @Override
    public void addRows(VirtualRows rows) {
        source.accept(rows);
    }
}
