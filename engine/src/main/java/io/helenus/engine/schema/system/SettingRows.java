package io.helenus.engine.schema.system;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The rows of `system_views.settings`. They use Cassandra's setting names, because clients and their tests query these
/// to detect a server's features.
final class SettingRows {
    /// Settings of Cassandra that have one value here.
    private static final Map<String, String> FIXED =
            Map.ofEntries(
                    Map.entry("alter_table_enabled", "true"),
                    Map.entry("authenticator.class_name", "AllowAllAuthenticator"),
                    Map.entry("authorizer.class_name", "AllowAllAuthorizer"),
                    Map.entry("cdc_enabled", "false"),
                    Map.entry("compact_tables_enabled", "true"),
                    Map.entry("drop_compact_storage_enabled", "true"),
                    Map.entry("group_by_enabled", "true"),
                    Map.entry("native_transport_allow_older_protocols", "true"),
                    Map.entry("partitioner", "org.apache.cassandra.dht.Murmur3Partitioner"),
                    Map.entry("sasi_indexes_enabled", "true"),
                    Map.entry("scripted_user_defined_functions_enabled", "false"),
                    Map.entry("transient_replication_enabled", "false"),
                    Map.entry("use_statements_enabled", "true"),
                    Map.entry("user_timestamps_enabled", "true"),
                    Map.entry("vector_type_enabled", "true"));

    /// Cassandra 4.0 had another name for each.
    private static final Map<String, String> BY_OLD_NAME =
            Map.of(
                    "enable_drop_compact_storage", "drop_compact_storage_enabled",
                    "enable_materialized_views", "materialized_views_enabled",
                    "enable_sasi_indexes", "sasi_indexes_enabled",
                    "enable_scripted_user_defined_functions",
                            "scripted_user_defined_functions_enabled",
                    "enable_transient_replication", "transient_replication_enabled",
                    "enable_user_defined_functions", "user_defined_functions_enabled");

    private SettingRows() {}

    /// @param ours by name, as texts that could stand in the file
    static List<Map.Entry<String, String>> of(Map<String, String> ours) {
        Map<String, String> all = new TreeMap<>(FIXED);
        all.putAll(ours);
        String scope = ours.getOrDefault("server_encryption_options.internode_encryption", "none");
        all.put("server_encryption_options.enabled", String.valueOf(!scope.equals("none")));
        BY_OLD_NAME.forEach((old, name) -> {
            String value = all.get(name);
            if (value != null) {
                all.put(old, value);
            }
        });
        return List.copyOf(all.entrySet());
    }
}
