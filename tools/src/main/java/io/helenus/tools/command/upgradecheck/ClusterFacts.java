package io.helenus.tools.command.upgradecheck;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// What the admin API of one node reports about the whole cluster.
///
/// @param sizes the number of nodes in each data centre
/// @param nodes those that have responded and still run the previous release
/// @param connections as `GET /v1/connections` lists them
record ClusterFacts(
        Map<String, Integer> sizes,
        List<NodeFacts> nodes,
        List<Json.Members> connections,
        Set<RecordedStatement> statements) {

    static ClusterFacts read(AdminClient admin, Findings findings) throws AdminFailure {
        ClusterFacts facts =
                new ClusterFacts(
                        new TreeMap<>(),
                        new ArrayList<>(),
                        admin.get("/v1/connections").objects("connections"),
                        new HashSet<>());
        for (Json.Members datacenter : admin.get("/v1/status").objects("datacenters")) {
            facts.sizes.put(datacenter.text("name"), datacenter.objects("nodes").size());
            for (Json.Members node : datacenter.objects("nodes")) {
                boolean isUp = node.text("status").equals("UP");
                findings.addIf(
                        !isUp || !node.text("state").equals("NORMAL"),
                        Break.TOPOLOGY,
                        "%s is %s and %s"
                                .formatted(
                                        node.text("address"),
                                        node.text("status"),
                                        node.text("state")));
                // One node at a time bounds the memory of the node that relays the reports.
                Map<String, String> request =
                        Map.of("reports", "settings,statements", "host_id", node.text("host_id"));
                admin.get("/v1/nodes", request)
                        .objects("nodes")
                        .forEach(each -> facts.add(each, findings));
            }
        }
        return facts;
    }

    private void add(Json.Members response, Findings findings) {
        String address = response.text("address");
        Json.Members reports = response.object("reports");
        NodeFacts node = NodeFacts.of(address, reports.object("settings"));
        if (node.settings().isEmpty()) {
            findings.add(
                    Break.INCOMPLETE,
                    "%s has not sent its settings: %s".formatted(address, response.text("error")));
            return;
        }
        if (!node.isUpgraded()) {
            nodes.add(node);
        }
        Json.Members statistics = reports.object("statements");
        findings.addIf(
                !statistics.bool("enabled"),
                Break.INCOMPLETE,
                address + " records no statements: statement_statistics_enabled is false");
        statistics
                .objects("statements")
                .forEach(each ->
                        statements.add(
                                new RecordedStatement(
                                        each.text("role"),
                                        each.text("keyspace"),
                                        each.text("statement"))));
    }

    boolean anyNode(Predicate<NodeFacts> test) {
        return nodes.stream().anyMatch(test);
    }
}
