package io.helenus.engine.maintenance.failover;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.LastCopies;
import io.helenus.engine.cluster.OperationChecks;
import io.helenus.engine.cluster.TopologyOperations.Failover;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.TableSchema;
import io.helenus.gossip.ring.Placement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What the loss of one data centre does to a cluster. Immutable.
public record SiteLoss(ClusterState state, String datacenter) {
    private static final int NAMES_MAX = 3;

    /// A group's replicas of the range that has the fewest outside the data centre.
    record Replicas(ReplicationGroup group, int lost, int left) {
        int quorum() {
            return group.replication().totalFactor() / 2 + 1;
        }
    }

    /// The warnings of `nodetool status`; none for a cluster in one data centre.
    public static List<String> warnings(ClusterState state) {
        SortedSet<String> datacenters = new TreeSet<>();
        state.nodes().values().stream()
                .filter(node -> !state.operations().isFailedOver(node.hostId()))
                .forEach(node -> datacenters.add(node.location().dataCenter()));
        if (datacenters.size() < 2) {
            return List.of();
        }
        Map<String, List<String>> byEffect = new LinkedHashMap<>();
        for (String datacenter : datacenters) {
            for (String effect : new SiteLoss(state, datacenter).effects(datacenters.size())) {
                byEffect.computeIfAbsent(effect, _ -> new ArrayList<>()).add(datacenter);
            }
        }
        return byEffect.entrySet().stream()
                .map(each ->
                        "Warning: the loss of data centre %s would stop %s"
                                .formatted(String.join(" or ", each.getValue()), each.getKey()))
                .toList();
    }

    /// The lines of `nodetool status` for the tables whose only data centre is down, or waits for its failback.
    public static List<String> outages(ClusterState state, Predicate<ClusterNode> isUp) {
        SortedSet<String> datacenters = new TreeSet<>();
        state.nodes().values().forEach(node -> datacenters.add(node.location().dataCenter()));
        datacenters.removeIf(datacenter -> state.nodesIn(datacenter).stream().anyMatch(isUp));
        SortedSet<String> down = new TreeSet<>(datacenters);
        datacenters.addAll(state.operations().failovers().keySet());
        List<String> lines = new ArrayList<>();
        for (String datacenter : datacenters) {
            List<String> tables =
                    LastCopies.tableNames(
                            new SiteLoss(state, datacenter)
                                    .groupsOnlyThere().stream()
                                            .filter(group ->
                                                    down.contains(datacenter)
                                                            || state.awaitedDatacenter(group)
                                                                    != null)
                                            .toList());
            if (!tables.isEmpty()) {
                lines.add(
                        "Tables that only data centre %s stores, and that are unavailable until it is back: %s"
                                .formatted(datacenter, String.join(", ", tables)));
            }
        }
        return lines;
    }

    List<ReplicationGroup> groupsOnlyThere() {
        return state.placedGroups().stream()
                .filter(group -> state.isOnlyIn(group, datacenter))
                .toList();
    }

    /// The names of the tables that no other data centre stores.
    List<String> tablesOnlyThere() {
        return LastCopies.tableNames(groupsOnlyThere());
    }

    private List<String> effects(int datacenters) {
        String other = datacenters == 2 ? "a third data centre" : "another data centre";
        List<String> effects = new ArrayList<>();
        if (losesMajority()) {
            effects.add(
                    "schema changes until 'nodetool failover': it has %s of the %s metadata members. Add a node in %s, which may be small"
                            .formatted(members(), state.members().size(), other));
        }
        List<String> keyspaces = new ArrayList<>();
        List<String> tables = new ArrayList<>();
        for (Replicas replicas : replicas()) {
            // A table with a replication of its own is in one data centre on purpose.
            if (replicas.left() == 0 && replicas.group().owner() == null) {
                keyspaces.add(replicas.group().name());
            } else if (replicas.left() > 0 && replicas.left() < replicas.quorum()) {
                tablesDecidedAcrossSites(replicas.group()).forEach(tables::add);
            }
        }
        if (!tables.isEmpty()) {
            effects.add(
                    "writes to %s until 'nodetool failover': they need a quorum of all replicas. Add replicas in %s, so that none has half of them, or give a DynamoDB table the MultiRegionConsistency EVENTUAL"
                            .formatted(names("table", tables), other));
        }
        if (!keyspaces.isEmpty()) {
            effects.add(
                    "reads and writes of %s: some rows have no replica elsewhere. Add replicas in another data centre, with NetworkTopologyStrategy"
                            .formatted(names("keyspace", keyspaces)));
        }
        return effects;
    }

