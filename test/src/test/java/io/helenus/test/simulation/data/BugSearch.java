package io.helenus.test.simulation.data;

import org.jspecify.annotations.Nullable;

/// Where [BugInjector] enters its copy of the stories.
public final class BugSearch {
    private BugSearch() {}

    /// Tells stories until one ends badly.
    ///
    /// @param kind name of the [ScenarioKind] of those that are told
    /// @return how; null if all end well
    public static @Nullable String find(long firstSeed, int seeds, String kind) {
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            try {
                DataScenario story = new DataScenario(seed, false);
                if (ScenarioKind.valueOf(kind).has(story)) {
                    long _ = story.run();
                }
            } catch (AssertionError | RuntimeException e) {
                return e.toString();
            }
        }
        return null;
    }
}
