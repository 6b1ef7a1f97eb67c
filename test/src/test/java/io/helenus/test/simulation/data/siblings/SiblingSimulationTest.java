package io.helenus.test.simulation.data.siblings;

import io.helenus.test.simulation.data.harness.RotatingShare;
import io.helenus.test.simulation.data.harness.ScenarioBug;
import io.helenus.test.simulation.data.harness.SilentNodes;
import io.helenus.testing.Effort;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Random scenarios of a table with siblings, and the injected bugs that they must expose.
@ExtendWith(SilentNodes.class)
final class SiblingSimulationTest {
    private static final long FIRST_SEED = Long.getLong("helenus.siblings.first-seed", 1);
    private static final long SEEDS =
            Long.getLong("helenus.siblings.seeds", Effort.tries(4, 5_000));

    static List<ScenarioBug> bugs() {
        return List.of(
                ScenarioBug.of(
                        1,
                        "a context covers the versions in its gaps",
                        "replication/siblings/CausalContext.java",
                        "dot.previous(), dot.counter(), LIVE",
                        "0, dot.counter(), LIVE"),
                ScenarioBug.of(
                        1,
                        "a context covers only two siblings",
                        "query/select/SiblingCursor.java",
                        "returned.forEach(sibling -> context.addVersion(",
                        "returned.stream().limit(2).forEach(sibling -> context.addVersion("),
                ScenarioBug.of(
                        1,
                        "a context covers siblings beyond the LIMIT",
                        "query/select/SiblingCursor.java",
                        "returned.forEach(sibling -> context.addVersion(",
                        "matches.forEach(sibling -> context.addVersion("),
                ScenarioBug.of(
                        1,
                        "all nodes use one actor",
                        "replication/siblings/write/Actors.java",
                        "id = random.nextLong();",
                        "id = 7;"),
                ScenarioBug.of(
                        1,
                        "the leader overlooks its own live versions",
                        "replication/siblings/write/SiblingLeader.java",
                        "dot.actor() == actor.id ?",
                        "dot.actor() == 0 ?"));
    }

    @Test
    void noWriteIsLostAndNoSupersededWriteReturns() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            run(seed);
        }
    }

    private static void run(long seed) {
        try {
            new SiblingScenario().accept(seed);
        } catch (AssertionError e) {
            SiblingScenario.explain(seed);
            throw e;
        }
    }

    /// The engine's source may have changed.
    @ParameterizedTest
    @MethodSource("bugs")
    void aBugCanBeInjected(ScenarioBug seeded) throws IOException {
        seeded.assertInjectable();
    }

    @Tag("ci")
    @RotatingShare
    @ParameterizedTest
    @MethodSource("bugs")
    void anInjectedBugIsFound(ScenarioBug seeded) throws IOException, ReflectiveOperationException {
        long seed = seeded.assertFound(SiblingScenario.class, "helenus.siblings.search");
        if (seed >= FIRST_SEED + SEEDS) { // else the other test runs it without the bug
            run(seed);
        }
    }
}
