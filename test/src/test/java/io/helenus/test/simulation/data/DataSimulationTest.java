package io.helenus.test.simulation.data;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.helenus.test.simulation.data.InjectedBug.SeededBug;
import io.helenus.test.simulation.data.harness.RotatingShare;
import io.helenus.testing.Effort;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/// Random scenarios of the data path under all faults, and the injected bugs that they must expose.
final class DataSimulationTest {
    private static final long SEEDS =
            Long.getLong("helenus.simulation.seeds", Effort.tries(300, 20_000));
    private static final long FIRST_SEED = Long.getLong("helenus.simulation.first-seed", 1);
    private static final long SEARCH_SEEDS = 2_000;

    private static final Logger LOGGER = (Logger) LoggerFactory.getLogger("io.helenus.engine");
    private static final Level LEVEL = LOGGER.getLevel();

    /// Nodes would log every injected fault.
    @BeforeAll
    static void doNotLog() {
        LOGGER.setLevel(Level.OFF);
    }

    @AfterAll
    static void logAgain() {
        LOGGER.setLevel(LEVEL);
    }

    @Test
    void acknowledgedWritesSurviveAllFaults() {
        DataScenarios scenarios = new DataScenarios(ScenarioKind.ALL);
        scenarios.run(FIRST_SEED, SEEDS, _ -> {});
        System.out.printf("data: from seed %d on: %s%n", FIRST_SEED, scenarios);
    }

    @Test
    @Tag("ci")
    void aFreshSeedPasses() {
        long seed = System.nanoTime();
        System.out.println("data: fresh seed " + seed);
        new DataScenarios(ScenarioKind.ALL).run(seed, 1, _ -> {});
    }

    /// The engine's source may have changed.
    @ParameterizedTest
    @MethodSource("bugs")
    void aBugCanBeInjected(InjectedBug bug) throws IOException {
        assertThat(bug.source(BugInjector.root())).contains(bug.wrong());
    }

    static List<InjectedBug> bugs() {
        return InjectedBug.all();
    }

    static List<SeededBug> seededBugs() {
        return InjectedBug.seeded();
    }

    @Tag("ci")
    @RotatingShare
    @ParameterizedTest
    @MethodSource("seededBugs")
    void anInjectedBugIsFound(SeededBug bug) throws IOException {
        assertThat(BugInjector.find(bug.bug(), ScenarioKind.ALL, bug.seed(), 1))
                .withFailMessage(
                        "Seed %d no longer exposes '%s'. Any change in what nodes do can cause this."
                                + " Find a new seed with: test/simulate.sh data --bug '%s'"
                                + " and put it in InjectedBug.java",
                        bug.seed(), bug, bug)
                .isNotNull();
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("seededBugs")
    void aSearchFindsAnInjectedBug(SeededBug bug) throws IOException {
        BugInjector.Finding found = BugInjector.find(bug.bug(), bug.kind(), 1, SEARCH_SEEDS);
        assertThat(found).as("within %d seeds", SEARCH_SEEDS).isNotNull();
        System.out.printf("data: %s: %s%n", bug, found);
    }

    @Test
    void theSameSeedGivesTheSameMessages() {
        for (long seed = 1; seed <= Effort.tries(3); seed++) {
            long first = new DataScenario(seed, false).run();
            long second = new DataScenario(seed, true).run();
            long other = new DataScenario(seed + 1, false).run();
            assertThat(second).as("trace hash of seed %d", seed).isEqualTo(first);
            assertThat(other).isNotEqualTo(first);
        }
    }
}
