package io.helenus.sstable.codec;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Bounds the native memory of Zstandard dictionaries, with second-chance eviction. An evicted dictionary is freed when its
/// last decompression ends. Thread-safe; a hit takes no lock.
public final class DictionaryCache {
    /// For all SSTables of the process: a 16th of the heap limit.
    public static final DictionaryCache SHARED =
            new DictionaryCache(Runtime.getRuntime().maxMemory() / 16);

    /// The entropy tables that Zstandard builds for each dictionary.
    private static final int TABLE_BYTES = 28 << 10;

    private final long bytesMax;
    private final AtomicLong allocatedBytes = new AtomicLong();

    /// Also the lock for changing a slot's entry.
    private final SequencedSet<Slot> resident = new LinkedHashSet<>();

    public DictionaryCache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// The native memory that has not been freed.
    public long allocatedBytes() {
        return allocatedBytes.get();
    }

    Slot newSlot(Supplier<byte[]> content) {
        return new Slot(content);
    }

    /// A reference-counted native dictionary.
    final class Entry {
        final DictionaryContext.Loaded dictionary;
        private final int bytes;

        /// At first the cache and the thread that loaded it.
        private final AtomicInteger pins = new AtomicInteger(2);

        private Entry(byte[] content) {
            dictionary = DictionaryContext.load(content);
            bytes = content.length + TABLE_BYTES;
            allocatedBytes.addAndGet(bytes);
        }

        private boolean tryPin() {
            return pins.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
        }

        void unpin() {
            if (pins.decrementAndGet() == 0) {
                dictionary.free();
                allocatedBytes.addAndGet(-bytes);
            }
        }
    }

    /// Holds the entry of one dictionary while that is resident.
    final class Slot {
        private final Supplier<byte[]> content;
        private volatile @Nullable Entry entry;

        /// Unsynchronized: a lost update only affects the order of eviction.
        private boolean wasUsed;

        private Slot(Supplier<byte[]> content) {
            this.content = content;
        }

        Entry pin() {
            Entry known = entry;
            if (known != null && known.tryPin()) {
                if (!wasUsed) {
                    wasUsed = true;
                }
                return known;
            }
            Entry loaded = new Entry(content.get());
            synchronized (resident) {
                clear(); // another thread may have loaded it too
                evict();
                entry = loaded;
                resident.add(this);
            }
            return loaded;
        }

        void clear() {
            synchronized (resident) {
                Entry known = entry;
                if (known != null) {
                    entry = null;
                    resident.remove(this);
                    known.unpin();
                }
            }
        }
    }

    private void evict() {
        int chances = resident.size();
        while (allocatedBytes.get() > bytesMax && !resident.isEmpty()) {
            Slot oldest = resident.getFirst();
            if (oldest.wasUsed && chances-- > 0) {
                oldest.wasUsed = false;
                resident.addLast(oldest);
            } else {
                oldest.clear();
            }
        }
    }
}
