package io.helenus.engine.schema.system;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.value.Wire;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Collects the rows of a virtual table that begin with the same key columns, in any order. A table adds either rows or groups to
/// one instance. One thread.
public final class VirtualRows {
    /// Rows with the same leading key columns, which are computed when a read reaches them.
    record Group(VirtualKey key, List<String> prefix, Consumer<VirtualRows> source) {}

    private final VirtualListing listing;
    private final TableSchema table;
    private final List<String> prefix;
    private final List<VirtualRow> rows;
    private final List<Group> groups;

    VirtualRows(
            VirtualListing listing,
            List<String> prefix,
            List<VirtualRow> rows,
            List<Group> groups) {
        this.listing = listing;
        this.prefix = prefix;
        this.rows = rows;
        this.groups = groups;
        table = listing.schema();
    }

    /// Adds a row whose values, including its key, are null until the caller sets them.
    public VirtualRow add() {
        listing.count(1);
        VirtualRow row = new VirtualRow(table);
        rows.add(row);
        return row;
    }

    /// Adds a group for each item whose name the read selects. The names are the values of the next key column. A read that
    /// restricts this column looks its values up, and visits no other item.
    ///
    /// @param source adds the rows of an item, or smaller groups; it may run during a later page, on another thread
    public <T> void groups(Map<String, T> items, BiConsumer<T, VirtualRows> source) {
        groups(items, _ -> true, source);
    }

    /// The same for a table in which most items have no rows.
    public <T> void groups(
            Map<String, T> items, Predicate<T> hasRows, BiConsumer<T, VirtualRows> source) {
        Collection<String> selected = names(table.columns().get(prefix.size()).name());
        listing.count(selected == null ? items.size() : selected.size());
        BiConsumer<String, @Nullable T> add =
                (name, item) -> {
                    if (item != null && hasRows.test(item)) {
                        group(name, group -> source.accept(item, group));
                    }
                };
        if (selected == null) {
            items.forEach(add);
        } else {
            selected.forEach(name -> add.accept(name, items.get(name)));
        }
    }

    private void group(String name, Consumer<VirtualRows> source) {
        List<String> longer = new ArrayList<>(prefix.size() + 1);
        longer.addAll(prefix);
        longer.add(name);
        int components = longer.size() - table.partitionKey().size();
        if (components < 0) {
            // A part of a partition key has no token, and so no position among the others.
            source.accept(new VirtualRows(listing, longer, rows, groups));
        } else {
            byte[][] values = new byte[longer.size()][];
            Arrays.setAll(values, i -> Wire.text(longer.get(i)));
            groups.add(new Group(VirtualKey.of(table, values, components, false), longer, source));
        }
    }

    /// The values to which the read restricts a key column of type text; null if it may select any.
    public @Nullable Set<String> names(String column) {
        return listing.query().names().get(column);
    }

    /// The listing records the permissions that a table checks here; see [VirtualListing#isFor].
    public VirtualQuery.Viewer viewer() {
        VirtualQuery.Viewer client = listing.query().viewer();
        return new VirtualQuery.Viewer(client.role(), client.mayMonitor(), listing::mayReadKeys);
    }
}
