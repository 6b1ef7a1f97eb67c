package io.helenus.test.simulation.data;

import io.helenus.cql.ast.SchemaStatement;
import io.helenus.engine.cluster.auth.RoleCatalog;
import io.helenus.engine.cluster.auth.RoleChange;
import io.helenus.engine.cluster.auth.Roles;
import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.query.SchemaAuthority;
import io.helenus.engine.query.Tables;
import io.helenus.engine.query.guardrails.GuardrailCheck;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.server.schema.TableTruncation;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The tables of a process, by the schema that its node has. Simulated clusters have no roles.
record Catalog(
        DataNode node, StorageEngine storage, ClusterReplicas replicas, TableTruncation truncation)
        implements SchemaAuthority, Tables, Roles {
    @Override
    public Schema current() {
        return node.schema();
    }

    @Override
    public CompletionStage<Applied> apply(
            SchemaStatement statement,
            @Nullable String keyspace,
            @Nullable GuardrailCheck guardrails,
            Author author) {
        return CompletableFuture.failedStage(
                new UnsupportedOperationException("Clients do not change the schema"));
    }

    @Override
    public @Nullable CompletionStage<?> truncate(TableSchema table, Duration timeout) {
        return truncation.begin(table, timeout);
    }

    @Override
    public RoleCatalog catalog() {
        return RoleCatalog.EMPTY;
    }

    @Override
    public CompletionStage<List<String>> change(Function<RoleCatalog, List<RoleChange>> planner) {
        return CompletableFuture.failedStage(
                new UnsupportedOperationException("Clients do not change the roles"));
    }

    @Override
    public @Nullable VirtualTable virtual(UUID tableId) {
        return null;
    }

    @Nullable ReplicatedTable stored(UUID id) {
        TableSchema table = current().table(id);
        KeyspaceSchema keyspace = table == null ? null : current().keyspace(table.keyspace());
        return table == null || keyspace == null ? null : stored(keyspace, table);
    }

    @Override
    public ReplicatedTable stored(KeyspaceSchema keyspace, TableSchema table) {
        TableStore store = storage.table(table.id());
        if (store == null) {
            throw new IllegalStateException(table + " is not open");
        }
        return new ReplicatedTable(
                store,
                replicas.of(keyspace.name(), keyspace.replication()),
                table.hasStatic(),
                table.options(),
                table.incarnation());
    }
}
