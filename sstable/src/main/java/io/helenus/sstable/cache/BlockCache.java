package io.helenus.sstable.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Policy;
import com.github.benmanes.caffeine.cache.RemovalCause;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// The node's block cache. Thread-safe; the package documentation has the rules.
///
/// The cache deliberately does not load blocks. After a miss, a caller that may do I/O reads the block outside any lock
/// of the cache and then calls [#put]. Two threads that miss the same block both read it, and the first copy is kept.
/// That costs less than making readers of other blocks wait.
public final class BlockCache {

    /// What happened so far.
    ///
    /// @param hits lookups that found their block
    /// @param misses lookups that did not
    /// @param evictions blocks dropped for room
    /// @param blocks blocks held
    /// @param bytes memory held, keys and bookkeeping included
    /// @param bytesMax limit of `bytes`
    public record Statistics(
            long hits, long misses, long evictions, long blocks, long bytes, long bytesMax) {}

    private static final int ORDINARY_BYTES = 16 << 10;
    private static final int PLACES_MIN = 64;
    private static final int PLACES_MAX = 1 << 19;

    /// One hit in so many is recorded in the eviction policy, which costs several times as much as the hit. The policy
    /// needs fewer samples while the cache is less than half full.
    private static final int SAMPLE_PERIOD = 4;

    private static final int SAMPLE_PERIOD_SPARSE = 16;

    /// A full cache admits a block at one in so many of its repeated misses. Each admitted block is garbage in the old
    /// generation later, and a hot block is missed often enough.
    private static final int ADMISSION_PERIOD = 8;

    private static final int SLOTS_PER_BLOCK = 4;
    private static final int SLOTS_MAX = 1 << 26;

    private final Cache<BlockKey, Block> blocks;
    private final Policy<BlockKey, Block> policy;
    private final Policy.Eviction<BlockKey, Block> eviction;
    private final LongAdder hits = new LongAdder();
    private final LongAdder misses = new LongAdder();
    private final LongAdder evictions = new LongAdder();
    private final AtomicLong lastReaderId = new AtomicLong();

    /// Blocks that were missed of late, by a hash; a place is taken by whoever comes. Written without
    /// order: a mark that gets lost makes a block wait for its next miss.
    private final int[] missed;

    /// A direct-mapped table of blocks that were hit, which takes two memory accesses where Caffeine's map takes five. It
    /// grows with the cache. Slots are written without synchronization: a block is immutable and has its own key, so a
    /// race at worst costs a lookup in the map, or retains an evicted block until its slot is reused.
    private volatile @Nullable Block[] shortcuts = new Block[PLACES_MIN];

    /// Counted here because Caffeine takes a lock to report its size.
    private final AtomicLong heldBytes = new AtomicLong();

    private volatile long halfBytes;
    private volatile boolean full;

    /// @param bytesMax limit of all blocks and their bookkeeping together; 0 caches nothing
    /// @param maintenance runs the cache's housekeeping; `Runnable::run` does it on the caller
    public BlockCache(long bytesMax, Executor maintenance) {
        if (bytesMax < 0) {
            throw new IllegalArgumentException("Block cache of %d bytes".formatted(bytesMax));
        }
        blocks =
                Caffeine.newBuilder()
                        .maximumWeight(bytesMax)
                        .weigher((BlockKey _, Block block) -> block.weight())
                        .executor(maintenance)
                        .evictionListener(
                                (@Nullable BlockKey _, @Nullable Block block, RemovalCause _) ->
                                        noteEviction(block))
                        .build();
        int places = Math.clamp(bytesMax / ORDINARY_BYTES, PLACES_MIN, PLACES_MAX);
        missed = new int[2 * Integer.highestOneBit(places)];
        halfBytes = bytesMax / 2;
        policy = blocks.policy();
        eviction = policy.eviction().orElseThrow();
    }

    private void noteEviction(@Nullable Block block) {
        if (block != null) {
            noteRemoval(block);
        }
        evictions.increment();
        if (!full) {
            full = true;
        }
    }

