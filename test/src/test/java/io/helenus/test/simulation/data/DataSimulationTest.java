package io.helenus.test.simulation.data;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.helenus.testing.Effort;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/// Nodes with their rows under all faults.
final class DataSimulationTest {
    private static final long SEEDS =
            Long.getLong("helenus.simulation.seeds", Effort.tries(300, 20_000));
    private static final long FIRST_SEED = Long.getLong("helenus.simulation.first-seed", 1);

    private static final Logger LOGGER = (Logger) LoggerFactory.getLogger("io.helenus.engine");
    private static final Level LEVEL = LOGGER.getLevel();

    /// Nodes complain of what befalls them.
    @BeforeAll
    static void doNotLog() {
        LOGGER.setLevel(Level.OFF);
    }

    @AfterAll
    static void logAgain() {
        LOGGER.setLevel(LEVEL);
    }

    @Test
    void clientsFindWhatTheyWereTold() {
        DataScenarios stories = new DataScenarios(ScenarioKind.ALL);
        stories.run(FIRST_SEED, SEEDS, _ -> {});
        System.out.printf("data: from seed %d on: %s%n", FIRST_SEED, stories);
    }

    @Test
    @Tag("ci")
    void aFreshStoryEndsWellToo() {
        long seed = System.nanoTime();
        System.out.println("data: fresh seed " + seed);
        new DataScenarios(ScenarioKind.ALL).run(seed, 1, _ -> {});
    }

    @Test
    @Tag("ci")
    void anAnswerThatCountsTwiceIsFound() throws IOException {
        for (InjectedBug each : InjectedBug.all()) {
            if (each.name().equals("the answer of a replica counts twice")) {
                aPlantedMistakeIsFound(each);
            }
        }
    }

    /// The engine's source may have changed.
    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeHasItsPlace(InjectedBug mistake) throws IOException {
        assertThat(mistake.source(BugInjector.root())).contains(mistake.wrong());
    }

    static Stream<InjectedBug> mistakes() {
        return InjectedBug.all().stream();
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("mistakes")
    void aPlantedMistakeIsFound(InjectedBug mistake) throws IOException {
        String found = BugInjector.find(mistake, 1);
        assertThat(found).as("with %d seeds", mistake.seedsMax()).isNotNull();
        System.out.printf("data: %s: %s%n", mistake, found);
    }

    @Test
    void theSameSeedGivesTheSameMessages() {
        for (long seed = 1; seed <= 3; seed++) {
            long first = new DataScenario(seed, false).run();
            long second = new DataScenario(seed, true).run();
            long other = new DataScenario(seed + 1, false).run();
            assertThat(second).as("trace hash of seed %d", seed).isEqualTo(first);
            assertThat(other).isNotEqualTo(first);
        }
    }
}
