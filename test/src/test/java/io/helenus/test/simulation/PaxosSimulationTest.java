package io.helenus.test.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.testing.Effort;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Conditional writes over replicas under all faults; and that bugs injected in them are found.
final class PaxosSimulationTest {
    private static final long SEEDS = Effort.tries(5_000, 1_000_000);
    private static final long BUG_SEEDS = 20 * SEEDS;
    private static final long FIRST_SEED = Long.getLong("helenus.simulation.first-seed", 1);

    static Stream<PaxosBug> bugs() {
        return PaxosBug.all().stream();
    }

    @Test
    void resultsAreLinearizable() {
        long changes = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            changes += run(seed);
        }
        assertThat(changes).isGreaterThan(SEEDS);
        System.out.printf("paxos: %d scenarios, %d changes%n", SEEDS, changes);
    }

    @Test
    @Tag("ci")
    void aFreshSeedPasses() {
        assertThat(run(System.nanoTime())).isNotNegative();
    }

    private static int run(long seed) {
        try {
            return new PaxosScenario(seed, PaxosBug.NONE, false).run();
        } catch (Simulation.Failure first) {
            PaxosScenario again = new PaxosScenario(seed, PaxosBug.NONE, true);
            try {
                again.run();
            } catch (Simulation.Failure same) {
                throw new AssertionError(again.trace() + "\n" + same.getMessage(), same);
            }
            throw first;
        }
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @Tag("ci")
    void anInjectedBugIsFound(PaxosBug bug) {
        String found = null;
        for (long seed = 1; found == null && seed <= BUG_SEEDS; seed++) {
            try {
                int _ = new PaxosScenario(seed, bug, false).run();
            } catch (Simulation.Failure failure) {
                found = failure.getMessage();
            }
        }
        assertThat(found).as("with %d seeds", BUG_SEEDS).isNotNull();
        System.out.printf("paxos: %s: %s%n", bug, found);
    }
}
