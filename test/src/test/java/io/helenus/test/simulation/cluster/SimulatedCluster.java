package io.helenus.test.simulation.cluster;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.node.options.ClusterOptions;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.test.simulation.cluster.growth.GrowthParts;
import io.helenus.test.simulation.cluster.model.ExtendedDraws;
import io.helenus.test.simulation.machine.Chance;
import io.helenus.test.simulation.machine.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The nodes of a scenario, and the replication of its keyspace.
public final class SimulatedCluster {
    public static final String KEYSPACE = "ks";
    public static final int NODES_MAX = 7;

    /// Every replication that the keyspace or a workload's table has had or may have had, as factors by data centre.
    public final List<Map<String, Integer>> replications = new ArrayList<>();

    /// What follows the name in `CREATE KEYSPACE`.
    public String keyspaceOptions;

    /// These apply at a node's next start.
    public int segmentBytes;

    public long memtableBytes;
    public double stallProbability;
    public UnaryOperator<ClusterOptions> options = UnaryOperator.identity();
    private final Scenario scenario;
    private final List<SimulatedNode> all = new ArrayList<>();

    /// The initial numbers of nodes by data centre.
    public final Map<String, Integer> sizes = new TreeMap<>();

    /// New nodes are assigned to this many racks in turn.
    public int racks;

    /// Whether a node that has left the ring stays switched on, because a failback brings it back.
    public boolean keepsRemovedNodes;

    /// Whether the keyspace is created with factors that follow the number of nodes.
    private final boolean isAutomatic;

    private @Nullable ClusterState latest;

    SimulatedCluster(Scenario scenario) {
        this.scenario = scenario;
        Plan plan = scenario.plan;
        Chance chance = plan.chance("shape");
        boolean grows = GrowthParts.draw(plan);
        int nodes = grows ? chance.oneOf(1, 1, 1, 1, 2, 3) : drawNodes(plan, chance);
        int several = Math.min(nodes, chance.oneOf(2, 2, 3));
        int datacenters =
                plan.feature("data-centres", nodes > 3 ? 0.4 : nodes > 1 ? 0.15 : 0) ? several : 1;
        for (int i = 0; i < nodes; i++) {
            sizes.merge(
                    "dc" + (1 + (i < datacenters ? i : chance.nextInt(datacenters))),
                    1,
                    Integer::sum);
        }
        Map<String, Integer> factors = new TreeMap<>();
        sizes.forEach(
                (name, size) -> factors.put(name, Math.min(size, chance.oneOf(1, 2, 3, 3, 3, 3))));
        isAutomatic =
                !grows
                        && plan.seed >= ExtendedDraws.FIRST_GROWTH_SEED
                        && plan.feature("automatic-factor", 0.3);
        if (isAutomatic) {
            factors.replaceAll((name, _) -> Math.min(sizes.get(name), 3));
            replications.add(factors); // twice, because the model must expect a change at any time
            plan.exclude("simple-strategy");
        }
        replications.add(factors);
        keyspaceOptions =
                replicationClause(factors)
                        + (isAutomatic ? " AND auto_replication_factor = 3" : "");
        plan.trait("few-nodes", nodes <= 4);
        plan.trait("one-replica", total(factors) == 1);
        plan.trait("three-replicas", factors.containsValue(3));
        plan.trait("spare-nodes", nodes > total(factors));
        racks = plan.feature("racks", 0.3) ? plan.chance("rack count").oneOf(2, 3) : 1;
        boolean isTiny = plan.feature("tiny-buffers", 0.3);
        segmentBytes = isTiny ? 32 << 10 : 128 << 10;
        memtableBytes = isTiny ? 1 << 20 : 32 << 20;
        boolean _ = plan.feature("fragments", 0.2);
        stallProbability =
                plan.feature("thread-stalls", 0.4) ? plan.chance("stalls").oneOf(0.002, 0.02) : 0;
    }

