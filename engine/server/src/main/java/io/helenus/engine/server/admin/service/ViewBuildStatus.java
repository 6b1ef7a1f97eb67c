package io.helenus.engine.server.admin.service;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.gossip.GossipService;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.cluster.proposal.StatementProposer;
import io.helenus.engine.maintenance.view.build.BaseRowSource;
import io.helenus.engine.maintenance.view.build.BuildDeliveries;
import io.helenus.engine.maintenance.view.build.ViewBuilds;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.ViewBuildTables;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.server.admin.ClusterView;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.metadatalog.Obligation;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.exchange.GossipCodec;
import io.helenus.gossip.exchange.StateKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// Starts this node's materialized view builds and reports the build status of every node. Any thread.
public final class ViewBuildStatus {
    private static final String STARTED = "STARTED";
    private static final String UNKNOWN = "UNKNOWN";

    /// Stands for all views in the gossip state, if their ids do not fit.
    private static final String ALL_VIEWS = "*";

    private static final int EXCHANGES_MAX = 8;

    private final ViewBuilds builds;
    private final BuildDeliveries deliveries;
    private final UUID hostId;
    private final Supplier<ClusterView> cluster;
    private final ClusterReplicas replicas;
    private final PeerGossipStates facts;
    private final ToLongFunction<ClusterView.Seen> epochOf;

    /// By view id, the first metadata epoch in which this process has seen the view.
    private volatile Map<UUID, Long> firstEpochs = Map.of();

    /// By id of each table that was created while this process ran, an epoch in which it did not exist yet.
    private final Map<UUID, Long> epochsBefore = new ConcurrentHashMap<>(); // in no order

    private volatile Consumer<Consumer<GossipService>> gossip = _ -> {};

    /// @param epochOf up to which another node has applied the metadata log, as far as is known
    public ViewBuildStatus(
            ViewBuilds builds,
            BuildDeliveries deliveries,
            UUID hostId,
            Supplier<ClusterView> cluster,
            ClusterReplicas replicas,
            PeerGossipStates facts,
            ToLongFunction<ClusterView.Seen> epochOf) {
        this.builds = builds;
        this.deliveries = deliveries;
        this.hostId = hostId;
        this.cluster = cluster;
        this.replicas = replicas;
        this.facts = facts;
        this.epochOf = epochOf;
    }

    /// @param access runs its argument if this node gossips; must not block
    public void gossipWith(Consumer<Consumer<GossipService>> access) {
        gossip = access;
    }

    /// Requests the status of some nodes, without waiting for the next gossip round.
    void exchangeWith(List<ClusterNode> nodes) {
        List<Endpoint> peers =
                nodes.stream()
                        .filter(node -> !node.hostId().equals(hostId))
                        .map(ClusterNode::endpoint)
                        .limit(EXCHANGES_MAX)
                        .toList();
        gossip.accept(service -> peers.forEach(service::exchangeWith));
    }

    /// Goes on with what is not built, and takes in what is created.
    public void begin(ClusterMetadata metadata, Supplier<Schema> schema, BaseRowSource rows)
            throws IOException {
        builds.postponeWhile(view -> wouldAddStaleRows(cluster.get(), hostId, view));
        builds.start(schema.get(), rows);
        deliveries.resume(builds.progress());
        recordEpochs(metadata.epoch());
        builds.onBuilt(() -> publishWhenApplied(metadata));
        metadata.addListener((before, after) -> {
            builds.follow(schema.get());
            deliveries.follow(builds.progress());
            recordEpochs(after.epoch());
            if (before != null && before.schema().epoch() != after.schema().epoch()) {
                recordNewTables(before, after.schema());
            }
        });
    }

    /// Whether a view is in service, while a node may have base rows that the other replicas have replaced or deleted.
    private boolean wouldAddStaleRows(ClusterView now, UUID host, TableSchema view) {
        ReplicaNode node = replicas.node(host);
        return node != null && node.hasMissedWrites() && !owed(now).containsKey(firstBuild(view));
    }

    /// A build can end before the node has applied the rest of its view's log entry.
    private void publishWhenApplied(ClusterMetadata metadata) {
        var _ =
                metadata.reached(metadata.state().epoch(), StatementProposer.ACKNOWLEDGEMENT_NANOS)
                        .thenRun(() -> gossip.accept(GossipService::publish));
    }

