package io.helenus.test.simulation;

import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Runs scenarios one after the other, and counts what happened in them.
final class MetadataScenarios {
    private long scenarios;
    private long entries;
    private long committed;
    private long refused;
    private long unavailable;
    private long unknown;
    private long hash;

    /// @param passed told each seed whose scenario has passed
    /// @throws AssertionError if one does not; its message has the trace and the command that repeats it
    void run(long firstSeed, long count, LongConsumer passed) {
        for (long seed = firstSeed; seed < firstSeed + count; seed++) {
            MetadataScenario scenario = new MetadataScenario(seed, MetadataBug.NONE, false);
            try {
                hash = hash * 31 + scenario.run();
            } catch (RuntimeException | AssertionError e) {
                throw explained(seed, e);
            }
            count(scenario.checker());
            passed.accept(seed);
        }
    }

    private void count(LogChecker checker) {
        scenarios++;
        entries += checker.entries();
        committed += checker.committed();
        refused += checker.refused();
        unavailable += checker.unavailable();
        unknown += checker.unknown();
    }

    /// Only a second run keeps the trace.
    private static AssertionError explained(long seed, Throwable first) {
        MetadataScenario again = new MetadataScenario(seed, MetadataBug.NONE, true);
        try {
            again.run();
        } catch (RuntimeException | AssertionError same) {
            return new AssertionError(
                    ("Seed %d failed; -Dhelenus.seed=%d replays it, test/simulate.sh --seed %d prints"
                                    + " all of it%n%s%n%s")
                            .formatted(seed, seed, seed, again.trace(), same),
                    same);
        }
        return new AssertionError("Seed " + seed + " failed, but not a second time", first);
    }

    /// The seed whose scenario finds a bug.
    ///
    /// @return null if none of so many does
    static Simulation.@Nullable Failure find(MetadataBug bug, long firstSeed, long count) {
        for (long seed = firstSeed; seed < firstSeed + count; seed++) {
            try {
                new MetadataScenario(seed, bug, false).run();
            } catch (Simulation.Failure found) {
                return found;
            }
        }
        return null;
    }

    @Override
    public String toString() {
        return ("%d scenarios, %d entries; proposals: %d committed, %d refused, %d unavailable,"
                        + " %d unknown; hash of all traces %016x")
                .formatted(scenarios, entries, committed, refused, unavailable, unknown, hash);
    }
}
