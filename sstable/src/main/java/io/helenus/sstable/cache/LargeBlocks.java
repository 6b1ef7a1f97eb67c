package io.helenus.sstable.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Policy;
import java.util.Arrays;

/// Cached blocks that are too large for slabs, each in its own immutable array. Any thread looks up; changes need the
/// cache's lock.
final class LargeBlocks {
    private record Key(long readerId, long offset) {}

    private static final class Block {
        final byte[] bytes;
        volatile boolean isUsed = true;

        Block(byte[] bytes) {
            this.bytes = bytes;
        }
    }

    private final Cache<Key, Block> blocks =
            Caffeine.newBuilder()
                    .maximumWeight(0)
                    .weigher((Key _, Block block) -> (int) SlabSize.footprint(block.bytes.length))
                    .executor(Runnable::run)
                    .recordStats()
                    .build();
    private final Policy.Eviction<Key, Block> eviction = blocks.policy().eviction().orElseThrow();

    boolean find(BlockHandle handle, boolean isUse) {
        Key key = new Key(handle.readerId, handle.offset);
        Block block = blocks.policy().getIfPresentQuietly(key);
        if (block == null) {
            return false;
        }
        if (isUse) {
            block.isUsed = true;
            var _ = blocks.getIfPresent(key);
        }
        handle.isHot = block.isUsed;
        handle.hold(block.bytes);
        return true;
    }

    void add(BlockHandle key, byte[] source, int length) {
        if (length <= eviction.getMaximum()) {
            var _ =
                    blocks.get(
                            new Key(key.readerId, key.offset),
                            _ -> new Block(Arrays.copyOf(source, length)));
        }
    }

    /// Evicts the blocks without a hit since the last call, which returns their memory to the slabs.
    void age() {
        blocks.asMap().values().removeIf(block -> !block.isUsed);
        blocks.asMap().values().forEach(block -> block.isUsed = false);
    }

    void invalidate(long readerId) {
        blocks.asMap().keySet().removeIf(key -> key.readerId == readerId);
    }

    void limit(long bytesMax) {
        eviction.setMaximum(bytesMax);
    }

    long count() {
        return blocks.estimatedSize();
    }

    long bytes() {
        return eviction.weightedSize().orElse(0);
    }

    long evictions() {
        return blocks.stats().evictionCount();
    }
}