    private void recordNewTables(ClusterState before, Schema after) {
        epochsBefore.keySet().removeIf(id -> after.table(id) == null);
        for (TableSchema table : after.tablesNotIn(before.schema())) {
            if (before.schema().table(table.id()) == null) {
                epochsBefore.put(table.id(), before.epoch());
            }
        }
    }

    private void recordEpochs(long epoch) {
        Map<UUID, Long> epochs = new HashMap<>();
        for (ViewBuilds.Progress each : builds.progress()) {
            epochs.put(each.view().id(), firstEpochs.getOrDefault(each.view().id(), epoch));
        }
        firstEpochs = epochs;
    }

    /// See [ViewBuilds#builtViewsOf].
    public List<UUID> builtHere(UUID base) {
        return builds.builtViewsOf(base);
    }

    /// Whether a quorum read of a view finds all its rows, in every data centre.
    public boolean isComplete(TableSchema view) {
        return builders(view).isEmpty();
    }

    /// The nodes that have to build a view before it is complete.
    List<ClusterNode> builders(TableSchema view) {
        return builders(view, false);
    }

    /// A node that is down counts with what it gossiped last.
    ///
    /// @param isLocal whether only the view replicas of this data centre are read
    List<ClusterNode> builders(TableSchema view, boolean isLocal) {
        ClusterView now = cluster.get();
        List<ClusterView.Seen> unbuilt =
                now.nodes().stream()
                        .filter(node -> !isLocal || exchangesUpdatesWith(node, view))
                        .filter(node -> !hasBuilt(now, node, view) && !isExempt(now, node, view))
                        .toList();
        List<ClusterView.Seen> absent =
                unbuilt.stream()
                        .filter(node ->
                                !isUp(node.node())
                                        || wouldAddStaleRows(now, node.node().hostId(), view))
                        .toList();
        boolean awaitsAll = isQuorum(absent, view);
        return unbuilt.stream()
                .filter(node -> awaitsAll || !absent.contains(node))
                .map(ClusterView.Seen::node)
                .toList();
    }

    /// View updates stay in their data centre, if the table has a replication factor for each.
    private boolean exchangesUpdatesWith(ClusterView.Seen node, TableSchema view) {
        TableReplicas placement = replicas.find(view.id());
        return placement == null
                || placement.byDatacenter().isEmpty()
                || node.dataCenter().equals(replicas.datacenter());
    }

    /// A view and its base table have one replication, so this holds for both or for neither.
    private boolean isQuorum(List<ClusterView.Seen> nodes, TableSchema view) {
        if (nodes.isEmpty()) {
            return false;
        }
        List<UUID> ids = nodes.stream().map(node -> node.node().hostId()).toList();
        TableReplicas placement = replicas.find(view.id());
        return placement == null
                || placement.isQuorumOfAnyRange(node -> ids.contains(node.member().hostId()));
    }

    boolean isUp(ClusterNode node) {
        return node.hostId().equals(hostId) || facts.of(node.endpoint()).up();
    }

    private boolean hasBuilt(ClusterView now, ClusterView.Seen node, TableSchema view) {
        Long first = firstEpochs.get(view.id());
        if (first == null) {
            return false;
        } else if (node.node().hostId().equals(hostId)) {
            return builds.progress().stream()
                    .anyMatch(each -> each.view().id().equals(view.id()) && isDone(now, each));
        }
        // Messages carry the epoch too, but can overtake the gossiped list of views.
        var state = facts.of(node.node().endpoint());
        String epoch = state.get(StateKey.METADATA_EPOCH);
        String unbuilt = Objects.requireNonNullElse(state.get(StateKey.UNBUILT_VIEWS), "");
        return epoch != null
                && Long.parseLong(epoch) >= owed(now).getOrDefault(firstBuild(view), first)
                && !unbuilt.contains(view.id().toString())
                && !unbuilt.equals(ALL_VIEWS);
    }

    private static Map<Obligation, Long> owed(ClusterView now) {
        return now.state().automation().obligations();
    }

    private static Obligation firstBuild(TableSchema view) {
        return Obligation.Kind.VIEW_BUILD.of(view.id());
    }

