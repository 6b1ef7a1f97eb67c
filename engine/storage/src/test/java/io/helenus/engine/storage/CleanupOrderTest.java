package io.helenus.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.compaction.Compactions;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Wherever a cleanup ends, the table shows no row that was deleted.
class CleanupOrderTest extends CompactionManagerFixture {
    private static final int PARTITIONS = 40;
    private static final RangeSet LOST =
            RangeSet.between(-3L << 61, -1L << 61).plus(RangeSet.between(1L << 61, 3L << 61));
    private static final List<Integer> FOREIGN =
            IntStream.range(0, PARTITIONS)
                    .filter(p -> LOST.contains(Cql.token(p)))
                    .boxed()
                    .toList();

    @BeforeEach
    void loseRanges() {
        t.compactions().setEnabled(false);
        t.owned = LOST.complement().ranges();
    }

    private void insert(int partition, long timestamp) {
        var row = Cql.insertMutation(partition, Cql.row(1, 1), timestamp, "v");
        assertThat(t.node.write(t.table(), row).applied).isTrue();
    }

    private void delete(int partition, long timestamp) {
        MutationWriter mutation = Cql.mutation(partition);
        Cql.deletion(mutation, Cql.before(), Cql.after(), timestamp, 990);
        assertThat(t.node.write(t.table(), mutation.finish()).applied).isTrue();
    }

    private static boolean isForeign(String key) {
        return LOST.contains(HexFormat.fromHexDigitsToLong(key, 0, 16) ^ Long.MIN_VALUE);
    }

    /// Looks at the table after every step of a cleanup.
    private void runWatching(CompletableFuture<Compactions.Outcome> cleanup) {
        Set<String> live = t.visible().keySet();
        while (!t.node.executor.isEmpty()) {
            step();
            assertThat(live).as("the rows that were not deleted").containsAll(t.visible().keySet());
        }
        assertThat(cleanup).isDone();
    }

    /// The timestamps of the files interleave, so no order of whole files is safe.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void noStepExposesADeletedRowAndTheLastLeavesOnlyOwnedRows(int seed) throws IOException {
        Random random = new Random(seed);
        for (int file = 0; file < 6; file++) {
            for (int i = random.nextBoolean() ? 1 : PARTITIONS; i > 0; i--) {
                int partition = random.nextInt(PARTITIONS);
                long timestamp = 10L * file + random.nextInt(seed % 2 == 0 ? 10 : 100);
                if (random.nextBoolean()) {
                    insert(partition, timestamp);
                } else {
                    delete(partition, timestamp);
                }
            }
            t.flush();
        }
        Map<String, NaiveTable.Item> owned = t.stored();
        owned.keySet().removeIf(CleanupOrderTest::isForeign);

        runWatching(t.compactions().cleanup(t.table()));

        t.restart();
        assertThat(t.stored()).isEqualTo(owned);
    }

    @Test
    void aPartialCleanupFreesATombstoneWithTheRowOfAFileThatIsNotDue() {
        t.departing = List.of(TokenRange.between(-1L << 60, 1L << 60));
        t.owned =
                RangeSet.between(Cql.token(FOREIGN.getFirst()), Cql.token(FOREIGN.getFirst()))
                        .complement()
                        .ranges();
        file(0, PARTITIONS, 10);
        delete(FOREIGN.getFirst(), 20);
        t.flush();

        runWatching(t.compactions().partialCleanup(t.table(), _ -> t.owned));

        assertThat(t.stored()).hasSize(PARTITIONS - 1);
    }

    @Test
    void aTombstoneStaysWithItsRowInAMemtable() {
        delete(FOREIGN.getFirst(), 20);
        t.flush();
        insert(FOREIGN.getFirst(), 10);

        runWatching(t.compactions().partialCleanup(t.table(), _ -> t.owned));

        assertThat(t.table().sstables()).hasSize(1);
    }

    @Test
    void aTombstoneStaysWithItsRowOnAFullDisk() {
        file(0, PARTITIONS, 10);
        delete(FOREIGN.getFirst(), 20);
        t.flush();
        t.disk.setUsableBytes(0);

        var cleanup = t.compactions().cleanup(t.table());
        runWatching(cleanup);

        assertThat(cleanup).isCompletedExceptionally();
    }

    @Test
    void aTombstoneStaysWithItsRowInACorruptFile() throws IOException {
        file(0, PARTITIONS, 10);
        SSTable rows = t.table().sstables().getFirst();
        delete(FOREIGN.getFirst(), 20);
        t.flush();
        Set<String> live = t.visible().keySet();
        flip(rows);
        assertThat(t.table().recheck(rows)).isNotNull();

        var _ = t.compactions().cleanup(t.table());
        t.node.runExecutor();

        flip(rows);
        assertThat(t.table().recheck(rows)).isNull();
        assertThat(t.visible().keySet()).isEqualTo(live);
    }
}
