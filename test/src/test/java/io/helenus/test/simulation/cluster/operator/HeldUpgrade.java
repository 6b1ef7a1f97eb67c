package io.helenus.test.simulation.cluster.operator;

import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.model.ExtendedDraws;
import io.helenus.test.simulation.machine.Chance;
import java.util.Map;

/// Holds the cluster at the previous feature level, and finalizes the upgrade beside the other steps or after them.
public final class HeldUpgrade implements Part {
    private static final int HELD = FeatureLevel.OLDEST_SERVED;

    private final Scenario scenario;
    private boolean isHeld;

    public HeldUpgrade(Scenario scenario) {
        this.scenario = scenario;
        if (ExtendedDraws.applyTo(scenario.plan)) {
            isHeld = scenario.plan.feature("held-level", 0.15);
            scenario.plan.action(
                    "finalize-upgrade",
                    isHeld ? 0.75 : 0,
                    1,
                    step -> {
                        finalizeUpgrade(step.chance);
                        step.exercised("the feature level has risen");
                    });
        }
    }

    @Override
    public void configure(SimulatedNode node, Map<String, String> settings) {
        if (isHeld) {
            settings.put("hold_feature_level", String.valueOf(HELD));
        }
    }

    private void finalizeUpgrade(Chance chance) {
        requireLevel(HELD);
        scenario.await(
                "upgrade is not finalized",
                () ->
                        scenario.admin
                                .post(scenario.cluster.anyNode(chance), "/v1/upgrade/finalize")
                                .error());
        isHeld = false;
        // Only serving nodes show their state, and a node that starts or stops may have responded.
        scenario.await(
                "no node serves", () -> scenario.cluster.serving().isEmpty() ? "none" : null);
        requireLevel(FeatureLevel.CURRENT);
    }

    private void requireLevel(int expected) {
        int level = scenario.cluster.state().featureLevel();
        if (level != expected) {
            throw new Violation("wrong feature level", level + " instead of " + expected);
        }
    }

    @Override
    public void settle() {
        if (isHeld) {
            finalizeUpgrade(scenario.plan.chance("late finalization"));
            scenario.events.add("the feature level has risen");
        }
    }
}
