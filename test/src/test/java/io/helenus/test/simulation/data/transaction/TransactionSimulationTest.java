package io.helenus.test.simulation.data.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.data.harness.RotatingShare;
import io.helenus.test.simulation.data.harness.ScenarioBug;
import io.helenus.test.simulation.data.harness.SilentNodes;
import io.helenus.testing.Effort;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Random scenarios of transactions, and the injected bugs that they must expose.
@ExtendWith(SilentNodes.class)
final class TransactionSimulationTest {
    private static final long FIRST_SEED = Long.getLong("helenus.transactions.first-seed", 1);
    private static final long SEEDS =
            Long.getLong("helenus.transactions.seeds", Effort.tries(10, 5_000));

    static List<ScenarioBug> bugs() {
        return List.of(
                ScenarioBug.of(
                        10,
                        "a read ignores locks",
                        "replication/transaction/OptimisticRead.java",
                        " || state.isLocked()",
                        ""),
                ScenarioBug.of(
                        3,
                        "the commit ignores the fence",
                        "replication/transaction/Attempt.java",
                        "state.fence() >= id.number()",
                        "false"),
                ScenarioBug.of(
                        1,
                        "the commit overwrites a lock on its home",
                        "replication/transaction/Attempt.java",
                        "isRepeated(home, state) || state.holder() != null",
                        "isRepeated(home, state)"),
                ScenarioBug.of(
                        5,
                        "a commit in doubt is evaluated again",
                        "replication/transaction/Attempt.java",
                        "state.hasCommitted(id)",
                        "false"),
                ScenarioBug.of(
                        13,
                        "a request token is not recognised",
                        "replication/transaction/Attempt.java",
                        "receipt == null",
                        "receipt == null || receipt != null"),
                ScenarioBug.of(
                        1,
                        "recovery unlocks a committed transaction",
                        "replication/transaction/Completion.java",
                        "finish(home, record);",
                        "record = null;"),
                ScenarioBug.of(
                        13,
                        "recovery removes the record without applying it",
                        "replication/transaction/Completion.java",
                        "apply(record, true);",
                        ""));
    }

    @Test
    void historiesAreStrictlySerializable() {
        long committed =
                LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS)
                        .map(TransactionScenario::run)
                        .sum();

        System.out.printf(
                "transactions: %d scenarios, %d commits of several writes%n", SEEDS, committed);
        assertThat(committed).isPositive();
    }

    @Tag("ci")
    @Test
    void truncatingAndDroppingLeaveTransactionsWhole() {
        assertThat(
                        LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS)
                                .map(TransactionScenario::runWithDdl)
                                .sum())
                .isPositive();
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
        long seed = seeded.assertFound(TransactionScenario.class, "helenus.transactions.search");
        if (seed >= FIRST_SEED + SEEDS) { // else the other test runs it
            long _ = TransactionScenario.run(seed);
        }
    }
}
