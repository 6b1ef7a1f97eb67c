package io.helenus.engine.server.admin.routes;

import io.helenus.cql.TableNames;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.Release;
import io.helenus.engine.cluster.TopologyOperations;
import io.helenus.engine.cluster.disk.DiskLevel;
import io.helenus.engine.cluster.disk.DiskUsage;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.AdminRequest;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.ClusterView;
import io.helenus.engine.server.admin.KeyText;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.util.json.Json;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Murmur3Token;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The routes that show the cluster's nodes, their tokens and ownership, and the replicas of a key.
///
/// @param notices what the services of the node are doing or waiting for
public record RingRoutes(NodeControl node, Supplier<List<String>> notices) {

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get(
                        "/v1/status",
                        "The nodes by data centre, with their state, load and ownership.",
                        request -> status(request),
                        "keyspace",
                        "table"),
                AdminRoute.get(
                        "/v1/ring",
                        "The nodes with all their tokens.",
                        this::ring,
                        "keyspace",
                        "table"),
                new AdminRoute(
                        "GET",
                        "/v1/cluster",
                        "The cluster's versions, node counts, keyspaces, and tables with their own replication.",
                        Set.of(),
                        _ -> cluster()),
                AdminRoute.get(
                        "/v1/endpoints",
                        "The replicas of a partition key.",
                        this::endpoints,
                        "keyspace",
                        "table",
                        "key"));
    }

    private Json.Members status(AdminRequest request) {
        ClusterView view = node.cluster();
        Ownership ownership =
                request.has("keyspace") || request.has("table")
                        ? Ownership.of(
                                view.state(),
                                request.requiredText("keyspace"),
                                request.text("table"))
                        : Ownership.of(view.state());
        return Json.object()
                .put("cluster", view.state().name())
                .put("epoch", view.state().epoch())
                .put("schema_version", view.state().schema().version().toString())
                .put("owns_effective", ownership.isEffective())
                .put("note", ownership.note())
                .putTexts("notices", notices.get())
                .putTexts(
                        "stop_permits",
                        view.state().automation().stopPermits().stream()
                                .map(UUID::toString)
                                .toList())
                .put("operations", TopologyRoutes.json(view.state()))
                .putTexts(
                        "lost",
                        TopologyRoutes.addresses(
                                view.state(), lostSingly(view.state().operations())))
                .putItems("datacenters", view.dataCenters(), name -> json(view, name, ownership));
    }

    private static Json json(ClusterView view, String dataCenter, Ownership ownership) {
        return Json.object()
                .put("name", dataCenter)
                .putItems("nodes", view.nodesOf(dataCenter), seen -> json(view, seen, ownership));
    }

    /// The lost nodes that the operator has to replace or remove. A failover removes its own.
    private static Set<UUID> lostSingly(TopologyOperations operations) {
        return operations.lost().stream()
                .filter(hostId -> !operations.isFailedOver(hostId))
                .collect(Collectors.toSet());
    }

    private static Json json(ClusterView view, ClusterView.Seen seen, Ownership ownership) {
        Double owns = ownership.percent(seen.node().hostId());
        return Json.object()
                .put("status", seen.up() ? "UP" : "DOWN")
                .put("state", view.isMoving(seen) ? "MOVING" : seen.node().state().shown().name())
                .put("address", seen.address())
                .put("port", seen.node().endpoint().port())
                .put(
                        "load_bytes",
                        seen.loadBytes() < 0 ? nothing() : new Json.Whole(seen.loadBytes()))
                .put("disk", disk(seen.disk()))
                .put("tokens", seen.node().tokens().size())
                .put("owns_percent", owns == null ? nothing() : new Json.Real(owns))
                .put("host_id", seen.node().hostId().toString())
                .put("rack", seen.node().location().rack())
                .put("native_address", seen.node().nativeEndpoint().toString())
                .put("native_ready", seen.ready());
    }

    private static Json disk(@Nullable DiskUsage disk) {
        return disk == null
                ? nothing()
                : Json.object()
                        .put("capacity_bytes", disk.capacityBytes())
                        .put("free_bytes", disk.freeBytes())
                        .put("reclaimable_bytes", disk.reclaimableBytes())
                        .put("used_percent", 100 * disk.usedShare())
                        .put("level", disk.level().name())
                        .put(
                                "warning",
                                disk.level().isAtLeast(DiskLevel.WARNING) ? disk.describe() : null);
    }

    private static Json nothing() {
        return new Json.Nothing();
    }

    /// The status, and each token with its node, ascending.
    private Json ring(AdminRequest request) {
        SortedMap<Long, ClusterView.Seen> owners = new TreeMap<>();
        for (ClusterView.Seen seen : node.cluster().nodes()) {
            seen.node().tokens().forEach(token -> owners.put(token, seen));
        }
        List<Json> tokens = new ArrayList<>();
        owners.forEach((token, owner) ->
                tokens.add(
                        Json.object()
                                .put("token", Long.toString(token))
                                .put("address", owner.address())
                                .put("host_id", owner.node().hostId().toString())));
        return status(request).put("tokens", new Json.Items(tokens));
    }

    private CompletionStage<Json> cluster() {
        return node.askedCluster().thenApply(RingRoutes::cluster);
    }

    private static Json cluster(ClusterView view) {
        List<ReplicationGroup> groups =
                view.state().schema().groups().stream()
                        .filter(group -> !SchemaNames.isVirtualSystem(group.keyspace().name()))
                        .toList();
        return Json.object()
                .put("name", view.state().name())
                .put("snitch", view.snitch())
                .put("dynamic_snitch", true) // replicas that answer later are asked later
                .put("partitioner", view.partitioner())
                .put("epoch", view.state().epoch())
                .put("note", Ownership.of(view.state()).note())
                .put("members", members(view))
                .put(
                        "schema_versions",
                        versions(view, RingRoutes::schemaVersion, ClusterView.Seen::address))
                .put("live", count(view, ClusterView.Seen::up))
                .put("joining", count(view, seen -> seen.is(NodeState.JOINING)))
                .put("moving", count(view, view::isMoving))
                .put("leaving", count(view, seen -> seen.is(NodeState.LEAVING)))
                .put("unreachable", count(view, seen -> !seen.up()))
                .putItems(
                        "datacenters", view.dataCenters(), name -> counts(name, view.nodesOf(name)))
                .put(
                        "database_versions",
                        versions(
                                view,
                                ClusterView.Seen::release,
                                seen -> seen.node().endpoint().toString()))
                .put("feature_level", view.state().featureLevel())
                .put("helenus_releases", helenusReleases(view))
                .putItems(
                        "keyspaces",
                        groups.stream().filter(group -> group.owner() == null).toList(),
                        RingRoutes::replication)
                .putItems(
                        "tables",
                        groups.stream().filter(group -> group.owner() != null).toList(),
                        RingRoutes::replication);
    }

    private static Json replication(ReplicationGroup group) {
        Json.Members options = Json.object();
        group.replication().options().forEach(options::put);
        return Json.object()
                .put("name", group.name())
                .put("strategy", group.replication().strategy().simpleName())
                .put("options", options);
    }

    /// Addresses of those who decide on the metadata.
    private static Json members(ClusterView view) {
        return Json.Items.ofTexts(
                view.nodes().stream()
                        .filter(seen -> view.state().members().contains(seen.node().hostId()))
                        .map(ClusterView.Seen::address)
                        .toList());
    }

    private static long count(ClusterView view, Predicate<ClusterView.Seen> counted) {
        return view.nodes().stream().filter(counted).count();
    }

    private static String schemaVersion(ClusterView.Seen seen) {
        return seen.up() && seen.schemaVersion() != null
                ? seen.schemaVersion().toString()
                : "UNREACHABLE";
    }

    /// Each version with the nodes that have it.
    private static Json versions(
            ClusterView view,
            Function<ClusterView.Seen, String> versionOf,
            Function<ClusterView.Seen, String> nameOf) {
        SortedMap<String, List<String>> groups = new TreeMap<>();
        for (ClusterView.Seen seen : view.nodes()) {
            groups.computeIfAbsent(versionOf.apply(seen), _ -> new ArrayList<>())
                    .add(nameOf.apply(seen));
        }
        List<Json> items = new ArrayList<>();
        groups.forEach((version, nodes) ->
                items.add(Json.object().put("version", version).putTexts("nodes", nodes)));
        return new Json.Items(items);
    }

    private static Json helenusReleases(ClusterView view) {
        SortedMap<Release, List<String>> releases =
                new TreeMap<>(
                        Comparator.comparingInt(Release::featureLevel)
                                .thenComparing(Release::version));
        for (ClusterView.Seen seen : view.nodes()) {
            releases.computeIfAbsent(Release.of(seen.node()), _ -> new ArrayList<>())
                    .add(seen.node().endpoint().toString());
        }
        List<Json> items = new ArrayList<>();
        releases.forEach((release, nodes) ->
                items.add(
                        Json.object()
                                .put("version", release.version())
                                .put("feature_level", release.featureLevel())
                                .putTexts("nodes", nodes)));
        return new Json.Items(items);
    }

    private static Json counts(String dataCenter, List<ClusterView.Seen> nodes) {
        return Json.object()
                .put("name", dataCenter)
                .put("nodes", nodes.size())
                .put("down", nodes.stream().filter(seen -> !seen.up()).count());
    }

    /// Replicas of a key, in the order of the ring.
    private Json endpoints(AdminRequest request) {
        ClusterView view = node.cluster();
        String keyspaceName = request.requiredText("keyspace");
        String tableName = TableNames.resolve(request.requiredText("table"));
        KeyspaceSchema keyspace = view.state().schema().keyspace(keyspaceName);
        TableSchema table = keyspace == null ? null : keyspace.table(tableName);
        if (keyspace == null || table == null) {
            throw AdminException.invalid(
                    "Unknown table '%s' in keyspace '%s'".formatted(tableName, keyspaceName));
        }
        byte[] key = KeyText.parse(table, request.text("key").orElse(""));
        long token = Murmur3Token.of(key, 0, key.length);
        List<Json> endpoints = new ArrayList<>();
        for (Member member : replicas(view, keyspace.replicationOf(table), token)) {
            endpoints.add(
                    Json.object()
                            .put("address", member.endpoint().address().getHostAddress())
                            .put("port", member.endpoint().port()));
        }
        return Json.object()
                .put("token", Long.toString(token))
                .put("endpoints", new Json.Items(endpoints));
    }

    private Iterable<Member> replicas(ClusterView view, ReplicationParams replication, long token) {
        if (replication.strategy() == ReplicationParams.Strategy.LOCAL) {
            ClusterNode self = view.state().node(node.info().hostId());
            return self != null && view.state().servesReads(self)
                    ? List.of(self.member())
                    : List.of();
        }
        return view.state().placement(replication).natural(token);
    }
}
