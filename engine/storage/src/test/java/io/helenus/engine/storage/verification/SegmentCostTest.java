package io.helenus.engine.storage.verification;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.helenus.engine.storage.CompactedTable;
import io.helenus.engine.storage.Cql;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.read.SoughtToken;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.codec.BloomFilter;
import io.helenus.sstable.model.RowKeys;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The bookkeeping of one repair segment does not grow with the table.
final class SegmentCostTest {
    private static final List<UUID> REPLICAS = List.of(new UUID(0, 1), new UUID(0, 2));
    private static final int SEGMENTS = 16;

    private static List<ReplicatedRange> range(long left, long right) {
        return List.of(new ReplicatedRange(new TokenRange(left, right), REPLICAS, false));
    }

    private static void repair(TableStore table, long left, long right) throws IOException {
        TableVerification verification = table.verification();
        List<ReplicatedRange> ranges = range(left, right);
        assertThat(new ChangedTokens(table.tracker(), 1).find(verification.of(ranges, false)))
                .isEmpty();
        verification.record(ranges, verification.mark(), right, false);
    }

    private static void write(CompactedTable t, int partition) {
        var mutation = Cql.mutation(partition);
        Cql.entry(mutation, Cql.row(0), Cql.insert(1, "v"));
        t.node.write(t.table(), mutation.finish());
    }

    /// Adds SSTables, and returns the median of the bytes that a segment then allocates.
    private static long growAndRepair(CompactedTable t, int files) throws IOException {
        for (int k = t.table().sstables().size(); k < files; k++) {
            write(t, k);
            t.flush();
        }
        AtomicInteger plans = new AtomicInteger();
        t.table().engine().onFilesChanged(_ -> plans.incrementAndGet());
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long[] bytes = new long[SEGMENTS];
        for (int i = 0; i < SEGMENTS; i++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            repair(t.table(), 1_000 + i, 1_001 + i);
            bytes[i] = threads.getCurrentThreadAllocatedBytes() - before;
            try (var file =
                    t.table()
                            .engine()
                            .files()
                            .open(t.table().directory().resolve(VerificationFile.NAME))) {
                bytes[i] -= file.size(); // the simulated fsync copies it
            }
        }
        assertThat(plans.get() * files)
                .as("SSTables visited by compaction planning")
                .isEqualTo(64 * SEGMENTS);
        Arrays.sort(bytes);
        return bytes[SEGMENTS / 2];
    }

    @Test
    void aSegmentCostsTheSameWithFourTimesTheSSTables() throws IOException {
        try (CompactedTable t = new CompactedTable(new Random(1)).start()) {
            t.table().engine().appendEditsWhen(() -> true);
            t.table().engine().onFilesChanged(_ -> {});
            long few = growAndRepair(t, 128);
            assertThat(growAndRepair(t, 512)).isLessThan(few * 5 / 4);
        }
    }

    @Test
    void twoChangedPartitionsOfOneTokenHaveNoFilterHash() throws IOException {
        try (CompactedTable t = new CompactedTable(new Random(1)).start()) {
            IntStream.of(1, 2, 3).forEach(partition -> write(t, partition));
            byte[] shared = Cql.key(1, Cql.row(0));
            byte[] single = Cql.key(3, Cql.row(0));
            Map<Long, Long> expected =
                    Map.of(
                            RowKeys.token(shared, 0),
                            SoughtToken.ANY_PARTITION,
                            RowKeys.token(single, 0),
                            BloomFilter.hash(single, 0));
            List<VerifiedRange> all = List.of(VerifiedRange.none(TokenRange.ALL_UNWRAPPED));
            assertThat(new ChangedTokens(t.table().tracker(), 2).find(all)).isEqualTo(expected);
            t.flush();
            assertThat(new ChangedTokens(t.table().tracker(), 2).find(all)).isEqualTo(expected);
        }
    }

    @Test
    void repairsWithOtherSegmentBoundsDoNotMultiplyTheRanges() throws IOException {
        try (CompactedTable t = new CompactedTable(new Random(1)).start()) {
            for (int width : new int[] {3, 5, 7}) {
                for (int left = 0; left < 105; left += width) {
                    repair(t.table(), left, left + width);
                }
                assertThat(t.table().verification().of(range(0, 105), false))
                        .hasSize(105 / width)
                        .allMatch(VerifiedRange::isVerified);
            }
        }
    }
}
