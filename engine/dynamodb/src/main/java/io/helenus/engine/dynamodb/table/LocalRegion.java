package io.helenus.engine.dynamodb.table;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.dynamodb.api.ApiException;
import io.helenus.engine.dynamodb.api.Backend;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.ddl.DdlContext;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The region of this node, which is its data centre: which tables it has, and whether it serves them. Any thread; does not block.
public record LocalRegion(Backend backend) {
    public String name() {
        return backend.coordinator().replicas().datacenter();
    }

    /// Whether the cluster has another region of this name, which may be failed over.
    boolean isOther(String region) {
        ClusterState state = backend.cluster().state();
        return !region.equals(name())
                && (!state.nodesIn(region).isEmpty()
                        || state.operations().failovers().containsKey(region));
    }

    public boolean stores(KeyspaceSchema keyspace, TableSchema table) {
        return keyspace.replicationOf(table).replicatesTo(name());
    }

    /// Whether the table is about to get replicas here.
    boolean awaits(TableSchema table) {
        return table.options().dynamodb().pendingReplicas().containsKey(name());
    }

    /// Why the region serves no table; null if it does. Its nodes join before a failback has merged and streamed their rows.
    public @Nullable String outage() {
        return backend.cluster().state().operations().failovers().containsKey(name())
                ? "region %1$s is failed over, and serves no table until 'nodetool failback %1$s' has finished"
                        .formatted(name())
                : null;
    }

    void requireServing() {
        String outage = outage();
        if (outage != null) {
            throw ApiException.unavailable("The request was not applied: " + outage);
        }
    }

    /// The option `replication` of a table that is created here; null if the table follows its keyspace.
    @Nullable ReplicationParams replicationOfNewTable(Schema schema, DdlContext context) {
        ReplicationParams shared =
                Objects.requireNonNull(schema.keyspace(backend.keyspace())).replication();
        boolean isOnlyRegion =
                context.nodesByDatacenter().size() == 1
                        && shared.factorByDatacenter().size() <= 1
                        && backend.cluster().state().operations().failovers().isEmpty();
        if (shared.replicatesTo(name()) && isOnlyRegion) {
            return null;
        }
        ReplicationParams model =
                shared.factorIn(name()) > 0 ? shared : context.defaultReplication();
        return ReplicationParams.networkTopology(Map.of(name(), model.factorIn(name())))
                .withAutoFactor(model.autoFactor());
    }
}
