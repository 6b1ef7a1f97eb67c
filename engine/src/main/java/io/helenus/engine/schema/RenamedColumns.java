package io.helenus.engine.schema;

import io.helenus.engine.schema.options.FormerColumnNames;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Translates the regular and static columns of an SSTable or a backup to the names that a table has for them now.
///
/// Data from elsewhere is matched by name, because its column ids mean nothing here. A table id does not settle where
/// data comes from: a loaded SSTable keeps its writer's, and `WITH ID` can give one to any definition. So data follows
/// the table's renames only if each of its columns has an id and a name that the table has had together.
public final class RenamedColumns {
    private static final RenamedColumns NONE = new RenamedColumns(Map.of(), Set.of());

    private final Map<Integer, String> renamed;
    private final Set<Integer> dropped;

    private RenamedColumns(Map<Integer, String> renamed, Set<Integer> dropped) {
        this.renamed = renamed;
        this.dropped = dropped;
    }

    /// @param writerId of the table for which the data was written
    /// @param written the names of its regular and static columns, by id
    /// @throws IllegalArgumentException if the data fits the table both before and after a rename
    public static RenamedColumns of(
            TableSchema table, UUID writerId, Map<Integer, String> written) {
        FormerColumnNames former = table.options().formerColumnNames();
        Map<Integer, String> renamed = new HashMap<>();
        Set<Integer> dropped = new HashSet<>();
        for (Map.Entry<Integer, String> column : written.entrySet()) {
            int id = column.getKey();
            ColumnSchema now = table.columnById(id);
            if (former.contains(column.getValue(), id)) {
                if (now == null) {
                    dropped.add(id);
                } else if (!now.name().equals(column.getValue())) {
                    renamed.put(id, now.name());
                }
            } else if (now != null
                    ? !now.name().equals(column.getValue())
                    : id >= table.nextColumnId()) {
                return NONE;
            }
        }
        if (!writerId.equals(table.id())) {
            if (renamed.isEmpty()) {
                return NONE;
            }
            requireUnambiguous(table, written, renamed);
        }
        return new RenamedColumns(renamed, dropped);
    }

    private static void requireUnambiguous(
            TableSchema table, Map<Integer, String> written, Map<Integer, String> renamed) {
        if (written.values().stream().allMatch(name -> table.column(name) != null)) {
            int id = Collections.min(renamed.keySet());
            throw new IllegalArgumentException(
                    ("its column %1$s is ambiguous, because %2$s has renamed %1$s to %3$s and has a new %1$s."
                                    + " If the data is older than that, give the new %1$s another name while you load it;"
                                    + " otherwise load the rows with 'helenus bulk import'")
                            .formatted(written.get(id), table, renamed.get(id)));
        }
    }

    /// @return null if the column has lost its name in a rename, and is dropped
    public @Nullable String currentName(int id, String written) {
        return dropped.contains(id) ? null : renamed.getOrDefault(id, written);
    }
}
