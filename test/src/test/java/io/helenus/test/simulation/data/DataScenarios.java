package io.helenus.test.simulation.data;

import io.helenus.test.simulation.Simulation;
import java.util.function.LongConsumer;

/// Many stories, one after the other, and what clients did in all of them.
final class DataScenarios {
    private final ScenarioKind kind;
    private long stories;
    private long requests;

    DataScenarios(ScenarioKind kind) {
        this.kind = kind;
    }

    /// @param after told each seed whose story has ended well
    /// @throws AssertionError if one does not, with the last lines of its trace
    void run(long firstSeed, long count, LongConsumer after) {
        for (long seed = firstSeed; seed < firstSeed + count; seed++) {
            run(seed);
            after.accept(seed);
        }
    }

    private void run(long seed) {
        DataScenario story = new DataScenario(seed, false);
        if (!kind.has(story)) {
            return;
        }
        try {
            long _ = story.run();
        } catch (Simulation.Failure first) {
            DataScenario again = new DataScenario(seed, true);
            try {
                long _ = again.run();
            } catch (Simulation.Failure same) {
                throw new AssertionError(again.lastLines() + "\n" + same.getMessage(), same);
            }
            throw first; // which is a failure in itself: the same seed gives another story
        }
        stories++;
        requests += story.requests();
    }

    @Override
    public String toString() {
        return "%d stories, %d requests".formatted(stories, requests);
    }
}