    private static int drawNodes(Plan plan, Chance chance) {
        return plan.isSmall
                ? chance.oneOf(1, 2, 2, 2, 3, 3, 3, 3, 3, 4)
                : chance.oneOf(1, 2, 3, 3, 3, 3, 3, 4, 4, 4, 4, 5, 5, 6, NODES_MAX);
    }

    void create() {
        long distance = scenario.plan.chance("distance").spread(MILLI, 40 * MILLI);
        scenario.world.network.setDistance(
                (from, to) -> crossesDatacenters(from, to) ? distance : 0);
        found(sizes);
        scenario.cql.define("CREATE KEYSPACE " + KEYSPACE + keyspaceOptions);
        scenario.events.add("nodes %s, replication %s".formatted(sizes, replications.getFirst()));
    }

    /// Starts a new cluster with these numbers of nodes by data centre. Earlier nodes must have been retired.
    public void found(Map<String, Integer> counts) {
        latest = null;
        all.forEach(SimulatedNode::endOutage);
        counts.forEach((datacenter, count) -> {
            for (int i = 0; i < count; i++) {
                add(datacenter).start();
                awaitServing();
            }
        });
        if (scenario.plan.isSmall) {
            scenario.world.await(3 * SECOND, () -> serving().stream().allMatch(this::seesAllUp));
        } else {
            scenario.world.sleep(3 * SECOND); // for gossip
        }
    }

    private boolean seesAllUp(SimulatedNode node) {
        return node.node().gossip().toCompletableFuture().join().live().size()
                == nodes().size() - 1;
    }

    public void awaitServing() {
        scenario.await(
                "node does not start",
                () ->
                        nodes().stream()
                                .filter(each -> !each.isServing())
                                .findFirst()
                                .map(each -> each + " " + each.lastExit())
                                .orElse(null));
    }

    /// A new host, which has yet to be started.
    public SimulatedNode add(String datacenter) {
        return add(all.size() + 1, datacenter, "rack" + (1 + all.size() % racks));
    }

    public SimulatedNode add(String datacenter, String rack) {
        return add(all.size() + 1, datacenter, rack);
    }

    /// A new host in the rack of another.
    public SimulatedNode addBeside(SimulatedNode other) {
        return add(all.size() + 1, other.datacenter, other.rack);
    }

    public SimulatedNode addReplacement(SimulatedNode dead, boolean atSameAddress) {
        SimulatedNode added =
                add(
                        atSameAddress ? dead.addressNumber() : all.size() + 1,
                        dead.datacenter,
                        dead.rack);
        added.settings.put("replace_address", dead.address());
        added.settings.put("replace_accept_data_loss", "true");
        return added;
    }

    private SimulatedNode add(int addressNumber, String datacenter, String rack) {
        all.add(
                new SimulatedNode(
                        scenario, "node" + (all.size() + 1), addressNumber, datacenter, rack));
        return all.getLast();
    }

    /// Retires a node that is no longer in the ring, so that its absence excuses nothing.
    public void forget(SimulatedNode node) {
        node.retire();
        node.endOutage();
    }

    /// All that are not retired, up or down.
    public List<SimulatedNode> nodes() {
        return all.stream().filter(each -> !each.isRetired()).toList();
    }

    public List<SimulatedNode> serving() {
        return all.stream().filter(SimulatedNode::isServing).toList();
    }

    /// One that serves, if any does.
    public SimulatedNode anyNode(Chance chance) {
        List<SimulatedNode> serving = serving();
        return chance.pick(serving.isEmpty() ? nodes() : serving);
    }

    public @Nullable SimulatedNode nodeOf(Host host) {
        for (SimulatedNode node : all) {
            if (node.host.equals(host)) {
                return node;
            }
        }
        return null;
    }

    /// Whether both hosts are nodes, of different data centres.
    public boolean crossesDatacenters(Host from, Host to) {
        SimulatedNode sender = nodeOf(from);
        SimulatedNode receiver = nodeOf(to);
        return sender != null && receiver != null && !sender.datacenter.equals(receiver.datacenter);
    }

