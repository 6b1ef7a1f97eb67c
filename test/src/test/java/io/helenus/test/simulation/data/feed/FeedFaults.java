package io.helenus.test.simulation.data.feed;

import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;

/// Faults that aim at change feeds, in addition to the general ones. Each scenario has its own choice of them.
final class FeedFaults {
    /// Within what the clock guard tolerates.
    private static final long LEAD_MICROS_MAX = 8_000_000;

    private static final long STEP_MICROS_MAX = 1_000_000;

    private final DataCluster cluster;
    private final Simulation simulation;
    private final boolean stepsClocks;
    private final boolean delaysWrites;
    private final boolean killsCoordinators;
    private boolean isOn;
    private boolean isKilling;

    FeedFaults(DataCluster cluster) {
        this.cluster = cluster;
        simulation = cluster.simulation;
        stepsClocks = simulation.happens(0.6);
        delaysWrites = simulation.happens(0.5);
        killsCoordinators = simulation.happens(0.5);
        cluster.observe(this::sent);
    }

    void begin() {
        isOn = true;
        if (stepsClocks) {
            stepClock();
        }
        if (delaysWrites) {
            // A reader then skips a coordinator whose write is on its way and can still succeed.
            cluster.breakConnections((_, message) ->
                    isSlowPhase()
                            && message.verb() == Verb.CHANGE_DRAIN
                            && simulation.happens(0.3));
            cluster.setDelays(message ->
                    isSlowPhase() && isWrite(message)
                            ? simulation.between(420 * MILLI, 490 * MILLI)
                            : 0);
        }
    }

    void end() {
        isOn = false;
        cluster.breakConnections((_, _) -> false);
        cluster.setDelays(_ -> 0);
    }

    private boolean isSlowPhase() {
        return simulation.nowNanos() / SECOND % 4 == 0;
    }

    private void stepClock() {
        if (isOn) {
            // The clocks run fast, so that a step often takes one ahead of the change clocks.
            long lead = Math.min(simulation.nowNanos() / 1_000 / 3, LEAD_MICROS_MAX);
            cluster.anyNode().setClock(lead - simulation.between(0, STEP_MICROS_MAX));
            simulation.after(simulation.spread(20 * MILLI, SECOND / 2), this::stepClock);
        }
    }

    /// Kills a coordinator when it begins a write or a commit, so that no other replica gets it.
    private void sent(DataNode by, DataNode to, Message message) {
        if (isOn
                && killsCoordinators
                && !isKilling
                && isWrite(message)
                && simulation.happens(0.02)) {
            isKilling = true;
            simulation.after(
                    0,
                    () -> {
                        by.kill(false);
                        cluster.network.loseAllFrom(by.index);
                        simulation.after(
                                simulation.spread(10 * MILLI, 2 * SECOND),
                                () -> {
                                    by.start();
                                    isKilling = false;
                                });
                    });
        }
    }

    private static boolean isWrite(Message message) {
        return message.verb() == Verb.WRITE && message.kind() == Message.Kind.REQUEST;
    }
}
