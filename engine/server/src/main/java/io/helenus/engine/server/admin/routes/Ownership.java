package io.helenus.engine.server.admin.routes;

import io.helenus.cql.TableNames;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.TableTrait;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.gossip.ring.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Each node's effective share of the token ring under one replication setting, with the ranges that an operation has
/// handed over so far. Immutable.
///
/// @param shares by host id; empty if effective ownership is undefined
/// @param note why it is undefined
record Ownership(Map<UUID, Double> shares, @Nullable String note) {
    private static final String TRACES =
            "system_traces"; // what there is without keyspaces of users

    Ownership {
        shares = Map.copyOf(shares);
    }

    /// Of one keyspace or table.
    ///
    /// @throws AdminException if it does not exist
    static Ownership of(ClusterState state, String keyspaceName, Optional<String> table) {
        KeyspaceSchema keyspace = state.schema().keyspace(keyspaceName);
        if (keyspace == null) {
            throw AdminException.invalid("The keyspace %s, does not exist".formatted(keyspaceName));
        }
        if (keyspace.replication().strategy() == ReplicationParams.Strategy.LOCAL) {
            return new Ownership(
                    Map.of(), "Ownership values for keyspaces with LocalStrategy are meaningless");
        }
        return of(state, replicationOf(keyspace, table));
    }

    /// That of a table, or without one the keyspace's.
    ///
    /// @throws AdminException if there is no such table
    static ReplicationParams replicationOf(KeyspaceSchema keyspace, Optional<String> tableName) {
        if (tableName.isEmpty()) {
            return keyspace.replication();
        }
        String name = TableNames.resolve(tableName.get());
        TableSchema table = keyspace.table(name);
        if (table == null) {
            throw AdminException.invalid(
                    "Unknown table '%s' in keyspace '%s'".formatted(name, keyspace.name()));
        }
        return keyspace.replicationOf(table);
    }

    /// Of all that users have made, if it is replicated alike.
    static Ownership of(ClusterState state) {
        Schema schema = state.schema();
        List<ReplicationParams> different =
                schema.groups().stream()
                        .filter(group -> !group.isSystem())
                        .filter(group -> !group.isEmpty() || group.keyspace().tables().isEmpty())
                        .map(ReplicationGroup::replication)
                        .distinct()
                        .toList();
        if (different.size() > 1) {
            return new Ownership(
                    Map.of(),
                    schema.tablesWith(TableTrait.OWN_REPLICATION).isEmpty()
                            ? "Non-system keyspaces don't have the same replication settings, effective ownership information is meaningless"
                            : "Tables don't have the same replication settings; name a keyspace and a table to see effective ownership");
        }
        if (!different.isEmpty()) {
            return of(state, different.getFirst());
        }
        KeyspaceSchema traces = schema.keyspace(TRACES);
        return of(state, traces == null ? ReplicationParams.simple(1) : traces.replication());
    }

    private static Ownership of(ClusterState state, ReplicationParams replication) {
        Map<UUID, Double> shares = new TreeMap<>();
        state.readPlacement(replication)
                .ownership()
                .forEach((member, share) -> shares.put(member.hostId(), share));
        for (Member member : state.layout().members()) {
            shares.putIfAbsent(member.hostId(), 0.0);
        }
        return new Ownership(shares, null);
    }

    boolean isEffective() {
        return note == null;
    }

    /// In percent; null if it is not known.
    @Nullable Double percent(UUID hostId) {
        Double share = shares.get(hostId);
        return share == null ? null : 100 * share;
    }
}
