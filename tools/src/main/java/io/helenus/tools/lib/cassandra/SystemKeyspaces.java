package io.helenus.tools.lib.cassandra;

import io.helenus.engine.schema.SchemaNames;
import java.util.Set;

/// The keyspaces that Cassandra and ScyllaDB maintain themselves, which are never copied.
public final class SystemKeyspaces {
    /// Those of ScyllaDB and Cassandra 6 that Helenus does not have.
    private static final Set<String> FOREIGN =
            Set.of(
                    "system_auth_v2",
                    "system_distributed_everywhere",
                    "system_replicated_keys",
                    "system_accord",
                    "system_cluster_metadata");

    private SystemKeyspaces() {}

    public static boolean contains(String keyspace) {
        return SchemaNames.isSystem(keyspace) || FOREIGN.contains(keyspace);
    }
}
