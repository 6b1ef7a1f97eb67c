package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.cluster.rows.RowWorkload;
import io.helenus.test.simulation.cluster.serial.LwtWorkload;
import io.helenus.test.simulation.cluster.serial.TransactionWorkload;
import io.helenus.test.simulation.machine.Chance;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Kills a node after each metadata entry of an operation that takes steps, while the simulation's clients and history checkers run
/// plain reads and writes, LWTs and transactions.
@ExtendWith(Directed.class)
final class StepCrashTest {
    private static final int ROWS = 60;

    enum Victim {
        /// Proposes the entries, and so leads the metadata log: the joining or leaving node, or the coordinator of a removal.
        DRIVER,
        /// A metadata member that sends or receives ranges.
        PEER
    }

    private boolean hasEnded;

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"BOOTSTRAP, DRIVER", "BOOTSTRAP, PEER"})
    void aJoinKeepsAllHistoriesValid(OperationKind kind, Victim victim, Script script)
            throws Exception {
        run(kind, victim, script);
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({
        "REPLACEMENT, DRIVER",
        "REPLACEMENT, PEER",
        "DECOMMISSION, DRIVER",
        "DECOMMISSION, PEER",
        "REMOVAL, DRIVER",
        "REMOVAL, PEER"
    })
    void theOtherOperationsDoToo(OperationKind kind, Victim victim, Script script)
            throws Exception {
        run(kind, victim, script);
    }

    private void run(OperationKind kind, Victim victim, Script script) throws Exception {
        script.settings.put("handover_steps", "3");
        script.start(kind == OperationKind.BOOTSTRAP ? 3 : 4);
        script.insert(script.node(0), QUORUM, ROWS);
        Scenario scenario = script.scenario;
        List<Workload> workloads =
                List.of(
                        new RowWorkload(scenario),
                        new LwtWorkload(scenario),
                        new TransactionWorkload(scenario));
        for (Workload workload : workloads) {
            workload.begin();
            scenario.start(workload.name + " clients", () -> runClients(script, workload));
        }
        script.sleep(3 * SECOND);

        Disturbance movement = scenario.health.begin(Disturbance.Kind.MOVEMENT, null);
        SimulatedNode peer = script.node(1);
        SimulatedNode driver = begin(kind, script);
        int halfway = killAfterEachEntry(script, victim == Victim.DRIVER ? driver : peer);
        assertThat(halfway).as("crashes between the first and the last switch").isGreaterThan(2);
        script.topology.awaitMovement();
        script.startAll();
        movement.end();
        hasEnded = true;

        workloads.forEach(Workload::stopClients);
        for (Workload workload : workloads) {
            workload.settle();
            workload.verifyNow(QUORUM);
        }
        assertThat(script.execute(QUORUM, "SELECT k FROM kv")).hasSize(ROWS);
    }

    private void runClients(Script script, Workload workload) {
        while (!hasEnded) {
            Chance own = script.chance.split();
            script.scenario.start(
                    workload.name + " request", () -> workload.asClient(() -> workload.act(own)));
            script.sleep(script.chance.spread(20 * MILLI, 600 * MILLI));
        }
    }

    /// @return the driver
    private static SimulatedNode begin(OperationKind kind, Script script) {
        SimulatedNode last = script.nodes().getLast();
        if (kind == OperationKind.BOOTSTRAP) {
            return script.topology.beginBootstrap();
        }
        if (kind == OperationKind.DECOMMISSION) {
            var _ = script.topology.beginDecommission(last);
            return last;
        }
        script.scenario.losses.anyWrite(last);
        script.stop(last);
        last.retire();
        if (kind == OperationKind.REPLACEMENT) {
            SimulatedNode added = script.cluster.addReplacement(last, false);
            added.start();
            return added;
        }
        Json.Members dead = Json.object().put("host_id", last.hostId().toString());
        var _ =
                script.fork(
                        () -> script.scenario.admin.post(script.node(0), "/v1/removenode", dead));
        return script.node(0);
    }

    /// @return how many of the crashes met an operation that was partly done
    private static int killAfterEachEntry(Script script, SimulatedNode victim) {
        script.awaitMoment("the first entry", () -> script.cluster.state().nextToMove() != null);
        int halfway = 0;
        for (ClusterState state = script.cluster.state();
                state.nextToMove() != null;
                state = script.cluster.state()) {
            halfway += state.isPartlyHandedOver(state.nextToMove()) ? 1 : 0;
            victim.kill();
            script.sleep(script.chance.spread(MILLI, 2 * SECOND));
            victim.start();
            long epoch = state.epoch();
            script.awaitMoment("the next entry", () -> script.cluster.state().epoch() > epoch);
        }
        return halfway;
    }
}
