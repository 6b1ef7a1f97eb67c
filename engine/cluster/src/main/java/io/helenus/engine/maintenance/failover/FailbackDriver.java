package io.helenus.engine.maintenance.failover;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlans.Joining;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.ClusterTransformation.FailBack;
import io.helenus.engine.cluster.ClusterTransformation.RestoreReplicas;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.TopologyOperations.Failover;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.metadata.MetadataService;
import io.helenus.engine.maintenance.failover.MergeRequests.Action;
import io.helenus.engine.maintenance.standby.StandbyNodes;
import io.helenus.engine.maintenance.topology.TopologyChangeDriver;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.util.json.Json;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.Replicas;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings a data centre back after its failover; the package lists the steps. Several nodes may run it at once. Its methods
/// block, and throw an [InvalidTransformationException] if the failback is refused.
public final class FailbackDriver {
    private static final Logger LOG = LoggerFactory.getLogger(FailbackDriver.class);

    private final MetadataService cluster;
    private final StandbyNodes standby;
    private final MergeRequests merges;
    private final Steps steps;
    private final String datacenter;
    private final Options options;

    /// @param discards whether only the tables without replicas elsewhere are merged
    /// @param isPartial whether the failback goes on without lost nodes that have not returned
    public record Options(boolean discards, boolean isPartial) {}

    /// @param progress receives the step that begins
    public FailbackDriver(
            MetadataService cluster,
            StandbyNodes standby,
            MergeRequests merges,
            Timer timer,
            String datacenter,
            Options options,
            Consumer<String> progress) {
        this.cluster = cluster;
        this.standby = standby;
        this.merges = merges;
        this.datacenter = datacenter;
        this.options = options;
        steps = new Steps(cluster, timer, progress);
    }

    /// The steps that are left, and what would become of each table's rows. After a failback, what has become of them.
    public Json.Members plan() throws IOException {
        ClusterState state = cluster.state();
        Failover failover = state.operations().failovers().get(datacenter);
        if (failover == null && state.nodesIn(datacenter).isEmpty()) {
            throw new InvalidTransformationException(
                    "The cluster has no data centre %s, and no failover from it"
                            .formatted(datacenter));
        }
        List<Endpoint> waiting = waiting(state).stream().map(Joining::endpoint).toList();
        List<String> lines = List.of();
        if (failover != null) {
            requireFailedOver(state, failover);
            requireNodes(state, failover, waiting.size());
            requireReplicas(state, failover);
            rehearse(steps.confirmedState());
            lines = FailoverPlans.failback(new SiteLoss(state, datacenter), failover, waiting);
        }
        List<Endpoint> nodes = new ArrayList<>(waiting);
        state.nodesIn(datacenter).stream()
                .filter(node -> failover != null || cluster.isUp(node))
                .forEach(node -> nodes.add(node.endpoint()));
        return report(nodes, Action.PREVIEW).putTexts("steps", lines);
    }

    private void rehearse(ClusterState state) {
        ClusterTransformation admission = admission(state);
        ClusterState next = admission == null ? state : steps.rehearse(state, admission);
        steps.rehearseAll(next, returning(next).factors().keySet(), this::restoration);
    }

    /// The entry that lets the waiting nodes join; null if the log has it.
    private @Nullable ClusterTransformation admission(ClusterState state) {
        Failover failover = state.operations().failovers().get(datacenter);
        return failover == null || failover.isReturning() ? null : new FailBack(datacenter, false);
    }

    private ClusterTransformation restoration(String group) {
        return new RestoreReplicas(datacenter, group);
    }

