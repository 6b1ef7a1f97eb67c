package io.helenus.test.simulation.cluster.procedure;

import static io.helenus.test.simulation.cluster.SimulatedCluster.KEYSPACE;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.maintenance.topology.TopologyOperator;
import io.helenus.engine.storage.SSTable;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.Disturbance.Kind;
import io.helenus.test.simulation.cluster.model.Health;
import io.helenus.test.simulation.cluster.operator.Configuration;
import io.helenus.test.simulation.machine.Chance;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/// Ring changes in a row, in which nodes regain ranges that they have lost; and those that `auto_balance` begins.
final class RingChanges implements Part {

    private static final String AUTO_BALANCE = "auto-balance";
    private static final String DISK_SIZE = "data_disk_usage_max_disk_size";
    private static final String BALLAST = KEYSPACE + ".ballast";
    private static final String CREATE_BALLAST =
            "CREATE TABLE IF NOT EXISTS " + BALLAST + " (k int PRIMARY KEY, v blob)";
    private static final int COLD_DAYS = 8;
    private static final int BALLAST_ROWS = 30;
    private static final int BALLAST_ROW_BYTES = 8000;

    private final Scenario scenario;
    private final SimulatedCluster cluster;
    private final Operator operator;

    RingChanges(Scenario scenario, Operator operator) {
        this.scenario = scenario;
        this.operator = operator;
        cluster = scenario.cluster;
        Plan plan = scenario.plan;

        plan.procedure("ring-churn", 0.04, this::churn);
        plan.procedure(AUTO_BALANCE, plan.has("spare-nodes") ? 0.06 : 0, this::balance);
        plan.procedure(
                "small-disks",
                plan.has("cold-storage") && !plan.has(AUTO_BALANCE) ? 0.12 : 0,
                this::growWithColdRows);
        Chance chance = plan.chance("stuck balancing");
        plan.trait("stuck-balancing", chance.nextBoolean());
        plan.trait("node-overtakes-balancing", chance.happens(0.7));
    }

    @Override
    public void configure(SimulatedNode node, Map<String, String> settings) {
        if (scenario.plan.has(AUTO_BALANCE)) {
            settings.put("auto_balance", "true");
            settings.put("auto_balance_interval", "2s");
        }
    }

    private void churn(Step step) {
        operator.begin(step);
        for (int round = 0; round < 2 && !cluster.lacksNodes(); round++) {
            SimulatedNode old = step.chance.pick(cluster.nodes());
            operator.addBeside(step, old);
            step.sleep(2 * SECOND, 25 * SECOND); // automatic cleanup begins after 10 s
            operator.decommission(step, step.chance.oneOf(old, cluster.nodes().getLast()));
            step.exercised("one node has joined, and one has left");
        }
    }

    /// One disk becomes much smaller than the others.
    private void balance(Step step) {
        operator.begin(step);
        // Balancing ignores an excess below 1 % of a disk.
        scenario.cql.define(CREATE_BALLAST);
        writeBallast(step.chance, 1);
        writeBallast(step.chance, 2);
        SimulatedNode small = step.chance.pick(cluster.nodes());
        Disturbance movement = scenario.health.begin(Kind.MOVEMENT, null);
        cluster.nodes().forEach(node -> setDiskSize(node, node.equals(small) ? "3MiB" : "12MiB"));
        step.log("the disk of " + small + " shrinks");
        for (long end = scenario.world.now() + 40 * SECOND;
                scenario.world.now() < end && cluster.isStable(); ) {
            scenario.world.sleep(5 * MILLI);
        }
        if (!cluster.state().group().isEmpty()) {
            step.exercised("balancing begins");
            if (scenario.plan.has("stuck-balancing")) {
                fillReceiver(step);
            }
        }
        resetDiskSizes();
        scenario.world.sleep(
                Health.RECOVERY_NANOS); // for gossip, so that no further balancing begins
        operator.awaitStable();
        movement.end();
        scenario.cql.define("DROP TABLE IF EXISTS " + BALLAST);
    }

    private void resetDiskSizes() {
        cluster.nodes().forEach(node -> setDiskSize(node, "1024GiB"));
    }