    /// Whether the table excludes a node's data centre; or the node is down, and is no natural replica of any base row or went down before the base table was created.
    private boolean isExempt(ClusterView now, ClusterView.Seen node, TableSchema view) {
        ReplicationGroup group = now.state().schema().groupOf(view.id());
        if (replicas.excludes(view.id(), node.dataCenter())) {
            return true;
        }
        if (node.up() || node.node().hostId().equals(hostId) || group == null) {
            return false;
        }
        String epoch = facts.of(node.node().endpoint()).get(StateKey.METADATA_EPOCH);
        Long before = epochsBefore.get(Objects.requireNonNull(view.view()).baseId());
        return (node.node().state() == NodeState.JOINING && !now.state().servesReads(node.node()))
                || (epoch != null
                        && before != null
                        && Math.max(Long.parseLong(epoch), epochOf.applyAsLong(node)) <= before)
                || OwnedRanges.of(now.state(), group, node.node().hostId()).isEmpty();
    }

    /// The first build of a view ends when the live view replicas, and one of every quorum, have its updates.
    private boolean isDone(ClusterView now, ViewBuilds.Progress build) {
        if (!owed(now).containsKey(firstBuild(build.view()))) {
            return build.isBuilt();
        }
        return deliveries.areComplete(build, hosts -> mayLag(now, hosts, build.view()));
    }

    private boolean mayLag(ClusterView now, List<UUID> hosts, TableSchema view) {
        List<ClusterView.Seen> members =
                now.nodes().stream().filter(node -> hosts.contains(node.node().hostId())).toList();
        List<ClusterView.Seen> viewReplicas =
                members.stream()
                        .filter(node -> exchangesUpdatesWith(node, view))
                        .filter(node -> !isExempt(now, node, view))
                        .toList();
        // The hints for a former member go to the current replicas.
        return members.size() == hosts.size()
                && members.stream().noneMatch(node -> isUp(node.node()))
                && !isQuorum(viewReplicas, view);
    }

    /// Makes those views anew that were truncated at the start: should rows have come to their tables since these were
    /// truncated, they are in them again.
    public void finishTruncations(Collection<TableStore> tables) throws IOException {
        for (TableStore table : tables) {
            if (!table.truncationsToFollow().isEmpty()) {
                builds.again(table.name().id());
                table.endTruncations();
            }
        }
    }

    public List<VirtualTable> virtualTables(Schema schema) {
        List<VirtualTable> tables = new ArrayList<>(ViewBuildTables.of(this::rows));
        TableSchema ofCluster =
                schema.table(SchemaNames.SYSTEM_DISTRIBUTED, ViewBuildTables.CLUSTER_TABLE);
        if (ofCluster != null) {
            tables.add(ViewBuildTables.ofCluster(ofCluster, this::statuses));
        }
        return tables;
    }

    private List<ViewBuildTables.Row> rows() {
        return builds.progress().stream()
                .map(each ->
                        new ViewBuildTables.Row(
                                each.view().keyspace(),
                                each.view().name(),
                                each.isBuilt(),
                                each.lastToken(),
                                each.partitions()))
                .toList();
    }

    /// The ids of the views that are not built here; absent while this node knows no view. An empty list is gossiped too,
    /// because peers keep the list of this node's previous run.
    public Optional<String> gossipState() {
        return builds.progress().isEmpty() ? Optional.empty() : Optional.of(unbuilt());
    }

    private String unbuilt() {
        ClusterView now = cluster.get();
        List<String> ids =
                builds.progress().stream()
                        .filter(each -> !isDone(now, each))
                        .map(each -> each.view().id().toString())
                        .toList();
        String all = String.join(",", ids);
        return all.length() > GossipCodec.VALUE_BYTES_MAX ? ALL_VIEWS : all;
    }

    /// Of all views and nodes.
    public List<ViewBuildTables.Status> statuses() {
        List<ViewBuildTables.Status> statuses = new ArrayList<>();
        ClusterView now = cluster.get();
        for (ViewBuilds.Progress each : builds.progress()) {
            for (ClusterView.Seen node : now.nodes()) {
                statuses.add(
                        new ViewBuildTables.Status(
                                each.view().keyspace(),
                                each.view().name(),
                                node.node().hostId(),
                                node.node().endpoint().address().getHostAddress(),
                                status(now, node, each)));
            }
        }
        return statuses;
    }

    private String status(ClusterView now, ClusterView.Seen node, ViewBuilds.Progress build) {
        if (node.node().hostId().equals(hostId)) {
            return isDone(now, build) ? ViewBuildTables.SUCCESS : STARTED;
        }
        if (!node.up()) {
            return UNKNOWN;
        }
        return hasBuilt(now, node, build.view()) ? ViewBuildTables.SUCCESS : STARTED;
    }
}
