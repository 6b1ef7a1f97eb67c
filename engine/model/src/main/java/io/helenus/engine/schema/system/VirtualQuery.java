package io.helenus.engine.schema.system;

import io.helenus.engine.schema.TableSchema;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What a read asks of a virtual table. The table may add more rows than that: the reader filters them.
///
/// @param names by key column of type text, the values to which `=` or `IN` restricts it
/// @param reversed whether the rows of each partition are read in reverse clustering order
public record VirtualQuery(Map<String, Set<String>> names, boolean reversed, Viewer viewer) {
    /// The client, for tables that show each role other rows or values.
    ///
    /// @param role null for an anonymous or internal client
    /// @param mayMonitor whether the client has `SELECT` on `ALL MBEANS`
    /// @param mayReadKeys whether the client may see the partition keys of a table
    public record Viewer(
            @Nullable String role, boolean mayMonitor, Predicate<TableSchema> mayReadKeys) {}
}
