package io.helenus.test.simulation.cluster.fault;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.metadata.ClusterListener;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.machine.World;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/// A node misses a schema change but not the writes that follow it, and then crashes.
public final class MetadataLag implements Part {
    private final Scenario scenario;

    public MetadataLag(Scenario scenario) {
        this.scenario = scenario;
        scenario.plan.action("metadata-lag", 0.08, 2, this::lagAndCrash);
    }

    /// Delays the entries of the metadata log on their way to a node.
    ///
    /// @param delay nanoseconds, or [MessageFilter#DROP]
    public static MessageFilter delayTo(SimulatedNode node, long delay) {
        return frame ->
                frame.verb() == Verb.METADATA && frame.to().equals(node.host)
                        ? delay
                        : MessageFilter.DELIVER;
    }

    /// Stalls a serving node at the end of each metadata change, as a busy machine may. It then uses the new schema, while
    /// its messages still carry the old epoch.
    ///
    /// @return ends the stall
    public static Runnable stallBeforeNewEpoch(World world, SimulatedNode node) {
        AtomicBoolean hasEnded = new AtomicBoolean();
        ClusterMetadata cluster = node.node().cluster();
        ClusterListener stall =
                (_, _) -> {
                    while (!hasEnded.get()) {
                        world.sleep(10 * MILLI);
                    }
                };
        cluster.addListener(stall);
        return () -> hasEnded.set(true);
    }

    private void lagAndCrash(Step step) {
        Workload workload = step.chance.pick(scenario.workloads);
        workload.definition.lock();
        try {
            List<SimulatedNode> others = new ArrayList<>(scenario.cluster.serving());
            if (others.size() < 2) {
                return;
            }
            SimulatedNode lagging = others.remove(step.chance.nextInt(others.size()));
            Disturbance disturbance = scenario.health.begin(Disturbance.Kind.NETWORK, null);
            MessageFilter filter =
                    delayTo(lagging, step.chance.oneOf(MessageFilter.DROP, SECOND / 2));
            scenario.world.network.filters.add(filter);
            List<Runnable> stalls =
                    others.stream().map(each -> stallBeforeNewEpoch(scenario.world, each)).toList();
            step.log(lagging + " lags in metadata");
            AtomicBoolean isAltered = new AtomicBoolean();
            String comment = "lag " + step.chance.nextInt(1_000_000);
            scenario.start(
                    "alter",
                    () -> {
                        scenario.cql.define(
                                "ALTER TABLE %s WITH comment = '%s'"
                                        .formatted(workload.table, comment));
                        isAltered.set(true);
                    });
            scenario.burst(step.chance);
            step.sleep(200 * MILLI, 3 * SECOND);

            boolean losesPower = step.chance.nextBoolean();
            lagging.hold();
            step.exercised(lagging + (losesPower ? " loses power" : " is killed"));
            ProcessFaults.stop(scenario, lagging, losesPower);
            stalls.forEach(Runnable::run);
            scenario.world.network.filters.remove(filter);
            disturbance.end();
            step.sleep(10 * MILLI, 5 * SECOND);
            lagging.release();
            scenario.await("ALTER does not end", () -> isAltered.get() ? null : workload);
        } finally {
            workload.definition.unlock();
        }
    }
}
