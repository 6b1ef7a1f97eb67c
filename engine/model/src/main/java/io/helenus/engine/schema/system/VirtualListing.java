package io.helenus.engine.schema.system;

import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.sstable.model.RestartException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The rows of a virtual table for one query, as a sorted tree whose groups are computed when a walk enters them. The groups in
/// which a walk stops stay computed, so the next page continues there. One thread at a time.
public final class VirtualListing {
    public interface Visitor {
        /// Whether a row, or any row of a group with this key prefix, may be selected.
        boolean selects(VirtualKey key);

        /// @param values wire bytes in the order of [TableSchema#columns]; null where there is no value
        /// @return whether to continue
        boolean row(VirtualKey key, byte[] @Nullable [] values);
    }

    /// A row or a group.
    private static final class Entry {
        final VirtualKey key;
        final @Nullable VirtualRow row;
        final VirtualRows.@Nullable Group group;
        @Nullable List<Entry> children;

        Entry(VirtualKey key, @Nullable VirtualRow row, VirtualRows.@Nullable Group group) {
            this.key = key;
            this.row = row;
            this.group = group;
        }
    }

    private final TableSchema schema;
    private final VirtualQuery query;
    private final boolean isByName;
    private final Entry root;
    private final IdentityHashMap<TableSchema, Boolean> keyPermissions = new IdentityHashMap<>();
    private long work;
    private long workMax;

    public VirtualListing(VirtualTable table, VirtualQuery query) {
        this.query = query;
        schema = table.schema();
        // Cassandra lists the partitions of this keyspace by name.
        isByName = schema.keyspace().equals(SchemaNames.SYSTEM_VIRTUAL_SCHEMA);
        VirtualKey none = new VirtualKey(0, new byte[0], new byte[0]);
        root = new Entry(none, null, new VirtualRows.Group(none, List.of(), table::addRows));
    }

    TableSchema schema() {
        return schema;
    }

    VirtualQuery query() {
        return query;
    }

    boolean mayReadKeys(TableSchema table) {
        return keyPermissions.computeIfAbsent(table, query.viewer().mayReadKeys()::test);
    }

    /// Whether a client has the role and the permissions with which the rows have been computed.
    public boolean isFor(VirtualQuery.Viewer viewer) {
        return Objects.equals(viewer.role(), query.viewer().role())
                && viewer.mayMonitor() == query.viewer().mayMonitor()
                && keyPermissions.entrySet().stream()
                        .allMatch(it -> viewer.mayReadKeys().test(it.getKey()) == it.getValue());
    }

    /// The rows and groups that all walks have computed or visited.
    public long work() {
        return work;
    }

    void count(int entries) {
        work += entries;
        if (work > workMax) {
            throw RestartException.WORK;
        }
    }

    /// Visits rows in the order of the query: partitions by token, and their rows by clustering.
    ///
    /// @param from the bound at which to begin; null for the first row
    /// @param limit the most rows and groups that this walk may compute or visit
    /// @return whether it has reached the end
    /// @throws RestartException beyond the limit; the listing remains usable
    public boolean walk(@Nullable VirtualKey from, int limit, Visitor visitor) {
        workMax = work + limit;
        return walk(root, from, visitor);
    }

    private boolean walk(Entry entry, @Nullable VirtualKey from, Visitor visitor) {
        if (entry.row != null) {
            return visitor.row(entry.key, entry.row.values());
        }
        List<Entry> children = children(entry);
        int first = from == null ? 0 : firstNotBefore(children, from);
        for (int i = first; i < children.size(); i++) {
            Entry child = children.get(i);
            count(1);
            if (visitor.selects(child.key) && !walk(child, from, visitor)) {
                return false;
            }
            child.children = null;
        }
        return true;
    }

    private List<Entry> children(Entry entry) {
        List<Entry> children = entry.children;
        if (children == null) {
            List<VirtualRow> rows = new ArrayList<>();
            List<VirtualRows.Group> groups = new ArrayList<>();
            VirtualRows.Group group = Objects.requireNonNull(entry.group);
            group.source().accept(new VirtualRows(this, group.prefix(), rows, groups));
            children = new ArrayList<>(rows.size() + groups.size());
            for (VirtualRow row : rows) {
                var key = VirtualKey.of(schema, row.values(), schema.clustering().size(), true);
                children.add(new Entry(key, row, null));
            }
            for (VirtualRows.Group each : groups) {
                children.add(new Entry(each.key(), null, each));
            }
            children.sort((a, b) -> compare(a.key, b.key));
            entry.children = children;
        }
        return children;
    }

    private int firstNotBefore(List<Entry> entries, VirtualKey bound) {
        int low = 0;
        int high = entries.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (compare(entries.get(middle).key, bound) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// A group is equal to the keys that begin with its prefix.
    private int compare(VirtualKey a, VirtualKey b) {
        int order = isByName ? 0 : Long.compare(a.token(), b.token());
        if (order == 0) {
            order = Arrays.compareUnsigned(a.partition(), b.partition());
        }
        if (order == 0) {
            int length = Math.min(a.position().length, b.position().length);
            order = Arrays.compareUnsigned(a.position(), 0, length, b.position(), 0, length);
            return query.reversed() ? -order : order;
        }
        return order;
    }
}
