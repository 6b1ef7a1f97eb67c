package io.helenus.engine.storage.tombstone;

import io.helenus.engine.storage.memtable.Memtable;
import io.helenus.sstable.model.EntryHash;
import java.util.Arrays;

/// The items of a partition from one checkpoint up to another, all of which a read has found dead. Immutable.
///
/// @param variant the direction and the kind of read that it serves
/// @param memtable the number of the memtable that was active; the read has seen all of the earlier ones
/// @param sequence up to which the read has seen that memtable
record DeadSpan(
        SpanLineage lineage,
        int variant,
        Checkpoint from,
        Checkpoint to,
        SpanSummary summary,
        long memtable,
        long sequence) {
    static final int LEVELS = 12;

    /// The heap of a span without its keys.
    static final int BYTES = 240;

    /// A row or a deletion bound at which spans begin and end.
    static final class Checkpoint {
        private static final int FIRST_LEVEL_BITS = 3;
        private static final int LEVEL_BITS = 2;

        final byte[] key;

        /// The key after it and its elements.
        final byte[] after;

        final long hash;

        /// @param hash from [#hash]
        Checkpoint(byte[] key, long hash) {
            this.key = key;
            this.hash = hash;
            after = key.clone();
            after[key.length - 1]++;
        }

        /// Part of the internode protocol, like [#level].
        static long hash(byte[] key, int length) {
            return EntryHash.ofBytes(0, key, 0, length);
        }

        /// Negative if the key is no checkpoint.
        static int level(long hash) {
            int bits = Long.numberOfLeadingZeros(hash) - FIRST_LEVEL_BITS;
            return Math.min(LEVELS - 1, Math.floorDiv(bits, LEVEL_BITS));
        }

        int level() {
            return level(hash);
        }
    }

    int level() {
        return Math.min(from.level(), to.level());
    }

    long bytes() {
        return BYTES + 2L * (from.key.length + to.key.length);
    }

    /// Includes the last checkpoint, which a change could remove.
    boolean hasChangedIn(Memtable table, long since) {
        return Arrays.compareUnsigned(from.key, to.key) < 0
                ? table.hasChangeAfter(since, from.key, to.after)
                : table.hasChangeAfter(since, to.key, from.after);
    }

    /// The same span, known to be unchanged until the end of its memtable.
    DeadSpan inNextMemtable() {
        return new DeadSpan(lineage, variant, from, to, summary, memtable + 1, 0);
    }
}
