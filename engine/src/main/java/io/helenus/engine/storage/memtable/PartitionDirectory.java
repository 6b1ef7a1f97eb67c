package io.helenus.engine.storage.memtable;

import io.helenus.sstable.model.ByteWriter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/// Finds the partitions of a stripe by token, and links them in key order; [Memtable] explains the design. The stripe's
/// holder inserts; any thread reads.
final class PartitionDirectory {
    private static final VarHandle DIRECTORY;
    private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(long[].class);

    private static final int DIRECTORY_SLOTS_MIN = 8;

    /// In the marks of a slot: it has more than one partition.
    private static final int SEVERAL = 1 << 31;

    static {
        try {
            DIRECTORY =
                    MethodHandles.lookup()
                            .findVarHandle(PartitionDirectory.class, "directory", long[].class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final StripeMemory memory;
    private final int stripeBits;
    private int partitions;

    /// The low half of a slot is its first partition. The high half has its *marks*: [#SEVERAL], and one bit for each
    /// 31st of the slot's tokens in which it has a partition. They let most reads of absent partitions, and most
    /// insertions, do without the cache misses for partition records.
    private long[] directory = new long[DIRECTORY_SLOTS_MIN];

    PartitionDirectory(StripeMemory memory, int stripeBits) {
        this.memory = memory;
        this.stripeBits = stripeBits;
    }

    int count() {
        return partitions;
    }

    long bytes() {
        return (long) Long.BYTES * directory.length;
    }

    int findOrInsert(byte[] key, int offset, int length) {
        long token = ByteWriter.getLong(key, offset);
        int bucket = bucketOf(token, directory.length);
        int mark = markOf(token, directory.length);
        long slot = directory[bucket];
        int marks = marks(slot);
        int before = 0;
        int after = (int) slot;
        if (after == 0) {
            after = firstFrom(directory, bucket + 1);
        } else if ((marks & SEVERAL) == 0 && mark > marks) {
            before = after;
            after = firstFrom(directory, bucket + 1);
        } else if (mark >= Integer.lowestOneBit(marks)) {
            while (after != 0) {
                int order = memory.comparePartition(after, token, key, offset, length);
                if (order == 0) {
                    return after;
                }
                if (order > 0) {
                    break;
                }
                before = after;
                after = memory.next(after);
            }
        }
        int added = memory.newPartition(key, offset, length, after);
        int previous = before == 0 ? lastInBucketsBelow(bucket) : before;
        if (previous != 0) {
            memory.setNext(previous, added);
        }
        SLOT.setRelease(directory, bucket, with(slot, mark, before == 0 ? added : (int) slot));
        if (++partitions > directory.length) {
            growDirectory();
        }
        return added;
    }

    private void growDirectory() {
        long[] grown = new long[2 * directory.length];
        memory.prefetchWords();
        for (int p = first(); p != 0; p = memory.next(p)) {
            long token = memory.token(p);
            int bucket = bucketOf(token, grown.length);
            long slot = grown[bucket];
            grown[bucket] = with(slot, markOf(token, grown.length), slot == 0 ? p : (int) slot);
        }
        DIRECTORY.setRelease(this, grown);
    }

    /// A slot with one more partition.
    private static long with(long slot, int mark, int first) {
        int marks = slot == 0 ? mark : marks(slot) | mark | SEVERAL;
        return (long) marks << Integer.SIZE | Integer.toUnsignedLong(first);
    }

    private static int marks(long slot) {
        return (int) (slot >>> Integer.SIZE);
    }

    /// Within a slot, a greater mark means a greater token.
    private int markOf(long token, int slots) {
        long rest = token << stripeBits + Integer.numberOfTrailingZeros(slots) >>> Integer.SIZE;
        return 1 << (int) (rest * (Integer.SIZE - 1) >>> Integer.SIZE);
    }

    /// Tokens are uniform, so the bits below the stripe's spread them evenly.
    private int bucketOf(long token, int slots) {
        return (int) (token << stripeBits >>> Long.numberOfLeadingZeros(slots) + 1);
    }

    private long[] directory() {
        return (long[]) DIRECTORY.getAcquire(this);
    }

    private static long slot(long[] directory, int bucket) {
        return (long) SLOT.getAcquire(directory, bucket);
    }

    /// The first partition, or 0.
    int first() {
        return firstFrom(directory(), 0);
    }

    private static int firstFrom(long[] slots, int from) {
        for (int i = from; i < slots.length; i++) {
            int partition = (int) slot(slots, i);
            if (partition != 0) {
                return partition;
            }
        }
        return 0;
    }

    private int lastInBucketsBelow(int bucket) {
        long[] slots = directory();
        for (int i = bucket - 1; i >= 0; i--) {
            long slot = slot(slots, i);
            int partition = (int) slot;
            if (partition != 0) {
                int next = (marks(slot) & SEVERAL) == 0 ? 0 : memory.next(partition);
                while (next != 0 && bucketOf(memory.token(next), slots.length) == i) {
                    partition = next;
                    next = memory.next(partition);
                }
                return partition;
            }
        }
        return 0;
    }

    /// The partition to which a row key belongs, or 0.
    ///
    /// @param length of the key's part before the position
    int find(byte[] key, int offset, int length) {
        long token = ByteWriter.getLong(key, offset);
        int partition = firstCandidate(token);
        while (partition != 0) {
            int order = memory.comparePartition(partition, token, key, offset, length);
            if (order >= 0) {
                return order == 0 ? partition : 0;
            }
            partition = memory.next(partition);
        }
        return 0;
    }

    /// Where the search for a token begins; 0 if no partition has that token.
    int firstCandidate(long token) {
        long[] slots = directory();
        long slot = slot(slots, bucketOf(token, slots.length));
        return (marks(slot) & markOf(token, slots.length)) == 0 ? 0 : (int) slot;
    }

    /// The first partition with keys at or after a key of any form, or 0.
    int firstNotBefore(byte[] key, int offset, int length) {
        long[] slots = directory();
        int bucket = bucketOf(Stripe.paddedToken(key, offset, length), slots.length);
        int partition = firstFrom(slots, bucket);
        while (partition != 0 && memory.endsBefore(partition, key, offset, length)) {
            partition = memory.next(partition);
        }
        return partition;
    }

    /// The last partition with keys before a key of any form, or 0.
    int lastBefore(byte[] key, int offset, int length) {
        long[] slots = directory();
        int bucket = bucketOf(Stripe.paddedToken(key, offset, length), slots.length);
        int partition = (int) slot(slots, bucket);
        int before = 0;
        while (partition != 0 && memory.startsBefore(partition, key, offset, length)) {
            before = partition;
            partition = memory.next(partition);
        }
        return before != 0 ? before : lastInBucketsBelow(bucket);
    }

    /// The last partition, or 0.
    int last() {
        return lastInBucketsBelow(directory().length);
    }

    // ---- Prefetching

    int directorySlots() {
        return directory().length;
    }

    /// The slot of a token, only to prefetch it.
    int loadSlot(long token) {
        long[] slots = directory();
        return (int) slot(slots, bucketOf(token, slots.length));
    }
}
