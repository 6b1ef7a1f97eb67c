package io.helenus.test.simulation.cluster.growth;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.model.Observation;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.machine.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The clients of up to three [KeyedTable]s: one that follows its keyspace, one with its own replication, and one of the DynamoDB API.
final class GrowthWorkload extends Workload {
    static final String OWN_TABLE = SimulatedCluster.KEYSPACE + ".own";

    /// Above the sum of all tables' probabilities, so that a small scenario draws it too.
    private static final double ALWAYS = 100;

    private static final int FIRST_ROWS = 10;

    final List<KeyedTable> tables = new ArrayList<>();

    private final double weakShare;
    private long lastTimestamp;

    GrowthWorkload(Scenario scenario) {
        super(scenario, GrowthParts.NAME, ALWAYS);
        Chance chance = scenario.plan.chance("growth factors");
        int nodes = SimulatedCluster.total(scenario.cluster.sizes);
        boolean isFixed = feature("fixed-factor", 0.3);
        scenario.cluster.keyspaceOptions =
                isFixed
                        ? SimulatedCluster.replicationClause(
                                Map.of("dc1", chance.nextInt(1, nodes + 1)))
                        : "";
        tables.add(cqlTable(table, !isFixed, Map.of()));
        if (feature("own-factor", 0.5)) {
            int target = chance.oneOf(0, 0, 2, 3);
            int factor = target == 0 ? chance.nextInt(1, nodes + 1) : Math.min(nodes, target);
            String replication = replication(factor, target);
            tables.add(cqlTable(OWN_TABLE, target > 0, Map.of("replication", replication)));
        }
        if (feature("growth-items", 0.4)) {
            tables.add(new ItemTable(scenario));
        }
        weakShare = feature("writes-at-one", 0.4) ? 0.4 : 0;
    }

    /// As the option of a table.
    ///
    /// @param target 0 for a fixed factor
    static String replication(int factor, int target) {
        return "{'class': 'NetworkTopologyStrategy', 'dc1': %d%s}"
                .formatted(
                        factor,
                        target == 0
                                ? ""
                                : ", '%s': %d".formatted(ReplicationParams.AUTO_FACTOR, target));
    }

    CqlTable cqlTable(String name, boolean isAutomatic, Map<String, String> ownOptions) {
        return new CqlTable(
                scenario,
                name,
                isAutomatic,
                () -> {
                    Map<String, String> all = new TreeMap<>(options);
                    all.putAll(ownOptions);
                    return all.isEmpty() ? "" : withClause(all);
                },
                least -> {
                    lastTimestamp = Math.max(lastTimestamp + 1, least);
                    return lastTimestamp;
                });
    }

    @Override
    protected String columns() {
        throw new UnsupportedOperationException("Each KeyedTable creates itself");
    }

    @Override
    public int partitions() {
        throw new UnsupportedOperationException("Each KeyedTable checks itself");
    }

    /// Leaves a wide SSTable with rows and a narrow one with a deletion, which a cleanup may treat differently.
    @Override
    public void begin() {
        Chance chance = scenario.plan.chance("first rows");
        tables.forEach(KeyedTable::create);
        scenario.world.await(
                10 * SECOND,
                () ->
                        scenario.cluster.nodes().stream()
                                .allMatch(node ->
                                        node.node().cluster().epoch()
                                                == scenario.cluster.state().epoch()));
        for (KeyedTable each : tables) {
            for (int row = 0; row < FIRST_ROWS; row++) {
                each.insert(QUORUM, chance);
            }
        }
        if (chance.happens(0.8)) {
            flush();
            tables.forEach(each -> each.delete(QUORUM, chance));
            flush();
        }
    }

    private void flush() {
        scenario.cluster.serving().forEach(node -> scenario.admin.post(node, "/v1/flush"));
    }

    @Override
    public void act(Chance chance) {
        KeyedTable chosen = chance.pick(tables);
        ConsistencyLevel level = chance.happens(weakShare) ? ONE : QUORUM;
        switch (chance.nextInt(6)) {
            case 0 -> chosen.delete(level, chance);
            case 1, 2 -> chosen.insert(level, chance);
            default -> chosen.read(chance);
        }
    }

    @Override
    public void settle() {
        for (SimulatedNode node : scenario.cluster.nodes()) {
            scenario.await(
                    "repair fails",
                    () -> scenario.admin.post(node, "/v1/repair?primary=true").error());
        }
    }

    @Override
    public void verify(Observation observation) {
        tables.forEach(KeyedTable::verify);
    }
}
