package io.helenus.engine.storage.tombstone;

import io.helenus.engine.storage.memtable.Memtable;
import org.jspecify.annotations.Nullable;

/// Identifies the successive Views of a table between which rows have changed only by writes to its memtables. Thread-safe.
public final class SpanLineage {
    /// Keeps the spans of tables with equal keys in different slots.
    final int seed;

    /// Null until it has a span.
    volatile @Nullable SpanCache cache;

    public SpanLineage(int seed) {
        this.seed = seed;
    }

    /// A lineage of the same table without spans.
    public SpanLineage restarted() {
        return new SpanLineage(seed + 1);
    }

    /// Keeps the spans valid that the table's oldest memtable has not changed. Call it before that leaves the View.
    ///
    /// @param flushed at rest
    public void beforeFlush(Memtable flushed, long number) {
        SpanCache spans = cache;
        if (spans != null) {
            spans.carryOver(this, flushed, number);
        }
    }
}
