package io.helenus.test.simulation.cluster.operator;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.Handover;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.model.ExtendedDraws;
import io.helenus.test.simulation.machine.Chance;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Makes ring changes hand their token ranges over in steps, and interrupts them halfway.
public final class Handovers implements Part {
    private static final String STEPS = "steps";
    private static final String PAUSE = "pause-handover";

    private final Scenario scenario;
    private final SimulatedCluster cluster;
    private int pauses;

    /// Call it after the draws of the ring changes.
    public Handovers(Scenario scenario) {
        this.scenario = scenario;
        cluster = scenario.cluster;
        Plan plan = scenario.plan;
        if (plan.seed < ExtendedDraws.FIRST_HANDOVER_SEED) {
            return;
        }
        boolean hasOperation = plan.hasAny("bootstrap", "decommission", "replace", "remove");
        boolean hasProcedure = plan.hasAny("ring-churn", "dead-node", "lasting-full-disk");
        boolean hasSteps = plan.feature(STEPS, hasOperation || hasProcedure ? 0.75 : 0);
        double share = hasSteps && hasOperation ? 1 : 0;
        plan.action(PAUSE, 0.4 * share, 2, this::pause);
        plan.action("take-back", 0.45 * share, 2, this::takeBack);
        plan.action("step-crash", 0.45 * share, 3, this::crash);
        plan.action("lose-halfway", 0.35 * share, 1, this::lose);
    }

    @Override
    public void configure(SimulatedNode node, Map<String, String> settings) {
        if (scenario.plan.hasFeature(STEPS)) {
            int steps = scenario.plan.chance("step count").oneOf(2, 3, 3, 4);
            settings.put("handover_steps", String.valueOf(steps));
        }
    }

    /// A command that has failed may be committed later, or not at all.
    @Override
    public void begin() {
        if (scenario.plan.has(PAUSE)) {
            Chance chance = scenario.plan.chance("resumption");
            scenario.world.outside.start(
                    "resumption",
                    () -> {
                        while (!cluster.keepsRemovedNodes) {
                            scenario.world.sleep(2 * SECOND);
                            if (!cluster.serving().isEmpty()) {
                                resume(chance);
                            }
                        }
                    });
        }
    }

    /// Waits until the operation that goes first takes steps and meets a condition.
    ///
    /// @return its node; null if that does not happen soon
    private @Nullable ClusterNode awaitSubject(Predicate<Handover> condition) {
        long end = scenario.world.now() + scenario.plan.duration + 40 * SECOND;
        while (scenario.world.now() < end) {
            ClusterState state = cluster.state();
            ClusterNode subject = state.nextToMove();
            Handover handover = subject == null ? null : state.handoverOf(subject);
            if (handover != null && condition.test(handover)) {
                return subject;
            }
            if (subject == null
                    && scenario.world.now() > end - 35 * SECOND
                    && !scenario.part(TopologyChanges.class).hasCommands()) {
                break;
            }
            scenario.world.sleep(10 * MILLI);
        }
        return null;
    }

    private @Nullable ClusterNode awaitSwitch(Step step) {
        ClusterNode subject = awaitSubject(handover -> !handover.switched().isEmpty());
        step.sleep(MILLI, 4 * SECOND);
        return subject;
    }

    /// The cluster stays between two steps while the other operations and faults occur.
    private void pause(Step step) {
        ClusterNode subject =
                step.chance.happens(0.8) ? awaitSwitch(step) : awaitSubject(_ -> true);
        if (subject == null) {
            return;
        }
        pauses++;
        if (setPaused(step.chance, subject, true)) {
            step.exercised(subject + " is paused");
        }
        scenario.burst(step.chance);
        step.sleep(MILLI, 40 * SECOND);
        pauses--;
        resume(step.chance);
    }

    private void resume(Chance chance) {
        ClusterState state = cluster.state();
        for (ClusterNode node : state.nodes().values()) {
            Handover handover = state.handoverOf(node);
            if (pauses == 0 && handover != null && handover.isPaused()) {
                boolean _ = setPaused(chance, node, false);
            }
        }
    }

    private boolean setPaused(Chance chance, ClusterNode subject, boolean isPaused) {
        String path = isPaused ? "/v1/operations/pause" : "/v1/operations/resume";
        Json.Members node = Json.object().put("node", subject.hostId().toString());
        return scenario.admin.post(cluster.anyNode(chance), path, node).isOk();
    }

    private void takeBack(Step step) {
        ClusterNode subject = awaitSwitch(step);
        ClusterState state = cluster.state();
        ClusterNode node = subject == null ? null : state.node(subject.hostId());
        OperationKind kind = node == null ? null : OperationKind.of(state, node);
        if (kind != null) {
            scenario.part(TopologyChanges.class)
                    .abort(
                            step,
                            cluster.anyNode(step.chance),
                            kind.toString(),
                            node.hostId().toString());
        }
    }

    /// Kills a node right after an entry of the handover.
    private void crash(Step step) {
        for (int entries = step.chance.nextInt(1, 6); entries > 0; entries--) {
            long epoch = cluster.state().epoch();
            if (awaitSubject(_ -> cluster.state().epoch() > epoch) == null) {
                return;
            }
        }
        SimulatedNode node = step.chance.pick(cluster.nodes());
        step.exercised(node + " is killed at epoch " + cluster.state().epoch());
        node.hold();
        node.kill();
        step.sleep(MILLI, 20 * SECOND);
        node.release();
    }

    /// Destroys the node of the operation, or another one.
    private void lose(Step step) {
        ClusterNode subject = awaitSwitch(step);
        if (subject != null) {
            scenario.part(TopologyChanges.class)
                    .loseHalfway(step, step.chance.happens(0.6) ? subject.hostId() : null);
        }
    }
}