    /// Runs the failback.
    ///
    /// @return what has become of each table's rows
    public Json.Members run() throws IOException {
        Json.Members plan = plan();
        if (plan.texts("steps").isEmpty()) {
            return plan;
        }
        List<Joining> joiners = waiting(cluster.state());
        steps.commit(this::admission);
        steps.await("waiting for its nodes to join", state -> haveJoined(state, joiners));
        ClusterState joined = cluster.state();
        requireNodes(joined, returning(joined), 0);
        steps.progress().accept("merging the rows that its nodes have kept");
        Json.Members report =
                report(
                        joined.nodesIn(datacenter).stream().map(ClusterNode::endpoint).toList(),
                        options.discards ? Action.DISCARD : Action.MERGE);
        steps.alterAll(state -> returning(state).factors().keySet(), this::restoration);
        steps.await(
                "streaming data to its nodes",
                state ->
                        returning(state).factors().isEmpty()
                                && !new SiteLoss(state, datacenter).isRelocating());
        steps.commit(
                state -> returning(state).isReturning() ? new FailBack(datacenter, true) : null);
        steps.awaitAgreement();
        LOG.info("The failback to data centre {} has finished", datacenter);
        return report.putTexts("steps", plan.texts("steps"));
    }

    /// Forgets the failover of a data centre that will not return.
    public void abandon() throws IOException {
        steps.commit(state ->
                state.operations().failovers().containsKey(datacenter)
                        ? new FailBack(datacenter, true)
                        : null);
        steps.awaitAgreement();
    }

    /// The steps of [#abandon].
    public Json.Members planAbandonment() throws IOException {
        ClusterState state = cluster.state();
        Failover failover = state.operations().failovers().get(datacenter);
        if (failover == null) {
            throw new InvalidTransformationException(
                    "Data centre %s has not been failed over".formatted(datacenter));
        }
        requireFailedOver(state, failover);
        var _ = steps.rehearse(steps.confirmedState(), new FailBack(datacenter, true));
        return Json.object()
                .putTexts(
                        "steps",
                        FailoverPlans.abandonment(new SiteLoss(state, datacenter), failover));
    }

    /// The failover while its failback runs; an empty one if another node has finished that.
    private Failover returning(ClusterState state) {
        Failover failover = state.operations().failovers().get(datacenter);
        if (failover != null && !failover.isReturning()) {
            throw new InvalidTransformationException(
                    "Data centre %s was declared lost again during its failback"
                            .formatted(datacenter));
        }
        return failover == null ? Failover.NONE : failover;
    }

    private List<Joining> waiting(ClusterState state) {
        return Stream.concat(standby.returning(state).stream(), standby.joiners(state).stream())
                .filter(node -> node.location().dataCenter().equals(datacenter))
                .toList();
    }

    /// A node that has died before its registration is not waited for.
    private boolean haveJoined(ClusterState state, List<Joining> joiners) {
        var _ = returning(state);
        return joiners.stream()
                        .allMatch(node -> state.node(node.hostId()) != null || !standby.isUp(node))
                && state.nodesIn(datacenter).stream()
                        .allMatch(node -> node.state() == NodeState.NORMAL);
    }

    private void requireFailedOver(ClusterState state, Failover failover) {
        if (!failover.isReturning() && !new SiteLoss(state, datacenter).isFailedOver()) {
            throw new InvalidTransformationException(
                    "The failover of data centre %1$s has not finished: run 'nodetool failover %1$s' again"
                            .formatted(datacenter));
        }
    }

    /// More replicas than nodes would make quorums unavailable. A data centre may have had too few before, though.
    /// A node that returns after the merge is never merged, so all lost nodes have to be back by default.
    private void requireNodes(ClusterState state, Failover failover, int waiting) {
        int present = state.nodesIn(datacenter).size() + waiting;
        int factor =
                Stream.concat(
                                failover.factors().values().stream(),
                                new SiteLoss(state, datacenter)
                                        .groupsOnlyThere().stream()
                                                .map(group ->
                                                        state.readBy(group).factorIn(datacenter)))
                        .reduce(1, Math::max);
        int needed = Math.min(factor, failover.nodes().size());
        if (present < needed) {
            throw new InvalidTransformationException(
                    "Data centre %s has %s nodes back, but its replication needs %s. Start its nodes or new ones; 'nodetool status' lists those that wait"
                            .formatted(datacenter, present, needed));
        }
        if (present < failover.nodes().size() && !options.isPartial) {
            throw new InvalidTransformationException(
                    ("Data centre %s has %s of its %s lost nodes back, and the writes that only the others have would be lost."
                                    + " Start them or new ones, or pass --partial; 'nodetool status' lists those that wait")
                            .formatted(datacenter, present, failover.nodes().size()));
        }
    }

