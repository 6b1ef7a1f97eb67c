package io.helenus.test.simulation.data;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The entry point of [BugInjector] into its copy of the simulation. Only JDK types cross the class loaders.
public final class BugSearch {
    private BugSearch() {}

    /// Runs scenarios until one fails.
    ///
    /// @param kind name of a [ScenarioKind]; seeds of other kinds are skipped
    /// @return the seed and its failure; null if all pass
    public static Map.@Nullable Entry<Long, String> find(long firstSeed, long seeds, String kind) {
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            try {
                DataScenario scenario = new DataScenario(seed, false);
                if (ScenarioKind.valueOf(kind).has(scenario)) {
                    long _ = scenario.run();
                }
            } catch (AssertionError | RuntimeException e) {
                return Map.entry(seed, e.toString());
            }
        }
        return null;
    }
}
