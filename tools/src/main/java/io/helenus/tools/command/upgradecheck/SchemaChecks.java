package io.helenus.tools.command.upgradecheck;

import io.helenus.tools.command.upgradecheck.Catalog.Table;
import java.util.Map;
import java.util.UUID;

/// Finds the breaks that follow from keyspaces and tables.
record SchemaChecks(ClusterFacts cluster, Catalog catalog, Findings findings) {
    private static final String SIMPLE_FACTOR = "replication_factor";

    /// What release 1.3 stores for an `SSESpecification` that names no key.
    private static final String UNNAMED_KEY = new UUID(0, 0).toString();

    void run() {
        catalog.replication().forEach(this::checkQuorums);
        cluster.nodes().stream().filter(NodeFacts::servesDynamoDb).forEach(this::checkEndpoint);
        for (Table table : catalog.tables().values()) {
            Map<String, String> dynamoDb = table.option("dynamodb");
            if (dynamoDb.isEmpty()) {
                checkTable(table);
            } else {
                checkDynamoDb(table, dynamoDb);
            }
        }
    }

    private void checkQuorums(String keyspace, Map<String, String> replication) {
        if (replication.containsKey(SIMPLE_FACTOR)) {
            int nodes = cluster.sizes().values().stream().mapToInt(Integer::intValue).sum();
            checkQuorum(keyspace, factor(replication, SIMPLE_FACTOR), "the cluster", nodes);
        } else {
            cluster.sizes()
                    .forEach((datacenter, nodes) ->
                            checkQuorum(
                                    keyspace, factor(replication, datacenter), datacenter, nodes));
        }
    }

    private void checkQuorum(String keyspace, int factor, String place, int nodes) {
        findings.addIf(
                factor == 0 || factor / 2 + 1 > nodes,
                Break.LOCAL_QUORUM,
                "%s has replication factor %s in %s, whose node count is %s"
                        .formatted(keyspace, factor, place, nodes));
    }

    private static int factor(Map<String, String> replication, String key) {
        return Integer.parseInt(replication.getOrDefault(key, "0"));
    }

    /// The name of the keyspace is redacted unless it is the default, so the keyspaces are found by their tables.
    private void checkEndpoint(NodeFacts node) {
        String datacenter = node.text("data_center");
        catalog.tables().values().stream()
                .filter(table -> !table.option("dynamodb").isEmpty())
                .map(Table::keyspace)
                .distinct()
                .forEach(keyspace -> {
                    Map<String, String> replication =
                            catalog.replication().getOrDefault(keyspace, Map.of());
                    findings.addIf(
                            !replication.containsKey(SIMPLE_FACTOR)
                                    && factor(replication, datacenter) == 0,
                            Break.DYNAMODB_ENDPOINT,
                            "%s is in %s, where %s has no replicas"
                                    .formatted(node.address(), datacenter, keyspace));
                });
    }

    private void checkTable(Table table) {
        String name = table.name().toString();
        findings.addIf(waitsForManualRepair(table), Break.TIME_WINDOWS, name);
        findings.addIf(
                table.options().integer("default_time_to_live", 0) > 0, Break.EXPORT_TTLS, name);
        Map<String, String> feed = table.option("cdc");
        findings.addIf(
                "true".equals(feed.get("enabled")) && !"true".equals(feed.get("postimage")),
                Break.PARTIAL_ROWS,
                name);
        if (table.hasMasks()) {
            findings.addIf(
                    cluster.anyNode(node -> node.beginsToEnforce("authorizer")), Break.MASKS, name);
            findings.addIf(cluster.anyNode(NodeFacts::hasAuthenticator), Break.EXPORT_MASKS, name);
            findings.addIf(
                    cluster.anyNode(node ->
                            !node.hasAuthenticator() && node.isBeyondLoopback("rpc_address")),
                    Break.UNENFORCED_RULES,
                    name + " has masks, on nodes without an authenticator");
        }
    }

    private boolean waitsForManualRepair(Table table) {
        Map<String, String> repair = table.option("auto_repair");
        int replicas =
                catalog.replication().getOrDefault(table.keyspace(), Map.of()).entrySet().stream()
                        .filter(entry -> !entry.getKey().equals("class"))
                        .mapToInt(entry -> Integer.parseInt(entry.getValue()))
                        .sum();
        return table.option("compaction")
                        .getOrDefault("class", "")
                        .endsWith("TimeWindowCompactionStrategy")
                && !"timeout".equals(table.option("tombstone_gc").get("mode"))
                && replicas > 1
                && (("false".equals(repair.get("incremental_enabled"))
                                && "false".equals(repair.get("full_enabled")))
                        || cluster.anyNode(node -> !node.isTrue("auto_repair_enabled")));
    }

    private void checkDynamoDb(Table table, Map<String, String> option) {
        String name = table.name().toString();
        for (String limit : new String[] {"max_reads", "max_writes"}) {
            String units = option.getOrDefault(limit, "-1");
            findings.addIf(
                    Long.parseLong(units) > 0,
                    Break.THROUGHPUT_CAPS,
                    "%s has %s of %s units a second".formatted(name, limit, units));
        }
        findings.addIf(
                option.containsKey("replicas") && !option.containsKey("deletion_protection"),
                Break.GLOBAL_TABLES,
                name);
        String key = option.get("kms_key");
        findings.addIf(
                key != null
                        && (!key.equals(UNNAMED_KEY)
                                || cluster.anyNode(node ->
                                        !node.isTrue(
                                                "transparent_data_encryption_options.enabled"))),
                Break.PROTECTIONS,
                name + " has an SSESpecification");
    }
}
