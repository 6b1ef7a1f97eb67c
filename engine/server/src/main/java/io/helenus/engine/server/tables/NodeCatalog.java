package io.helenus.engine.server.tables;

import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableCatalog;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.Tables;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.TableTrait;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.schema.system.VirtualTables;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.udf.FunctionRuntime;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Finds the store or the virtual table behind a table of the schema. Any thread.
public final class NodeCatalog implements Tables, TableCatalog {
    private final StorageEngine storage;
    private final ClusterReplicas replicas;
    private final Supplier<Schema> schema;
    private final Supplier<@Nullable Schema> committed;
    private final FunctionRuntime functions;
    private volatile @Nullable VirtualTables virtualTables;

    /// @param schema the current one
    /// @param committed ahead of `schema` while a change is applied; null while the node is in no cluster
    public NodeCatalog(
            StorageEngine storage,
            ClusterReplicas replicas,
            Supplier<Schema> schema,
            Supplier<@Nullable Schema> committed,
            FunctionRuntime functions) {
        this.committed = committed;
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

    @Override
    public Lookup<ReplicatedTable> lookup(UUID id, long schemaEpoch) {
        Schema now = schema.get();
        TableSchema table = now.table(id);
        TableStore store = storage.table(id);
        if (table == null || store == null) {
            return absence(id, schemaEpoch, now);
        }
        KeyspaceSchema keyspace = Objects.requireNonNull(now.keyspace(table.keyspace()));
        return new Lookup.Open<>(replicated(keyspace, table, store));
    }

    /// Why storage does not have a table.
    public Lookup<TableStore> absence(UUID id) {
        return absence(id, 0, schema.get());
    }

    private <T> Lookup<T> absence(UUID id, long schemaEpoch, Schema applied) {
        Schema latest = committed.get();
        assert latest == null || latest.epoch() >= applied.epoch()
                : "An uncommitted schema is in use";
        if (latest != null && latest.epoch() >= schemaEpoch && latest.table(id) == null) {
            return new Lookup.Ended<>(id);
        }
        TableSchema table = applied.table(id);
        return table == null
                ? new Lookup.NotYetKnown<>(id)
                : new Lookup.Unavailable<>(table.toString());
    }

    @Override
    public @Nullable TableSchema schemaOf(UUID id) {
        return schema.get().table(id);
    }

    @Override
    public List<UUID> idsWith(TableTrait trait) {
        return schema.get().tablesWith(trait).stream().map(TableSchema::id).sorted().toList();
    }

    @Override
    public boolean hasAny(TableTrait trait) {
        return schema.get().hasTablesWith(trait);
    }

    @Override
    public ReplicatedTable stored(KeyspaceSchema keyspace, TableSchema table) {
        TableStore store = storage.table(table.id());
        if (store == null) {
            throw CqlException.invalid(
                    "Table %s cannot be used: its files could not be opened, see the node's log"
                            .formatted(table));
        }
        return replicated(keyspace, table, store);
    }

    private ReplicatedTable replicated(
            KeyspaceSchema keyspace, TableSchema table, TableStore store) {
        return new ReplicatedTable(
                store,
                replicas.of(keyspace.name(), table.baseId(), keyspace.replicationOf(table)),
                table.hasStatic(),
                table.options(),
                table.incarnation(),
                table.droppedCells());
    }
}
