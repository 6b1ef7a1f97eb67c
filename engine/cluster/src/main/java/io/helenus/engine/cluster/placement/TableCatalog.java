package io.helenus.engine.cluster.placement;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.TableTrait;
import io.helenus.engine.storage.lookup.Lookup;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Finds tables with their replica placement, by this node's current schema. Any thread.
public interface TableCatalog {
    /// @param schemaEpoch of a schema that had the table, such as that of a mutation
    Lookup<ReplicatedTable> lookup(UUID id, long schemaEpoch);

    /// For an id from a schema that this node has reached. A replica request waits for its sender's schema.
    default Lookup<ReplicatedTable> lookup(UUID id) {
        return lookup(id, 0);
    }

    /// Null if the schema has no such table.
    @Nullable TableSchema schemaOf(UUID id);

    /// In order of id, including the tables that are not open.
    List<UUID> idsWith(TableTrait trait);

    /// Whether a table's decision scope is any other than the cluster, even if it is not open.
    default boolean hasScope(UUID id) {
        return idsWith(TableTrait.DECISION_SCOPE).contains(id);
    }

    /// Whether any table has the trait.
    default boolean hasAny(TableTrait trait) {
        return !idsWith(trait).isEmpty();
    }
}
