package io.helenus.engine.storage.index;

import io.helenus.sstable.cache.BlockCache;

/// What vectors take of the node's memory, for searches and while graphs are made: it is taken from the block cache,
/// and given back to it. Any thread.
public final class VectorMemory {
    private final BlockCache cache;
    private final long cacheBytes;
    private long searchedBytes;
    private long builtBytes;

    public VectorMemory(BlockCache cache) {
        this.cache = cache;
        cacheBytes = cache.statistics().bytesMax();
    }

    /// Of all that are searched.
    private long searchedMax() {
        return cacheBytes / 2;
    }

    /// Of what one graph is made with.
    long builtMax() {
        return cacheBytes / 4;
    }

    /// Takes memory for vectors that are searched.
    ///
    /// @return false if there is not enough
    synchronized boolean take(long bytes) {
        if (searchedBytes + bytes > searchedMax()) {
            return false;
        }
        searchedBytes += bytes;
        share();
        return true;
    }

    synchronized void giveBack(long bytes) {
        searchedBytes -= bytes;
        share();
    }

    /// Takes memory for a graph that is made. There is one at a time.
    ///
    /// @return false if another one is made
    synchronized boolean beginGraph() {
        if (builtBytes > 0) {
            return false;
        }
        builtBytes = Math.max(1, builtMax());
        share();
        return true;
    }

    synchronized void endGraph() {
        builtBytes = 0;
        share();
    }

    private void share() {
        cache.resize(cacheBytes - searchedBytes - builtBytes);
    }
}
