package io.helenus.sstable.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.sstable.cache.BlockCache.Admission;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class SlabSupplyTest {
    private final Queue<Runnable> background = new ArrayDeque<>();
    private final BlockCache cache = new BlockCache(64 << 20);
    private final byte[] block = new byte[16 << 10];
    private long offset;

    private boolean isAdmitted() {
        long before = cache.statistics().blocks();
        cache.offer(new BlockHandle().set(1, offset++), block, block.length, Admission.ALWAYS);
        return cache.statistics().blocks() > before;
    }

    @Test
    void aGrowingCacheDropsOffersRatherThanWaitForMemory() {
        cache.allocateOn(background::add);
        assertThat(isAdmitted()).isTrue();
        assertThat(background).as("a cache of one slab needs no spare").isEmpty();

        while (isAdmitted()) {
            assertThat(cache.statistics().bytes()).isLessThan(16 << 20);
        }
        assertThat(background).hasSize(1);
        background.remove().run();

        assertThat(isAdmitted()).isTrue();
        assertThat(background).as("the next spare").hasSize(1);
    }
}
