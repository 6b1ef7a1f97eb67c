package io.helenus.test.simulation.cluster.directed.transactions;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.replication.transaction.TransactionStatistics;
import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.directed.ScriptedFaults;
import java.util.concurrent.atomic.AtomicInteger;

/// Stops a coordinator in the middle of a transaction or a logged batch.
final class Interruptions {
    /// @param isCut false if the write has needed fewer requests
    record Outcome(boolean isCut, boolean isAcknowledged) {}

    private Interruptions() {}

    /// Only the coordinator's first requests arrive.
    static Outcome killAfter(Script script, SimulatedNode coordinator, int requests, String write) {
        AtomicInteger left = new AtomicInteger(requests);
        try (var _ =
                script.faults.drop(frame ->
                        frame.from().equals(coordinator.host)
                                && left.getAndAdd(
                                                frame.isRequest(
                                                                Verb.PAXOS,
                                                                Verb.WRITE,
                                                                Verb.BATCH_LOG)
                                                        ? -1
                                                        : 0)
                                        <= 0)) {
            var response = script.send(coordinator, QUORUM, write);
            script.world.await(SECOND, () -> left.get() <= 0);
            script.sleep(10 * MILLI);
            coordinator.kill();
            return new Outcome(left.get() <= 0, response.join().isOk());
        }
    }

    /// Kills the coordinator after a step, and drops all Paxos requests from that step on, which holds recovery up.
    static ScriptedFaults.Fault killAt(
            Script script, SimulatedNode coordinator, Event step, String transaction) {
        TransactionStatistics steps = coordinator.node().transactions().statistics();
        long before = steps.count(step);
        ScriptedFaults.Fault fault =
                script.faults.drop(
                        frame -> frame.isRequest(Verb.PAXOS) && steps.count(step) > before);
        var _ = script.send(coordinator, QUORUM, transaction);
        script.await("the transaction is " + step, 1, () -> steps.count(step) > before);
        coordinator.kill();
        return fault;
    }

    static boolean isRecovered(Script script) {
        return script.cluster.serving().stream()
                .allMatch(node ->
                        script.inside(node, node.node().transactions()::watchedPartitions) == 0);
    }

    static void awaitRecovery(Script script, int secondsMax) {
        script.await("no lock or record is left", secondsMax, () -> isRecovered(script));
    }
}