    /// A node joins whose disk is smaller than its share of the cold rows.
    private void growWithColdRows(Step step) {
        operator.beginAlone(step);
        scenario.cql.define(
                CREATE_BALLAST
                        + " WITH cold_storage = {'after': '1d'} AND compaction = "
                        + Configuration.compaction("TimeWindow"));
        int rows = 0;
        for (int day = 1; day <= COLD_DAYS; day++) {
            rows += writeBallast(step.chance, day);
        }
        operator.repairAll();
        cluster.nodes().forEach(node -> operator.insist(node, "/v1/cold-storage/move"));
        UUID id = cluster.state().schema().table(KEYSPACE, "ballast").id();
        if (cluster.nodes().stream()
                .allMatch(node ->
                        node.node().storage().table(id).sstables().stream()
                                .allMatch(SSTable::isCold))) {
            cluster.nodes().forEach(node -> setDiskSize(node, "1MiB"));
            scenario.world.sleep(
                    Health.RECOVERY_NANOS); // tokens are allocated by the sizes in gossip
            SimulatedNode added = cluster.addBeside(cluster.anyNode(step.chance));
            added.settings.put(DISK_SIZE, "1MiB");
            operator.join(step, added);
            step.exercised("the cold rows have moved");
            resetDiskSizes();
            checkBallast(added, rows);
        }
        scenario.cql.define("DROP TABLE IF EXISTS " + BALLAST);
    }

    /// The rows were repaired, so every replica must have them. At `ONE` the node reads its own copy.
    private void checkBallast(SimulatedNode node, int acknowledged) {
        String count = "SELECT count(*) FROM " + BALLAST;
        var rows =
                scenario.cql.insist(() -> new Query(ConsistencyLevel.ONE, count).via(node)).rows();
        if ((long) rows.getFirst().get("count") < acknowledged) {
            throw new Violation(
                    "lost cold rows", "%s counts %s of %s".formatted(node, rows, acknowledged));
        }
    }

    private void setDiskSize(SimulatedNode node, String size) {
        node.settings.put(DISK_SIZE, size);
        operator.insist(node, "/v1/guardrails?" + DISK_SIZE + "=" + size);
    }

    /// @param day of the timestamps, since 1970
    /// @return the number of acknowledged rows
    private int writeBallast(Chance chance, int day) {
        int acknowledged = 0;
        for (int k = 0; k < BALLAST_ROWS; k++) {
            byte[] value = new byte[BALLAST_ROW_BYTES];
            chance.nextBytes(value);
            Query insert =
                    new Query(
                                    ConsistencyLevel.ONE,
                                    "INSERT INTO " + BALLAST + " (k, v) VALUES (?, ?)",
                                    day * BALLAST_ROWS + k,
                                    ByteBuffer.wrap(value))
                            .timestamp(TimeUnit.DAYS.toMicros(day));
            acknowledged += scenario.cql.execute(insert).isOk() ? 1 : 0;
        }
        cluster.nodes()
                .forEach(node -> operator.insist(node, "/v1/flush?keyspace=ks&tables=ballast"));
        return acknowledged;
    }

    /// The balancing cannot finish. It must back out by itself, or yield to a new node.
    private void fillReceiver(Step step) {
        ClusterState state = cluster.state();
        Set<UUID> receivers = TopologyOperator.receivers(state, state.group().getFirst());
        SimulatedNode node =
                step.chance.pick(
                        cluster.nodes().stream()
                                .filter(each ->
                                        receivers.isEmpty() || receivers.contains(each.hostId()))
                                .toList());
        Disturbance full = scenario.health.begin(Kind.FULL_DISK, node);
        setDiskSize(node, "1024GiB");
        node.disk.setUsableBytes(FullNode.NEARLY_FULL_BYTES);
        step.log("the disk of " + node + " stays nearly full");
        step.sleep(10 * SECOND, 40 * SECOND);
        step.log("the balancing " + (cluster.isStable() ? "has ended" : "is stuck"));
        if (scenario.plan.has("node-overtakes-balancing")) {
            operator.insist(cluster.anyNode(step.chance), "/v1/automation/pause");
            resetDiskSizes();
            operator.addBeside(step, node);
            operator.insist(cluster.anyNode(step.chance), "/v1/automation/resume");
        }
        operator.awaitStable();
        node.disk.setUsableBytes(FullNode.EMPTY_BYTES);
        full.end();
    }
}
