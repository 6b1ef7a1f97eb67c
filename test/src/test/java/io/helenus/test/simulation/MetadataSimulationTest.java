package io.helenus.test.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.testing.Effort;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The agreement on metadata under all faults; and that bugs injected in it are found.
final class MetadataSimulationTest {
    private static final boolean THOROUGH = Boolean.getBoolean("helenus.thorough");
    private static final long SEEDS =
            Long.getLong("helenus.simulation.seeds", Effort.tries(200, 20_000));
    private static final long FIRST_SEED = Long.getLong("helenus.simulation.first-seed", 1);
    private static final long REPORT_EVERY = 1_000;
    private static final @Nullable Long ONE_SEED = Long.getLong("helenus.seed");

    static Stream<MetadataBug> bugs() {
        return MetadataBug.all().stream();
    }

    @Test
    @Tag("ci")
    void allAgreeAfterEveryScenario() {
        if (ONE_SEED != null) {
            printTrace(ONE_SEED);
            return;
        }
        MetadataScenarios scenarios = new MetadataScenarios();
        scenarios.run(
                FIRST_SEED,
                SEEDS,
                seed -> {
                    if (seed % REPORT_EVERY == 0) {
                        System.out.printf("metadata: up to seed %d: %s%n", seed, scenarios);
                    }
                });
        System.out.printf(
                "metadata: seeds %d to %d: %s%n", FIRST_SEED, FIRST_SEED + SEEDS - 1, scenarios);
    }

    @Test
    void aRestoredMemberNeverForksTheLog() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS / 10; seed++) {
            MetadataScenario scenario = new MetadataScenario(seed, MetadataBug.NONE, false);
            assertThatCode(() -> scenario.runWithRestores(true))
                    .as("seed %d", seed)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void membersThatAreRebalancedUnderFaultsAgreeAndEndUpSpread() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS / 10; seed++) {
            MetadataScenario scenario = new MetadataScenario(seed, MetadataBug.NONE, false);
            assertThatCode(scenario::runWithMemberPlacement)
                    .as("seed %d", seed)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    @Tag("ci")
    void aRestoredMemberThatVotesAtOnceDoesForkIt() {
        assertThatThrownBy(
                        () -> {
                            for (long seed = 1; seed <= 50; seed++) {
                                new MetadataScenario(seed, MetadataBug.NONE, false)
                                        .runWithRestores(false);
                            }
                        })
                .hasMessageContaining("others have");
    }

    private static void printTrace(long seed) {
        MetadataScenario scenario = new MetadataScenario(seed, MetadataBug.NONE, true);
        try {
            scenario.run();
        } finally {
            System.out.println(scenario.wholeTrace());
            System.out.println(scenario.checker());
        }
    }

    @Test
    @Tag("ci")
    void aFreshSeedPasses() {
        long seed = System.nanoTime();
        System.out.println("metadata: fresh seed " + seed);
        new MetadataScenarios().run(seed, 1, _ -> {});
    }

    @Test
    void theSameSeedGivesTheSameMessages() {
        for (long seed = 1; seed <= Effort.tries(3); seed++) {
            long first = new MetadataScenario(seed, MetadataBug.NONE, false).run();
            long second = new MetadataScenario(seed, MetadataBug.NONE, true).run();
            long other = new MetadataScenario(seed + 1, MetadataBug.NONE, false).run();
            assertThat(second).as("trace hash of seed %d", seed).isEqualTo(first);
            assertThat(other).isNotEqualTo(first);
        }
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @Tag("ci")
    void anInjectedBugIsFound(MetadataBug bug) {
        long first = THOROUGH ? 1 : bug.firstSeed();
        Simulation.Failure found = MetadataScenarios.find(bug, first, bug.seedsMax());
        assertThat(found).as("with %d seeds", bug.seedsMax()).isNotNull();
        System.out.printf("metadata: %s: %s%n", bug, found == null ? "" : found.getMessage());
    }
}
