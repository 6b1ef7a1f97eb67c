package io.helenus.test.simulation.data.incarnation;

import io.helenus.test.simulation.data.harness.ScenarioBug;
import io.helenus.test.simulation.data.harness.SilentNodes;
import io.helenus.testing.Effort;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Random scenarios of `TRUNCATE` and `DROP` under faults, and the injected bugs that they must expose.
@ExtendWith(SilentNodes.class)
final class IncarnationSimulationTest {
    static LongStream seeds() {
        return LongStream.iterate(
                        Long.getLong("helenus.incarnation.first-seed", 1), seed -> seed + 1)
                .limit(Long.getLong("helenus.incarnation.seeds", Effort.tries(6, 500)));
    }

    static List<ScenarioBug> bugs() {
        return List.of(
                ScenarioBug.of(
                        1,
                        "storage applies mutations of an ended incarnation",
                        "storage/incarnation/Incarnation.java",
                        "least != 0",
                        "least < 0"));
    }

    @Tag("ci")
    @ParameterizedTest
    @MethodSource("seeds")
    void noEarlierWriteReturnsAndNoLaterOneIsLost(long seed) {
        new IncarnationScenario().accept(seed);
    }

    /// The engine's source may have changed.
    @ParameterizedTest
    @MethodSource("bugs")
    void aBugCanBeInjected(ScenarioBug seeded) throws IOException {
        seeded.assertInjectable();
    }

    @Tag("ci")
    @ParameterizedTest
    @MethodSource("bugs")
    void anInjectedBugIsFound(ScenarioBug seeded) throws IOException, ReflectiveOperationException {
        long _ = seeded.assertFound(IncarnationScenario.class, "helenus.incarnation.search");
    }
}
