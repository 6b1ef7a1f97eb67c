package io.helenus.test.simulation.data;

import io.helenus.test.simulation.Simulation;
import java.util.function.LongConsumer;

/// Many scenarios, one after the other, and what clients did in all of them.
final class DataScenarios {
    private final ScenarioKind kind;
    private long scenarios;
    private long requests;

    DataScenarios(ScenarioKind kind) {
        this.kind = kind;
    }

    /// @param after told each seed whose scenario has passed
    /// @throws AssertionError if one does not, with the last lines of its trace
    void run(long firstSeed, long count, LongConsumer after) {
        for (long seed = firstSeed; seed < firstSeed + count; seed++) {
            run(seed);
            after.accept(seed);
        }
    }

    private void run(long seed) {
        DataScenario scenario = new DataScenario(seed, false);
        if (!kind.has(scenario)) {
            return;
        }
        try {
            long _ = scenario.run();
        } catch (Simulation.Failure first) {
            DataScenario again = new DataScenario(seed, true);
            try {
                long _ = again.run();
            } catch (Simulation.Failure same) {
                throw new AssertionError(again.lastLines() + "\n" + same.getMessage(), same);
            }
            throw first; // which is a failure in itself: the same seed gives another scenario
        }
        scenarios++;
        requests += scenario.requests();
    }

    @Override
    public String toString() {
        return "%d scenarios, %d requests".formatted(scenarios, requests);
    }
}