    private static Stream<String> tablesDecidedAcrossSites(ReplicationGroup group) {
        return group.tables().stream()
                .filter(SiteLoss::isDecidedAcrossSites)
                .map(TableSchema::toString);
    }

    /// Whether each write of a table needs a quorum of the replicas in all data centres.
    public static boolean isDecidedAcrossSites(TableSchema table) {
        return !table.isView()
                && table.options().isTransactional()
                && !table.options().dynamodb().isRegional();
    }

    private static String names(String kind, List<String> all) {
        String first = String.join(", ", all.subList(0, Math.min(all.size(), NAMES_MAX)));
        return "%s%s %s%s"
                .formatted(
                        kind,
                        all.size() == 1 ? "" : "s",
                        first,
                        all.size() > NAMES_MAX
                                ? " and %s more".formatted(all.size() - NAMES_MAX)
                                : "");
    }

    /// The number of metadata members in the data centre.
    long members() {
        return state.nodesIn(datacenter).stream()
                .filter(node -> state.members().contains(node.hostId()))
                .count();
    }

    boolean losesMajority() {
        return 2 * members() >= state.members().size();
    }

    /// Of the groups that have tables, and replicas in the data centre.
    List<Replicas> replicas() {
        Map<ReplicationParams, Placement> placements = new HashMap<>(); // never iterated
        List<Replicas> all = new ArrayList<>();
        for (ReplicationGroup group : state.placedGroups()) {
            ReplicationParams replication = state.readBy(group);
            Placement placement =
                    placements.computeIfAbsent(
                            replication, _ -> Placement.of(state.ring(), replication.onRing()));
            int ranges =
                    replication.strategy() == ReplicationParams.Strategy.SIMPLE
                            ? placement.rangeCount()
                            : 1;
            int lost = 0;
            for (int i = 0; i < ranges; i++) {
                lost = Math.max(lost, placement.naturalOfRange(i).countIn(datacenter));
            }
            if (lost > 0) {
                all.add(new Replicas(group, lost, placement.naturalOfRange(0).size() - lost));
            }
        }
        return all;
    }

    /// The groups whose replication still names the data centre, and that have replicas elsewhere.
    List<ReplicationGroup> groupsToWithdraw() {
        return state.schema().groups().stream()
                .filter(group ->
                        !group.isSystem()
                                && group.replication().factorIn(datacenter) > 0
                                && OperationChecks.hasReplicas(
                                        state.ring(),
                                        group.replication().withFactorIn(datacenter, 0)))
                .toList();
    }

    /// The lost nodes of the data centre that have yet to be removed.
    List<ClusterNode> lostNodes() {
        return state.nodesIn(datacenter).stream()
                .filter(node -> state.operations().isFailedOver(node.hostId()))
                .toList();
    }

    /// Whether the data centre has to be declared lost, for the first time or again.
    boolean isUndeclared() {
        Failover failover = state.operations().failovers().get(datacenter);
        return failover == null
                || failover.isReturning()
                || lostNodes().size() < state.nodesIn(datacenter).size();
    }

    /// Whether no step is left of a failover that has been declared.
    public boolean isFailedOver() {
        return lostNodes().isEmpty() && !isWithdrawing();
    }

    /// Whether a group is still moving away from the data centre.
    boolean isWithdrawing() {
        return state.relocations().values().stream()
                        .anyMatch(each -> each.before().factorIn(datacenter) > 0)
                && isRelocating();
    }

    /// Whether a group is still moving from or to the data centre.
    boolean isRelocating() {
        return state.relocations().entrySet().stream()
                .anyMatch(each -> {
                    ReplicationGroup group =
                            Objects.requireNonNull(state.schema().group(each.getKey()));
                    return each.getValue().before().factorIn(datacenter)
                            != group.replication().factorIn(datacenter);
                });
    }
}
