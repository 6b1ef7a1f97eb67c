package io.helenus.test.simulation.data.repair;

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

/// Random scenarios of repair and purging, and the injected bugs that they must expose.
@ExtendWith(SilentNodes.class)
final class RepairSimulationTest {
    private static final long FIRST_SEED = Long.getLong("helenus.repair.first-seed", 1);
    private static final long SEEDS = Long.getLong("helenus.repair.seeds", Effort.tries(10, 5_000));

    static List<ScenarioBug> bugs() {
        return List.of(
                ScenarioBug.of(
                        1,
                        "compaction purges unverified tombstones",
                        "compaction/Purge.java",
                        "verified.verifiedBefore(RowKeys.token(key, keyOffset))",
                        "Long.MAX_VALUE"),
                ScenarioBug.of(
                        1,
                        "a compaction's output counts as verified",
                        "storage/lifecycle/Arrivals.java",
                        "return new Arrivals(kept);",
                        "return new Arrivals(List.of(new Entry(0, 0)));"),
                ScenarioBug.of(
                        8,
                        "a read does not ask for old tombstones",
                        "replication/read/ReplicaReads.java",
                        "!result.question().grace().isEndless()",
                        "false"),
                ScenarioBug.of(
                        2,
                        "repair does not copy old tombstones",
                        "replication/sync/RowExchange.java",
                        "GracePeriod.ENDLESS",
                        "new GracePeriod(calls.nowSeconds(), 6)"),
                ScenarioBug.of(
                        1,
                        "hashes ignore values",
                        "maintenance/repair/merkle/PageScanner.java",
                        "hasher.ofValue(hash, value, offset, length)",
                        "hash"),
                ScenarioBug.of(
                        2,
                        "the descent skips the last child",
                        "maintenance/repair/merkle/TreeDescent.java",
                        "for (int i = 0; i < RowTree.FANOUT; i++) {",
                        "for (int i = 0; i < RowTree.FANOUT - 1; i++) {"),
                ScenarioBug.of(
                        1,
                        "incremental repair overlooks new SSTables",
                        "storage/verification/ChangedTokens.java",
                        "range.lacks(sstable)",
                        "false"),
                ScenarioBug.of(
                        1,
                        "missed writes cause no repair",
                        "maintenance/repair/AutoRepair.java",
                        "hasMissedWrites = true;",
                        "hasMissedWrites = false;"),
                ScenarioBug.of(
                        1,
                        "verification never advances",
                        "storage/verification/TableVerification.java",
                        "return new Mark(table.lastArrival(),",
                        "return new Mark(0,"));
    }

    @Test
    void replicasConvergeAndDeletedRowsStayDeleted() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            run(seed);
        }
    }

    private static void run(long seed) {
        try {
            new RepairScenario().accept(seed);
        } catch (AssertionError e) {
            RepairScenario.explain(seed);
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
        long seed = seeded.assertFound(RepairScenario.class, "helenus.repair.search");
        if (seed >= FIRST_SEED + SEEDS) { // else the other test runs it
            run(seed);
        }
    }
}
