package io.helenus.engine.node.tables;

import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.Tables;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.schema.system.VirtualTables;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.udf.FunctionRuntime;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Finds the store or the virtual table behind a table of the schema. Any thread.
public final class NodeCatalog implements Tables {
    private final StorageEngine storage;
    private final ClusterReplicas replicas;
    private final Supplier<Schema> schema;
    private final FunctionRuntime functions;
    private volatile @Nullable VirtualTables virtualTables;

    /// @param schema the current one
    public NodeCatalog(
            StorageEngine storage,
            ClusterReplicas replicas,
            Supplier<Schema> schema,
            FunctionRuntime functions) {
        this.functions = functions;
        this.schema = schema;
        this.storage = storage;
        this.replicas = replicas;
    }

    /// Before the first statement is prepared. The services that supply these tables need the catalog themselves.
    public void setVirtualTables(VirtualTables tables) {
        virtualTables = tables;
    }

    @Override
    public FunctionRuntime functions() {
        return functions;
    }

    @Override
    public @Nullable VirtualTable virtual(UUID tableId) {
        return storage.table(tableId) == null
                ? Objects.requireNonNull(virtualTables).find(tableId)
                : null;
    }

    /// For what other nodes ask; null if this one does not have the table.
    public @Nullable ReplicatedTable stored(UUID id) {
        Schema now = schema.get();
        TableSchema table = now.table(id);
        if (table == null || storage.table(id) == null) {
            return null;
        }
        KeyspaceSchema keyspace = now.keyspace(table.keyspace());
        return keyspace == null ? null : stored(keyspace, table);
    }

    @Override
    public ReplicatedTable stored(KeyspaceSchema keyspace, TableSchema table) {
        TableStore store = storage.table(table.id());
        if (store == null) {
            throw CqlException.invalid(
                    "Table %s cannot be used: its files could not be opened, see the node's log"
                            .formatted(table));
        }
        return new ReplicatedTable(
                store,
                replicas.of(keyspace.name(), keyspace.replication()),
                table.hasStatic(),
                table.options(),
                table.incarnation(),
                table.droppedCells());
    }
}
