package io.helenus.test.simulation.data.feed;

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

/// Random scenarios of change feeds, and the injected bugs that they must expose.
@ExtendWith(SilentNodes.class)
final class FeedSimulationTest {
    private static final long FIRST_SEED = Long.getLong("helenus.feed.first-seed", 1);
    private static final long SEEDS = Long.getLong("helenus.feed.seeds", Effort.tries(4, 5_000));

    static List<ScenarioBug> bugs() {
        return List.of(
                ScenarioBug.of(
                        1,
                        "a coordinator does not read the replicas' clocks",
                        "replication/changefeed/horizon/StampedWrites.java",
                        "quorums.areMetByThisNode()",
                        "quorums != null"),
                ScenarioBug.of(
                        1,
                        "a replica's clock ignores the changes that it stores",
                        "replication/changefeed/horizon/ReplicaFence.java",
                        "clock.observe(time);",
                        "clock.observe(0);"),
                ScenarioBug.of(
                        3,
                        "the horizon passes a hold",
                        "replication/changefeed/horizon/Holds.java",
                        "Math.min(allowed, each.entry.floor())",
                        "Math.min(allowed, until)"),
                ScenarioBug.of(
                        16,
                        "an overdue hold is dropped without finishing its LWT",
                        "replication/paxos/LwtHolds.java",
                        "table != null && !table.replicas().areHereOnly()",
                        "table != null && table.replicas().areHereOnly()"),
                ScenarioBug.of(
                        11,
                        "an overdue hold is dropped without finishing its transaction",
                        "replication/transaction/AttemptChanges.java",
                        "instanceof Lock held)",
                        "instanceof Lock held && subject.length == 0)"));
    }

    @Test
    void consumersGetEveryAcknowledgedWriteOnceAndInOrder() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            run(seed);
        }
    }

    private static void run(long seed) {
        try {
            new FeedScenario().accept(seed);
        } catch (AssertionError e) {
            FeedScenario.explain(seed);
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
        run(seeded.assertFound(FeedScenario.class, "helenus.feed.search"));
    }
}
