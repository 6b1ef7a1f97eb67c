package io.helenus.sstable.cache;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// A fixed hash table from a block's key to its position. Any thread looks up and raises frequencies; all other changes
/// need the cache's lock. A key may be in any of the few slots that follow its hash, and if they are all taken it
/// replaces the least frequent entry.
///
/// | bits of an entry | meaning                                 |
/// |------------------|-----------------------------------------|
/// | 0 to 1           | frequency: recent hits, up to three     |
/// | 2 to 23          | the block's end in its slab, in 8 bytes |
/// | 24 to 39         | the slab's number                       |
/// | 40 to 63         | the same bits of the hash               |
final class BlockIndex {
    static final int SLABS_MAX = 1 << 16;

    private static final int WAYS = 8;
    private static final int CACHE_BYTES_PER_SLOT = 1 << 10;
    private static final long FREQUENCY = 3;
    private static final int SLAB_SHIFT = 24;
    private static final long TAG = -1L << 40;
    private static final VarHandle ENTRY = MethodHandles.arrayElementVarHandle(long[].class);

    private final long[] entries;
    private final AtomicReferenceArray<@Nullable Slab> slabs;

    BlockIndex(long cacheBytes, int slabCount) {
        // Less the header, so that a power of two does not spill into another heap region.
        int slots = Math.clamp(cacheBytes / CACHE_BYTES_PER_SLOT, 1 << 12, 1 << 28);
        entries = new long[slots - SlabSize.HEADER_BYTES / Long.BYTES];
        slabs = new AtomicReferenceArray<>(slabCount);
    }

    static long hash(long readerId, long offset) {
        long mixed = (readerId * 0x9E3779B97F4A7C15L ^ offset) * 0xD6E8FEB86659FD93L;
        mixed = (mixed ^ mixed >>> 32) * 0xC4CEB9FE1A85EC53L;
        return mixed ^ mixed >>> 29;
    }

    /// Pins the handle's block if it is cached.
    boolean find(BlockHandle handle, boolean isUse) {
        int slot = slotOf(handle.hash);
        long entry = slot < 0 ? 0 : entryAt(slot);
        Slab slab = slabOf(entry);
        if (slab == null) {
            return false;
        }
        int stripe = slab.pin();
        int end = endOf(entry);
        if ((entryAt(slot) | FREQUENCY) != (entry | FREQUENCY)
                || slabOf(entry) != slab
                || slab.offset(end) != handle.offset
                || slab.readerId(end) != handle.readerId) {
            slab.unpin(stripe);
            return false;
        }
        if (!isUse) {
            handle.isHot = (entry & FREQUENCY) != 0;
        } else if ((entry & FREQUENCY) != FREQUENCY) {
            boolean _ = ENTRY.compareAndSet(entries, slot, entry, entry + 1);
        }
        handle.hold(slab, stripe, end);
        return true;
    }

    int loadEntry(long hash) {
        return (int) entries[firstSlot(hash)];
    }

    /// The entry of a key, or 0.
    long guess(long hash) {
        int slot = slotOf(hash);
        return slot < 0 ? 0 : entryAt(slot);
    }

    int loadTrailer(long entry) {
        Slab slab = slabOf(entry);
        return slab == null ? 0 : slab.length(endOf(entry)) + slab.bytes[endOf(entry) - 1];
    }

    void add(long hash, Slab slab, int end, int frequency) {
        int first = firstSlot(hash);
        int slot = first;
        for (int i = first + 1; i < first + WAYS && entries[slot] != 0; i++) {
            if (entries[i] == 0 || (entries[i] & FREQUENCY) < (entries[slot] & FREQUENCY)) {
                slot = i;
            }
        }
        ENTRY.setVolatile(entries, slot, entryOf(hash, slab, end) | frequency);
    }

    /// @return the entry's frequency, or -1 if another entry has replaced it
    int remove(long hash, Slab slab, int end) {
        long wanted = entryOf(hash, slab, end);
        int first = firstSlot(hash);
        for (int slot = first; slot < first + WAYS; slot++) {
            if ((entryAt(slot) & ~FREQUENCY) == wanted) {
                return (int) ((long) ENTRY.getAndSet(entries, slot, 0L) & FREQUENCY);
            }
        }
        return -1;
    }

    Slab newSlab(byte[] bytes) {
        int number = 0;
        while (slabs.get(number) != null) {
            number++;
        }
        Slab slab = new Slab(number, bytes);
        slabs.set(number, slab);
        return slab;
    }

    /// Leaves a slab without entries to its remaining readers and the collector.
    void discard(Slab slab) {
        slabs.set(slab.number, null);
    }

    private int firstSlot(long hash) {
        return (int) ((hash & 0xffff_ffffL) * (entries.length - WAYS) >>> Integer.SIZE);
    }

    private int slotOf(long hash) {
        int first = firstSlot(hash);
        for (int slot = first; slot < first + WAYS; slot++) {
            if (((entries[slot] ^ hash) & TAG) == 0 && entries[slot] != 0) {
                return slot;
            }
        }
        return -1;
    }

    private long entryAt(int slot) {
        return (long) ENTRY.getVolatile(entries, slot);
    }

    private @Nullable Slab slabOf(long entry) {
        return entry == 0 ? null : slabs.get((int) (entry >>> SLAB_SHIFT) & SLABS_MAX - 1);
    }

    private static int endOf(long entry) {
        return (int) entry << 1 & SlabSize.BYTES_MAX - 8;
    }

    private static long entryOf(long hash, Slab slab, int end) {
        return hash & TAG | (long) slab.number << SLAB_SHIFT | end >>> 1;
    }
}