    /// The merge writes to the surviving replicas, and the returning nodes stream from them.
    private void requireReplicas(ClusterState state, Failover failover) {
        List<ClusterNode> down =
                state.nodes().values().stream().filter(node -> !cluster.isUp(node)).toList();
        for (ReplicationGroup group :
                down.isEmpty() ? List.<ReplicationGroup>of() : state.placedGroups()) {
            Placement placement = state.readPlacement(state.readBy(group));
            for (int i = 0;
                    failover.factors().containsKey(group.id()) && i < placement.rangeCount();
                    i++) {
                Replicas replicas = placement.naturalOfRange(i);
                if (!replicas.isEmpty()
                        && down.stream().filter(node -> replicas.contains(node.hostId())).count()
                                == replicas.size()) {
                    throw new InvalidTransformationException(
                            "All replicas of some rows of %s are down: %s. Start them, and repeat the command"
                                    .formatted(group, replicas.members()));
                }
            }
        }
    }

    /// Runs an action on all nodes, and lists each outcome once, with its nodes if the table has several outcomes.
    private Json.Members report(List<Endpoint> nodes, Action action) throws IOException {
        Map<Endpoint, MergeReport> reports = new TreeMap<>();
        while (true) {
            for (Endpoint node : nodes) {
                MergeReport report =
                        reports.containsKey(node)
                                ? null
                                : TopologyChangeDriver.await(merges.poll(node, action));
                if (report != null && report.isFinished()) {
                    reports.put(node, report);
                }
            }
            if (reports.keySet().containsAll(nodes)) {
                return summary(reports, action == Action.PREVIEW && options.discards);
            }
            steps.pause();
        }
    }

    private Json.Members summary(Map<Endpoint, MergeReport> reports, boolean discards) {
        ClusterState state = cluster.state();
        List<String> onlyThere = new SiteLoss(state, datacenter).tablesOnlyThere();
        Map<MergeReport.Table, List<Endpoint>> outcomes = new LinkedHashMap<>();
        reports.forEach((node, report) -> {
            for (MergeReport.Table table : report.tables()) {
                MergeReport.Table shown =
                        discards && table.isMerged() && !onlyThere.contains(table.name())
                                ? table.discarded()
                                : table;
                outcomes.computeIfAbsent(shown, _ -> new ArrayList<>()).add(node);
            }
        });
        List<String> names = outcomes.keySet().stream().map(MergeReport.Table::name).toList();
        List<String> kept = new ArrayList<>();
        List<String> dropped = new ArrayList<>();
        outcomes.forEach((table, nodes) ->
                (table.isMerged() ? kept : dropped)
                        .add(
                                "%s%s: %s"
                                        .formatted(
                                                table.name(),
                                                Collections.frequency(names, table.name()) > 1
                                                        ? " on " + nodes
                                                        : "",
                                                table.detail())));
        // A node with a copy lists each of these tables, even an empty one.
        int lost =
                state.operations()
                        .failovers()
                        .getOrDefault(datacenter, Failover.NONE)
                        .nodes()
                        .size();
        for (String table : onlyThere) {
            long copies =
                    reports.values().stream()
                            .filter(report ->
                                    report.tables().stream()
                                            .anyMatch(each -> each.name().equals(table)))
                            .count();
            if (copies < lost) {
                dropped.add(
                        "%s: only %s stores it, and %s of its %s lost nodes are not back with their data"
                                .formatted(table, datacenter, lost - copies, lost));
            }
        }
        return Json.object()
                .putTexts("kept", kept.stream().sorted().toList())
                .putTexts("not_kept", dropped.stream().sorted().toList());
    }
}
