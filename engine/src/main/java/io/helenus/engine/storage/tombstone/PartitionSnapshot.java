package io.helenus.engine.storage.tombstone;

import io.helenus.engine.storage.memtable.CountedMemtable;
import io.helenus.engine.storage.memtable.MemtableCursor;
import io.helenus.engine.storage.tombstone.DeadSpan.Checkpoint;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state in which one read sees a slice of a partition. It finds the cached spans that are true in that state, and adds
/// new ones. Confined to the thread of the read, and valid while that holds the partition.
public final class PartitionSnapshot {
    private final SpanCache cache;
    private final SpanLineage lineage;
    private final CountedMemtable[] memtables;
    private final long activeNumber;
    private final long[] sequences;
    private final byte[] start;
    private final byte[] end;

    /// Whether it includes all writes to the memtables before the active one.
    private boolean isComplete = true;

    /// @param memtables the active one first, with consecutive numbers
    /// @param holders hold the partition in each of them
    public PartitionSnapshot(
            SpanCache cache,
            SpanLineage lineage,
            CountedMemtable[] memtables,
            long activeNumber,
            List<MemtableCursor> holders,
            byte[] start,
            byte[] end) {
        this.cache = cache;
        this.lineage = lineage;
        this.memtables = memtables;
        this.activeNumber = activeNumber;
        this.start = start;
        this.end = end;
        sequences = new long[memtables.length];
        for (int i = 0; i < sequences.length; i++) {
            sequences[i] = Math.max(0, holders.get(i).heldSequence());
            isComplete &=
                    i == 0
                            || (memtables[i].isAtRest()
                                    && memtables[i].memtable().sequence(start) == sequences[i]);
        }
    }

    /// The longest span from a checkpoint that ends within the slice, or null.
    @Nullable DeadSpan find(Checkpoint from, int variant, TombstoneRules rules) {
        for (int level = from.level(); level >= 0; level--) {
            DeadSpan span = cache.get(lineage, variant, from, level);
            if (span != null
                    && span.summary().holdsUnder(rules)
                    && Arrays.compareUnsigned(span.to().key, start) >= 0
                    && Arrays.compareUnsigned(span.to().key, end) < 0
                    && isCurrent(span)) {
                return span;
            }
        }
        return null;
    }

    /// The span may also be newer than this snapshot. It would then hide a row whose deletion the read must not see yet.
    private boolean isCurrent(DeadSpan span) {
        long index = activeNumber - span.memtable();
        if (index < 0 || index >= memtables.length) {
            return false;
        }
        for (int i = 0; i < memtables.length; i++) {
            long seenBySpan =
                    i < index
                            ? 0
                            : i == index
                                    ? span.sequence()
                                    : memtables[i].memtable().sequence(start);
            // A stripe that was empty may not be pinned, and so cannot be searched.
            if (seenBySpan != sequences[i]
                    && (sequences[i] == 0
                            || span.hasChangedIn(
                                    memtables[i].memtable(), Math.min(seenBySpan, sequences[i])))) {
                return false;
            }
        }
        return true;
    }

    void add(Checkpoint from, Checkpoint to, int variant, SpanSummary summary) {
        if (isComplete) {
            lineage.cache = cache;
            cache.put(
                    new DeadSpan(lineage, variant, from, to, summary, activeNumber, sequences[0]));
        }
    }
}
