package io.helenus.sstable.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.sstable.cache.BlockCache.Admission;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BlockCacheTest {
    private static final int LIMIT = 1 << 20;

    private final BlockCache cache = new BlockCache(LIMIT);

    private static byte[] content(long reader, long offset, int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(reader << 32 ^ offset).nextBytes(bytes);
        return bytes;
    }

    private static boolean holds(BlockHandle handle, byte[] expected) {
        return Arrays.equals(
                handle.array(),
                handle.start(),
                handle.start() + handle.length(),
                expected,
                0,
                expected.length);
    }

    private void put(long reader, int from, int to, int length) {
        for (int i = from; i < to; i++) {
            cache.offer(
                    new BlockHandle().set(reader, i),
                    content(reader, i, length),
                    length,
                    Admission.ALWAYS);
        }
    }

    private int hits(long reader, int from, int to) {
        BlockHandle handle = new BlockHandle();
        int hits = 0;
        for (int i = from; i < to; i++) {
            if (cache.get(handle.set(reader, i))) {
                assertThat(holds(handle, content(reader, i, handle.length()))).isTrue();
                hits++;
            }
        }
        handle.release();
        return hits;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4_096, 16_384, 16_385, 300_000})
    void aBlockIsFoundByReaderAndOffset(int length) {
        put(1, 7, 8, length);
        put(1, 7, 8, length);
        BlockHandle handle = new BlockHandle();
        assertThat(cache.get(handle.set(1, 7))).isTrue();
        assertThat(holds(handle, content(1, 7, length))).isTrue();
        assertThat(hits(2, 7, 8) + hits(1, 8, 9)).isZero();
        assertThat(cache.statistics().blocks()).isOne();
        cache.invalidate(1);
        assertThat(cache.statistics().bytes()).isZero();
    }

    @Test
    void blocksOfAllSizesStayWithinAChangingLimit() {
        Random random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            put(i / 500, i, i + 1, random.nextInt(i % 50 == 0 ? 200_000 : 5_000));
            int _ = hits(i / 500, i - random.nextInt(3), i);
            if (i % 300 == 0) {
                cache.resize(random.nextInt(LIMIT));
                cache.invalidate(i / 500 - 1);
            }
            assertThat(cache.statistics().bytes()).isBetween(0L, cache.statistics().bytesMax());
        }
        cache.resize(0);
        assertThat(cache.statistics().blocks()).isZero();
    }

    @Test
    void aFullCacheReusesItsSlabs() {
        Set<byte[]> arrays = Collections.newSetFromMap(new IdentityHashMap<>());
        BlockHandle handle = new BlockHandle();
        for (int i = 0; i < 10_000; i++) {
            put(1, i, i + 1, 2_000);
            if (cache.get(handle.set(1, i))) {
                arrays.add(handle.array());
            }
        }
        assertThat(arrays.stream().mapToInt(array -> array.length).sum())
                .isBetween(LIMIT * 9 / 10, LIMIT);
    }

    @Test
    void aFullCacheAdmitsWhatIsMissedAgain() {
        byte[] block = content(2, 0, 1_000);
        BlockHandle key = new BlockHandle();
        for (int i = 0; i < 2_000; i++) {
            cache.offer(key.set(1, i), block, block.length, Admission.SECOND_MISS);
        }
        assertThat(cache.statistics().evictions()).isLessThan(2);
        for (int misses = 1; misses <= 2; misses++) {
            cache.offer(key.set(2, 0), block, block.length, Admission.SECOND_MISS);
            assertThat(hits(2, 0, 1)).isEqualTo(misses - 1);
        }
    }

    @Test
    void theSpaceOfAClosedFileIsReusedBeforeAnythingIsEvicted() {
        put(1, 0, 100, 1_000);
        put(2, 0, 800, 1_000);
        cache.invalidate(2);
        put(3, 0, 700, 1_000);
        assertThat(hits(1, 0, 100) + hits(3, 0, 700)).isEqualTo(800);
    }

    @Test
    void hotBlocksSurviveAFloodOfOthers() {
        put(1, 0, 75, 4_000);
        for (int i = 0; i < 5_000; i += 125) {
            put(2, i, i + 125, 4_000);
            assertThat(hits(1, 0, 75)).isEqualTo(75);
        }
        assertThat(cache.statistics().evictions()).isGreaterThan(4_500);
    }

    @Test
    void unusedLargeBlocksGiveWayToSmallOnes() {
        put(1, 0, 5, 100_000);
        put(2, 0, 5_000, 1_000);
        assertThat(hits(1, 0, 5)).isZero();
        assertThat(hits(2, 0, 5_000)).isGreaterThan(900);
    }

    @Test
    void aPinThatIsNeverReleasedKeepsItsBytesAndDoesNotStopTheCache() {
        put(1, 0, 1, 1_000);
        BlockHandle pinned = new BlockHandle();
        assertThat(cache.get(pinned.set(1, 0))).isTrue();
        put(2, 0, 5_000 + SlabRing.PINNED_REFUSALS_MAX, 1_000);
        assertThat(hits(1, 0, 1)).isZero();
        assertThat(hits(2, 5_000, 5_000 + SlabRing.PINNED_REFUSALS_MAX)).isGreaterThan(500);
        assertThat(holds(pinned, content(1, 0, 1_000))).isTrue();
    }

    @Test
    void concurrentReadersNeverSeeAnotherBlock() throws Exception {
        BlockCache tiny = new BlockCache(8 << 10);
        byte[][] blocks = new byte[100][];
        Arrays.setAll(blocks, i -> content(1, i, 100 + i));
        List<Callable<Long>> readers = new ArrayList<>();
        for (int seed = 0; seed < 4; seed++) {
            BlockHandle handle = new BlockHandle();
            IntStream offsets = new SplittableRandom(seed).ints(300_000, 0, blocks.length);
            readers.add(() ->
                    offsets.filter(
                                    i -> {
                                        if (tiny.get(handle.set(1, i))) {
                                            return !holds(handle, blocks[i]);
                                        }
                                        tiny.offer(
                                                handle,
                                                blocks[i],
                                                blocks[i].length,
                                                Admission.ALWAYS);
                                        return false;
                                    })
                            .count());
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(readers.size())) {
            for (Future<Long> wrong : threads.invokeAll(readers)) {
                assertThat(wrong.get()).isZero();
            }
        }
        assertThat(tiny.statistics().hits()).isPositive();
        assertThat(tiny.statistics().evictions()).isPositive();
    }

    @Test
    void peeksLeaveNoTrace() {
        put(1, 1, 2, 10);
        assertThat(cache.peek(new BlockHandle().set(1, 1))).isTrue();
        assertThat(cache.peek(new BlockHandle().set(1, 2))).isFalse();
        assertThat(hits(1, 1, 3)).isOne();
        assertThat(cache.statistics().hits()).isOne();
        assertThat(cache.statistics().misses()).isOne();
    }

    @Test
    void aCacheOfNoBytesHoldsNothing() {
        BlockCache none = new BlockCache(0);
        none.offer(new BlockHandle().set(1, 1), new byte[10], 10, Admission.ALWAYS);
        assertThat(none.statistics().blocks()).isZero();
        assertThatThrownBy(() -> new BlockCache(-1)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @CsvSource({"64, 1", "2048, 1", "3072, 2", "8192, 4", "31744, 16", "262144, 32"})
    void slabsHaveTheRegionSizeOfG1(long heapMib, int regionMib) {
        assertThat(SlabSize.regionBytes(heapMib << 20)).isEqualTo(regionMib << 20);
    }
}
