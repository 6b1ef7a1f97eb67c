package io.helenus.test.simulation.data;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.harness.RotatingShare;
import io.helenus.testing.Effort;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/// The random scenarios of the data path, with an [AbortingOperator] in each.
public final class TopologySimulationTest {
    private static final long SEEDS =
            Long.getLong("helenus.simulation.seeds", Effort.tries(15, 5_000));
    private static final long FIRST_SEED = Long.getLong("helenus.simulation.first-seed", 1);

    /// Each bug shows within a few scenarios, so it needs no seed of its own.
    private static final long SEARCH_SEEDS = 100;

    private static final Logger LOGGER = (Logger) LoggerFactory.getLogger("io.helenus.engine");
    private static final Level LEVEL = LOGGER.getLevel();

    /// Runs the scenarios of the seeds from 1 up to a limit.
    public static final class Search implements LongConsumer {
        @Override
        public void accept(long lastSeed) {
            for (long seed = 1; seed <= lastSeed; seed++) {
                long _ = DataScenario.withAbortingOperator(seed, false).run();
            }
        }
    }

    @BeforeAll
    static void doNotLog() {
        LOGGER.setLevel(Level.OFF);
    }

    @AfterAll
    static void logAgain() {
        LOGGER.setLevel(LEVEL);
    }

    @Test
    void acknowledgedWritesSurviveReplacementsMovesAndAborts() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            try {
                long _ = DataScenario.withAbortingOperator(seed, false).run();
            } catch (Simulation.Failure first) {
                DataScenario again = DataScenario.withAbortingOperator(seed, true);
                assertThatThrownBy(again::run)
                        .as("the same seed again")
                        .hasMessage(first.getMessage());
                throw new AssertionError(again.lastLines() + "\n" + first.getMessage(), first);
            }
        }
    }

    static List<InjectedBug> bugs() {
        return List.of(
                new InjectedBug(
                        "a node moves without streaming",
                        "cluster/MoveChange.java",
                        "layout != null && layout.isStillOf(state)",
                        "layout == null || layout.isStillOf(state)"),
                new InjectedBug(
                        "a replacement is no pending replica",
                        "cluster/placement/ClusterReplicas.java",
                        "members.add(replace.member());",
                        ""));
    }

    @Tag("ci")
    @RotatingShare
    @ParameterizedTest
    @MethodSource("bugs")
    void anInjectedBugIsFound(InjectedBug bug) {
        assertThatThrownBy(() -> BugInjector.run(bug, Search.class, SEARCH_SEEDS))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("seed ")
                .satisfies(
                        found -> System.out.printf("topology: %s: %s%n", bug, found.getMessage()));
    }
}
