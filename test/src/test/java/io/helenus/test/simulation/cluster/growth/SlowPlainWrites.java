package io.helenus.test.simulation.cluster.growth;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.schema.options.TransactionalMode;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Enables transactions on a table while a node with a longer timeout than the others coordinates slow writes at `ONE`. Once the table
/// is transactional, every serial read must see those that were acknowledged.
final class SlowPlainWrites implements Part {
    private static final int ROWS = 10;

    private final Scenario scenario;
    private final SimulatedCluster cluster;
    private final Resizing resizing;

    SlowPlainWrites(Scenario scenario, Resizing resizing) {
        this.scenario = scenario;
        this.resizing = resizing;
        cluster = scenario.cluster;
        Plan plan = scenario.plan;
        // The coordinator must not be a replica of all rows.
        boolean isPossible = plan.has("to-5") && !plan.has("shrink");
        plan.procedure("slow-plain-writes", isPossible ? 0.9 : 0, this::run);
    }

    private void run(Step step) {
        step.awaitOthers(Set.of());
        resizing.awaitSettled();
        if (cluster.nodes().size() <= 3) {
            return;
        }
        scenario.cql.define(
                "CREATE TABLE IF NOT EXISTS ks.activated (k int PRIMARY KEY, v int) WITH replication = "
                        + GrowthWorkload.replication(3, 0));
        SimulatedNode coordinator = step.chance.pick(cluster.nodes());
        coordinator.settings.put("write_request_timeout", "15s");
        coordinator.shutDown();
        coordinator.start();
        resizing.awaitSettled();
        scenario.world.sleep(3 * SECOND); // for gossip

        Map<Integer, Query> writes = sendSlowly(step, coordinator);
        scenario.cql.define("ALTER TABLE ks.activated WITH transactional_mode = 'full'");
        scenario.await(
                "unfinished step",
                () ->
                        mode() == TransactionalMode.FULL && haveEnded(writes)
                                ? null
                                : "the table is " + mode());
        writes.forEach((key, write) -> {
            if (write.access.isAcknowledged()) {
                cluster.nodes().forEach(node -> requireRow(node, key, write));
            }
        });
        step.exercised("the table is transactional");
    }

    private TransactionalMode mode() {
        return cluster.state().schema().table("ks", "activated").options().transactionalMode();
    }

    private static boolean haveEnded(Map<Integer, Query> writes) {
        return writes.values().stream().allMatch(write -> write.access.end() < Long.MAX_VALUE);
    }

    /// Each write reaches one other node, and late.
    private Map<Integer, Query> sendSlowly(Step step, SimulatedNode coordinator) {
        List<Long> delays = new ArrayList<>();
        MessageFilter filter =
                frame -> {
                    if (!frame.isRequest(Verb.WRITE) || !frame.from().equals(coordinator.host)) {
                        return MessageFilter.DELIVER;
                    }
                    return delays.isEmpty() ? MessageFilter.DROP : delays.removeLast();
                };
        Disturbance slow = scenario.health.begin(Disturbance.Kind.NETWORK, null);
        scenario.world.network.filters.add(filter);
        Map<Integer, Query> writes = new TreeMap<>();
        for (int key = 0; key < ROWS; key++) {
            Query write =
                    new Query(
                                    ConsistencyLevel.ONE,
                                    "INSERT INTO ks.activated (k, v) VALUES (?, 0)",
                                    key)
                            .via(coordinator);
            writes.put(key, write);
            delays.add(step.chance.nextLong(SECOND, 12 * SECOND));
            scenario.start("slow write", () -> scenario.cql.execute(write));
            scenario.world.sleep(30 * MILLI);
        }
        scenario.world.network.filters.remove(filter);
        scenario.start(
                "slow writes",
                () -> {
                    scenario.world.sleep(12 * SECOND);
                    slow.end();
                });
        return writes;
    }

    private void requireRow(SimulatedNode node, int key, Query write) {
        String select = "SELECT v FROM ks.activated WHERE k = ?";
        if (scenario.cql
                .insist(() -> new Query(ConsistencyLevel.SERIAL, select, key).via(node))
                .rows()
                .isEmpty()) {
            throw new Violation(
                    "lost write",
                    "a serial read through %s misses %s".formatted(node, write.access));
        }
    }
}
