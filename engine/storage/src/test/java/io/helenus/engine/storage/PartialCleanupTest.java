package io.helenus.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.compaction.Compactions;
import io.helenus.engine.storage.budget.DataVolume;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A node loses eight ranges, one at a time. Each is a 32nd of the ring.
class PartialCleanupTest extends CompactionManagerFixture {
    private static final int PARTITIONS = 600;
    private static final List<TokenRange> STEPS =
            LongStream.range(-4, 4)
                    .mapToObj(i -> new TokenRange((4 * i + 1) << 59, (4 * i + 2) << 59))
                    .toList();

    @BeforeEach
    void beginOperation() {
        t.itemsPerStep = 200;
        t.departing = STEPS;
    }

    private long bytes() {
        return t.table().sstables().stream().mapToLong(file -> file.file().bytes()).sum();
    }

    private long bytesRewritten() {
        return t.compactions().bytesWritten().getOrDefault(Compactions.Kind.CLEANUP, 0L);
    }

    /// Pieces of a few hundred bytes are then worth a file.
    private void boundFiles() {
        t.table().engine().budgets().volume().configure(bytes() / 4, 0);
    }

    private void loseNextRange() {
        t.owned = new RangeSet(t.owned).minus(RangeSet.of(t.departing.getFirst())).ranges();
        t.departing = t.departing.subList(1, t.departing.size());
        var cleanup = t.compactions().partialCleanup(t.table(), _ -> t.owned);
        t.node.runExecutor();
        assertThat(cleanup).isCompleted();
    }

    private void assertKeepsOwned(Map<String, NaiveTable.Item> all) {
        RangeSet owned = new RangeSet(t.owned);
        all.keySet()
                .removeIf(key ->
                        !owned.contains(
                                HexFormat.fromHexDigitsToLong(key, 0, 16) ^ Long.MIN_VALUE));
        assertThat(t.stored()).isNotEmpty().isEqualTo(all);
    }

    @Test
    void eachStepFreesItsRangeAndOnlyTheFirstRewrites() throws IOException {
        t.restart();
        file(0, PARTITIONS, 10);
        boundFiles();
        var all = t.stored();

        loseNextRange();
        long rewritten = bytesRewritten();
        assertKeepsOwned(all);
        while (!t.departing.isEmpty()) {
            long before = bytes();
            loseNextRange();
            assertKeepsOwned(all);
            assertThat(bytes()).isLessThan(before);
        }

        assertThat(bytesRewritten()).isPositive().isEqualTo(rewritten);
        assertThat(t.events).doesNotContain("start COMPACTION");
        t.restart();
        assertKeepsOwned(all);
    }

    @Test
    void aWideFileIsCutBeforeTheFirstStep() {
        file(0, PARTITIONS, 10);
        boundFiles();
        var all = t.stored();
        var cut = t.compactions().partialCleanup(t.table(), _ -> t.owned);
        t.node.runExecutor();
        assertThat(cut).isCompleted();
        assertKeepsOwned(all);
        long rewritten = bytesRewritten();

        loseNextRange();

        assertKeepsOwned(all);
        assertThat(bytesRewritten()).isPositive().isEqualTo(rewritten);
    }

    @Test
    void aNearlyFullVolumeKeepsAWideFileUntilItSpansFewSteps() {
        file(0, PARTITIONS, 10);
        boundFiles();
        var all = t.stored();
        DataVolume volume = t.table().engine().budgets().volume();
        long capacity = 1L << 30;
        volume.describe(capacity, 0, capacity / 100 * 99);
        assertThat(volume.isNearlyFull()).isTrue();
        long before = bytes();

        loseNextRange();
        assertThat(bytesRewritten()).isZero();

        while (t.departing.size() > 1) {
            loseNextRange();
        }
        assertThat(bytes()).isLessThan(before);
        assertKeepsOwned(all);
    }

    @Test
    void aFileThatASnapshotHoldsIsNotCopiedUntilTheSnapshotIsCleared() throws IOException {
        file(0, PARTITIONS, 10);
        boundFiles();
        var all = t.stored();
        Path snapshot = t.table().snapshot("held", null);

        loseNextRange();
        assertThat(bytesRewritten()).isZero();

        for (Path file : t.disk.list(snapshot)) {
            t.disk.delete(file);
        }
        loseNextRange();
        assertKeepsOwned(all);
    }

    @Test
    void aSmallFileIsRewrittenAfterTheLastStep() {
        file(0, PARTITIONS, 10);
        var all = t.stored();

        while (t.departing.size() > 1) {
            loseNextRange();
        }
        assertThat(bytesRewritten()).isZero();
        loseNextRange();

        assertThat(t.table().sstables()).hasSize(1);
        assertKeepsOwned(all);
    }

    @Test
    void theOutputOfAMergeNeedsNoRewrite() {
        file(0, PARTITIONS, 10);
        boundFiles();
        var merged = t.compactions().major(t.table(), false);
        t.node.runExecutor();
        assertThat(merged).isCompleted();
        var all = t.stored();

        while (!t.departing.isEmpty()) {
            loseNextRange();
            assertKeepsOwned(all);
        }

        assertThat(bytesRewritten()).isZero();
    }
}
