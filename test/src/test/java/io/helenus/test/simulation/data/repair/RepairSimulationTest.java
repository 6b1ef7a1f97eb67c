package io.helenus.test.simulation.data.repair;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.helenus.test.simulation.data.BugInjector;
import io.helenus.test.simulation.data.InjectedBug;
import io.helenus.testing.Effort;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/// Random scenarios of repair and purging, and the injected bugs that they must expose.
final class RepairSimulationTest {
    private static final long FIRST_SEED = Long.getLong("helenus.repair.first-seed", 1);
    private static final long SEEDS = Long.getLong("helenus.repair.seeds", Effort.tries(10, 5_000));
    private static final long SEARCH_SEEDS = Long.getLong("helenus.repair.search", 0);
    private static final Logger LOGGER = (Logger) LoggerFactory.getLogger("io.helenus.engine");
    private static final Level LEVEL = LOGGER.getLevel();

    /// A bug with a seed whose scenario exposes it.
    record SeededBug(long seed, InjectedBug bug) {
        @Override
        public String toString() {
            return bug.name();
        }
    }

    private static SeededBug bug(long seed, String name, String file, String right, String wrong) {
        return new SeededBug(seed, new InjectedBug(name, file, right, wrong));
    }

    static List<SeededBug> bugs() {
        return List.of(
                bug(
                        1,
                        "compaction purges unverified tombstones",
                        "compaction/Purge.java",
                        "verified.verifiedBefore(RowKeys.token(key, keyOffset))",
                        "Long.MAX_VALUE"),
                bug(
                        1,
                        "a compaction's output counts as verified",
                        "storage/verification/Arrivals.java",
                        "return new Arrivals(kept);",
                        "return new Arrivals(List.of(new Entry(0, 0)));"),
                bug(
                        1,
                        "a read does not ask for old tombstones",
                        "coordinator/read/ReplicaReadMerger.java",
                        "!result.question().grace().isEndless()",
                        "false"),
                bug(
                        2,
                        "repair does not copy old tombstones",
                        "repair/RowExchange.java",
                        "GracePeriod.ENDLESS",
                        "new GracePeriod(calls.nowSeconds(), 6)"),
                bug(
                        1,
                        "hashes ignore values",
                        "repair/merkle/PageScanner.java",
                        "hasher.ofValue(hash, value, offset, length)",
                        "hash"),
                bug(
                        5,
                        "the descent skips the last child",
                        "repair/merkle/TreeDescent.java",
                        "for (int i = 0; i < RowTree.FANOUT; i++) {",
                        "for (int i = 0; i < RowTree.FANOUT - 1; i++) {"),
                bug(
                        1,
                        "incremental repair overlooks new SSTables",
                        "storage/verification/ChangedTokens.java",
                        "range.lacks(sstable)",
                        "false"),
                bug(
                        1,
                        "missed writes cause no repair",
                        "repair/service/AutoRepair.java",
                        "hasMissedWrites = true;",
                        "hasMissedWrites = false;"),
                bug(
                        1,
                        "verification never advances",
                        "storage/verification/TableVerification.java",
                        "return new Mark(lastArrival,",
                        "return new Mark(0,"));
    }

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
    void aBugCanBeInjected(SeededBug seeded) throws IOException {
        assertThat(seeded.bug().source(BugInjector.root())).contains(seeded.bug().wrong());
    }

    @Tag("ci")
    @ParameterizedTest
    @MethodSource("bugs")
    void anInjectedBugIsFound(SeededBug seeded) throws IOException, ReflectiveOperationException {
        boolean isSearch = SEARCH_SEEDS > 0;
        Map.Entry<Long, String> found =
                BugInjector.firstFailure(
                        seeded.bug(),
                        RepairScenario.class,
                        isSearch ? 1 : seeded.seed(),
                        isSearch ? SEARCH_SEEDS : 1);
        assertThat(found)
                .withFailMessage(
                        "Seed %d no longer exposes '%s'. Find a new one with -Dhelenus.repair.search=100",
                        seeded.seed(), seeded)
                .isNotNull();
        System.out.printf("repair: %s: seed %d: %s%n", seeded, found.getKey(), found.getValue());
        if (isSearch || found.getKey() >= FIRST_SEED + SEEDS) { // else the other test runs it
            run(found.getKey());
        }
    }
}