    private void noteRemoval(Block block) {
        heldBytes.addAndGet(-block.weight());
        @Nullable Block[] table = shortcuts;
        table[block.key().hashCode() & table.length - 1] = null;
    }

    /// Whether a block that was missed is worth a place: while there is room, and sometimes if it was missed
    /// before and not long ago. Of what is read once in a long while only the marks are kept, so reads of more
    /// than fits the cache neither allocate blocks nor keep the policy busy.
    public boolean admits(BlockKey missing) {
        if (!full) {
            return true;
        }
        int mark = missing.hashCode();
        int place = mark & (missed.length - 1);
        if (missed[place] == mark) {
            return missing.isSampled(ADMISSION_PERIOD);
        }
        missed[place] = mark;
        return false;
    }

    /// A number for a reader that nobody else of this cache has or had.
    public long nextReaderId() {
        return lastReaderId.incrementAndGet();
    }

    /// Looks a block up. Tells the policy that it was wanted, but only for a sample of the calls: that
    /// is enough to tell hot from cold, and moving a block in the policy's lists costs more than finding
    /// it. Allocates nothing.
    public @Nullable Block get(BlockKey probe) {
        Block block = getIfCached(probe);
        if (block == null) {
            misses.increment();
        }
        return block;
    }

    /// As [#get], but counts no miss: for a caller that does not read the block if it is absent.
    public @Nullable Block getIfCached(BlockKey probe) {
        @Nullable Block[] table = shortcuts;
        int slot = probe.hashCode() & table.length - 1;
        Block block = table[slot];
        boolean isSampled =
                probe.isSampled(heldBytes.get() < halfBytes ? SAMPLE_PERIOD_SPARSE : SAMPLE_PERIOD);
        if (isSampled || block == null || !block.has(probe)) {
            Block found = isSampled ? blocks.getIfPresent(probe) : peek(probe);
            // Blocks that share a slot replace each other only when sampled, to keep its memory
            // page clean.
            if (found != null && (block == null || isSampled && !block.has(probe))) {
                table[slot] = found;
            }
            block = found;
        }
        if (block != null) {
            hits.increment();
        }
        return block;
    }

    /// The block that a lookup will examine first, which may be another one: for prefetching.
    public @Nullable Block guess(BlockKey probe) {
        @Nullable Block[] table = shortcuts;
        return table[probe.hashCode() & table.length - 1];
    }

    /// Looks a block up without a trace in policy or statistics: for scans.
    public @Nullable Block peek(BlockKey probe) {
        Block block = guess(probe);
        return block != null && block.has(probe) ? block : policy.getIfPresentQuietly(probe);
    }

    /// Adds a block; if another thread was faster, its block stays.
    public void put(Block block) {
        if (blocks.asMap().putIfAbsent(block.key(), block) == null) {
            heldBytes.addAndGet(block.weight());
        }
        int slots = shortcuts.length;
        if (slots < SLOTS_MAX && slots < SLOTS_PER_BLOCK * blocks.estimatedSize()) {
            shortcuts = new Block[2 * slots];
        }
    }

    /// Forgets the blocks of a reader. Walks the whole cache: for threads that may take their time.
    public void invalidate(long readerId) {
        for (Block block : blocks.asMap().values()) {
            if (block.readerId() == readerId && blocks.asMap().remove(block.key(), block)) {
                noteRemoval(block);
                full = false;
            }
        }
    }

    /// Changes the limit; what is too much is evicted.
    public void resize(long bytesMax) {
        eviction.setMaximum(bytesMax);
        halfBytes = bytesMax / 2;
        full = false;
    }

    /// Does the pending housekeeping now: after it the cache is within its limit.
    public void cleanUp() {
        blocks.cleanUp();
    }

    public Statistics statistics() {
        return new Statistics(
                hits.sum(),
                misses.sum(),
                evictions.sum(),
                blocks.estimatedSize(),
                eviction.weightedSize().orElse(0),
                eviction.getMaximum());
    }
}