    /// The latest metadata that any serving node has had.
    public ClusterState state() {
        for (SimulatedNode each : all) {
            ClusterState known = each.isServing() ? each.node().cluster().current() : null;
            if (known != null && (latest == null || known.epoch() > latest.epoch())) {
                latest = known;
                recordAutomaticFactors();
            }
        }
        return latest;
    }

    private void recordAutomaticFactors() {
        KeyspaceSchema keyspace = isAutomatic ? latest.schema().keyspace(KEYSPACE) : null;
        if (keyspace != null && keyspace.replication().isAutomatic()) {
            Map<String, Integer> factors = factorsOf(ReplicationGroup.of(keyspace));
            if (!factors.equals(replications.getLast())) {
                replications.add(factors);
            }
        }
    }

    /// After all nodes have returned to older copies.
    public void forgetState() {
        latest = null;
    }

    /// Whether no token range is moving.
    public boolean isStable() {
        ClusterState state = state();
        return state.relocations().isEmpty()
                && state.operations().inProgress().isEmpty()
                && state.nodes().values().stream()
                        .allMatch(each -> each.state() == NodeState.NORMAL);
    }

    /// The numbers of nodes in the ring by data centre, without those that join or leave.
    public Map<String, Integer> ringSizes() {
        Map<String, Integer> counts = new TreeMap<>();
        state().nodes().values().stream()
                .filter(each -> each.state() == NodeState.NORMAL)
                .forEach(each -> counts.merge(each.location().dataCenter(), 1, Integer::sum));
        return counts;
    }

    /// Whether some replica lacks restored rows, so that another may have their only copy.
    public boolean isRestoring() {
        return state().schema().keyspace(KEYSPACE).tables().values().stream()
                .anyMatch(table ->
                        table.isBeingRestored()
                                || table.restore() != null
                                        && table.restore().parallel().lagging().keySet().stream()
                                                .anyMatch(state().nodes()::containsKey));
    }

    /// The keyspace's group, and those of its tables with fixed factors of their own.
    public List<ReplicationGroup> groups() {
        return state().schema().groups().stream()
                .filter(group -> group.keyspace().name().equals(KEYSPACE))
                .filter(group -> group.owner() == null || !group.replication().isAutomatic())
                .toList();
    }

    /// The keyspace's current factors by data centre.
    public Map<String, Integer> factors() {
        return factorsOf(groups().getFirst());
    }

    /// `SimpleStrategy` is drawn only with one data centre.
    public static Map<String, Integer> factorsOf(ReplicationGroup group) {
        Map<String, Integer> factors = new TreeMap<>();
        group.replication()
                .options()
                .forEach((name, value) -> {
                    if (!name.equals("sloppy_quorum")) {
                        factors.put(
                                name.replace("replication_factor", "dc1"), Integer.parseInt(value));
                    }
                });
        return factors;
    }

    /// Whether a data centre has fewer nodes than replicas.
    public boolean lacksNodes() {
        return groups().stream().anyMatch(this::lacksNodes);
    }

    public boolean lacksNodes(ReplicationGroup group) {
        Map<String, Integer> counts = ringSizes();
        return factorsOf(group).entrySet().stream()
                .anyMatch(factor -> factor.getValue() > counts.getOrDefault(factor.getKey(), 0));
    }

    /// The lowest total replication factor so far.
    public int leastReplicas() {
        return replications.stream().mapToInt(SimulatedCluster::total).min().orElseThrow();
    }

    public static int total(Map<String, Integer> factors) {
        return factors.values().stream().mapToInt(Integer::intValue).sum();
    }

    public static String replicationClause(Map<String, Integer> factors) {
        return " WITH replication = " + replicationMap(factors);
    }

    public static String replicationMap(Map<String, Integer> factors) {
        return factors.entrySet().stream()
                .map(each -> ", '%s': %d".formatted(each.getKey(), each.getValue()))
                .collect(Collectors.joining("", "{'class': 'NetworkTopologyStrategy'", "}"));
    }
}
