package io.helenus.test.simulation.data;

import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Message.Kind;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.Simulation;
import org.jspecify.annotations.Nullable;

/// Waits for a replica to vote on a conditional write, takes its power away, and then ends the process that has counted
/// the vote, as soon as its client has an answer. What the vote has decided must be found all the same by those that are
/// left.
final class VoteAmbush {
    private static final long PATIENCE_NANOS = SECOND / 4;

    private final Simulation simulation;
    private boolean isSet;
    private @Nullable DataNode counting;

    VoteAmbush(Simulation simulation) {
        this.simulation = simulation;
    }

    void set() {
        isSet = true;
    }

    /// All runs again.
    void end() {
        isSet = false;
        counting = null;
    }

    void sent(DataNode from, DataNode to, Message message) {
        if (!isSet || message.verb() != Verb.PAXOS || message.kind() != Kind.RESPONSE) {
            return;
        }
        isSet = false;
        counting = to;
        simulation.after(
                simulation.between(0, 3 * MILLI),
                () -> {
                    if (counting == to) {
                        from.kill(true);
                        simulation.after(simulation.between(0, 20 * MILLI), from::start);
                    }
                });
        simulation.after(
                PATIENCE_NANOS,
                () -> {
                    if (counting == to) {
                        counting = null;
                    }
                });
    }

    /// A node has told its client what has become of a request.
    void answered(DataNode by) {
        if (by == counting) {
            counting = null;
            simulation.after(
                    0,
                    () -> {
                        by.kill(simulation.random.nextBoolean());
                        simulation.after(simulation.between(SECOND / 4, 2 * SECOND), by::start);
                    });
        }
    }
}
