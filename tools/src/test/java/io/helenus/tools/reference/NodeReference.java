package io.helenus.tools.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.util.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Lists the admin routes and the metrics that a running node describes, by topic.
public final class NodeReference {
    /// @param prefixes a regular expression for the start of a name; the first topic that matches applies
    private record Topic(String title, String prefixes) {}

    private static final List<Topic> ROUTES =
            List.of(
                    new Topic(
                            "The node",
                            "version|info|routes|tasks|clients|requests|connections|native-transport|drain|safestop|stop|timeouts|settings|guardrails"),
                    new Topic(
                            "The cluster",
                            "status|ring|cluster|endpoints|gossip|seeds|nodes|upgrade"),
                    new Topic(
                            "Topology and streaming",
                            "decommission|removenode|assassinate|failover|failback|move|operations|rebuild|metadata|balance|automation|streams|pacing"),
                    new Topic("Repair and hints", "repair|hints"),
                    new Topic(
                            "Tables and SSTables",
                            "tables|flush|sstables|discard|refresh|import|indexes|views"),
                    new Topic("Compaction", "compact|autocompaction|garbagecollect|cleanup"),
                    new Topic(
                            "Snapshots, backups and cold storage",
                            "snapshots|backup|restores|cold"),
                    new Topic(
                            "Diagnostics",
                            "metrics|history|statements|partitions|histograms|pools|messages|gc|hotpartitions|toppartitions|slow|tracing|logging|diagnostics"),
                    new Topic("Security", "audit|cidr|encryption|tls"));

    private static final List<Topic> METRICS =
            List.of(
                    new Topic(
                            "Requests",
                            "request|table_request|cancelled|client|hot|rate|shared|service_level"),
                    new Topic("DynamoDB API, if its port is on", "dynamodb"),
                    new Topic("Tables", "table"),
                    new Topic(
                            "Storage",
                            "disk|writes|storage|memtable|flush|sstable|commitlog|compaction|block|expired"),
                    new Topic(
                            "Cluster",
                            "peer|replica|cluster|metadata|internode|automation|group|stop|standby|balanced|balancing|dropped_roles"),
                    new Topic(
                            "Hints, streaming and repair",
                            "hints|stream|pacing|repair|auto_repair"),
                    new Topic("Transactions and change feeds", "paxos|transaction|change_feed"),
                    new Topic("Backups and the archive", "backup|archive"),
                    new Topic("Cold storage", "cold"),
                    new Topic(
                            "Node and JVM",
                            "info|ready|mode|thread_pool|event_loop|log|failed|jvm|process|tls"));

    private NodeReference() {}

    /// @param response of `GET /v1/routes`
    public static Markdown ofRoutes(Json.Members response) {
        Markdown page = new Markdown();
        addByTopic(
                ROUTES,
                response.objects("routes"),
                "path",
                page,
                routes -> page.list(routes.stream().map(NodeReference::route).toList()));
        return page;
    }

    private static String route(Json.Members route) {
        List<String> parameters = route.texts("parameters");
        return "**`%s %s`** %s%s%s"
                .formatted(
                        route.text("method"),
                        route.text("path"),
                        route.text("help"),
                        route.bool("needs_superuser") ? " Needs a superuser." : "",
                        parameters.isEmpty()
                                ? ""
                                : " Parameters: " + Markdown.codes(parameters) + ".");
    }

    /// @param response of `GET /v1/metrics`
    public static Markdown ofMetrics(Json.Members response) {
        Markdown page = new Markdown();
        addByTopic(
                METRICS,
                response.objects("metrics"),
                "name",
                page,
                metrics -> {
                    page.table("metric", "type", "labels", "meaning");
                    for (Json.Members metric : metrics) {
                        page.row(
                                Markdown.code(metric.text("name")),
                                metric.text("type"),
                                Markdown.codes(metric.texts("label_names")),
                                Markdown.prose(metric.text("help")));
                    }
                });
        return page;
    }

    private static void addByTopic(
            List<Topic> topics,
            List<Json.Members> entries,
            String nameMember,
            Markdown page,
            Consumer<List<Json.Members>> section) {
        List<Json.Members> remaining = new ArrayList<>(entries);
        for (Topic topic : topics) {
            String names = "(/v1/|helenus_)?(" + topic.prefixes() + ").*";
            List<Json.Members> matching =
                    remaining.stream()
                            .filter(entry -> entry.text(nameMember).matches(names))
                            .toList();
            page.heading(2, topic.title());
            section.accept(matching);
            remaining.removeAll(matching);
        }
        assertThat(remaining).as("entries without a topic in NodeReference").isEmpty();
    }
}
