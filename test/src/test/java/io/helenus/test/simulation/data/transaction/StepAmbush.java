package io.helenus.test.simulation.data.transaction;

import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;

/// Kills or pauses a node right after one of the requests that it sends for Paxos, whether as the coordinator of a
/// transaction or to recover one. A pause outlasts the node's locks.
final class StepAmbush implements DataCluster.Observer {
    private final Simulation simulation;
    private final long meanRequests;
    private long requestsLeft; // 0 while it is off

    StepAmbush(DataCluster cluster) {
        simulation = cluster.simulation;
        meanRequests = simulation.spread(50, 400);
        cluster.observe(this);
    }

    static boolean isStep(Message message) {
        return message.kind() == Message.Kind.REQUEST
                && (message.verb() == Verb.PAXOS || message.verb() == Verb.WRITE);
    }

    void begin() {
        requestsLeft = simulation.between(1, 2 * meanRequests);
    }

    void end() {
        requestsLeft = 0;
    }

    @Override
    public void sent(DataNode by, DataNode to, Message message) {
        if (requestsLeft > 0 && isStep(message) && --requestsLeft == 0) {
            begin();
            simulation.after(
                    simulation.happens(0.5) ? 0 : simulation.between(0, 3 * MILLI),
                    () -> strike(by));
        }
    }

    private void strike(DataNode node) {
        if (simulation.happens(0.4)) {
            node.pause(simulation.between(SECOND / 2, 2 * SECOND));
        } else {
            node.kill(simulation.random.nextBoolean());
            simulation.after(simulation.spread(MILLI, SECOND), node::start);
        }
    }
}
