package io.helenus.engine.schema.system;

import io.helenus.engine.schema.TableSchema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/// A virtual table with one row for each item of a list, which is fetched again for each read. Thread-safe.
abstract class ListedTable<T> implements VirtualTable {
    private final TableSchema schema;
    private final Supplier<List<T>> things;
    private final Comparator<T> order;

    /// @param order that of the table's keys
    ListedTable(TableSchema schema, Supplier<List<T>> things, Comparator<T> order) {
        this.schema = schema;
        this.things = things;
        this.order = order;
    }

    @Override
    public final TableSchema schema() {
        return schema;
    }

    @Override
    public final void rows(RowConsumer consumer) {
        List<T> sorted = new ArrayList<>(things.get());
        sorted.sort(order);
        for (T thing : sorted) {
            consumer.row(write(thing, new VirtualRow(schema)).values());
        }
    }

    /// Gives the row its values.
    abstract VirtualRow write(T thing, VirtualRow row);
}
