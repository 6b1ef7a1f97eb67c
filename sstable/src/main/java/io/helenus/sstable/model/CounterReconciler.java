package io.helenus.sstable.model;

import org.jspecify.annotations.Nullable;

/// Merges two versions of a counter, or removes the part of one that a deletion shadows. For each node, the later shard
/// wins. As in Apache Cassandra (`Cells.resolveCounter`), a counter tombstone wins over all increments, whatever their
/// timestamps. Increments after the tombstone are retained but hidden, so that the result is the same whether a row
/// deletion, which ends both, is merged before or after them. Each shard has its own timestamp for this purpose.
/// Reusable and allocation-free; not thread-safe.
final class CounterReconciler {
    private static final byte[] NOTHING = {};

    private final RowWriter writer;
    private final ByteWriter shards = new ByteWriter(4 * CounterShards.BYTES);
    private long total;
    private long latest;

    /// @param writer takes the results
    CounterReconciler(RowWriter writer) {
        this.writer = writer;
    }

    /// Writes the union of the current cells of two rows, if anything remains of it.
    ///
    /// @param a has a counter or the deletion of one
    /// @param b the same of the same column, or null
    /// @param deletedTo everything up to it is deleted
    void merge(RowView a, @Nullable RowView b, long deletedTo) {
        CellView left = a.cell();
        CellView right = b == null ? null : b.cell();
        long deletedAt = RowCursor.NO_DELETION;
        int deletionTime = 0;
        if (left.isTombstone()) {
            deletedAt = CounterShards.deletionTimestamp(a.array(), left);
            deletionTime = left.time;
        }
        if (b != null && right != null && right.isTombstone()) {
            long timestamp = CounterShards.deletionTimestamp(b.array(), right);
            if (Cells.deletionWins(timestamp, right.time, deletedAt, deletionTime)) {
                deletedAt = timestamp;
                deletionTime = right.time;
            }
        }
        if (deletedAt <= deletedTo) {
            deletedAt = RowCursor.NO_DELETION;
        }
        unite(
                a.array(),
                left,
                b == null ? NOTHING : b.array(),
                right,
                Math.max(deletedAt, deletedTo));
        if (shards.length() > 0) {
            writer.counter(left.columnId, latest, deletedAt, deletionTime, total, shards);
        } else if (deletedAt != RowCursor.NO_DELETION) {
            writer.tombstone(left.columnId, deletedAt, deletionTime);
        }
    }

    private void unite(
            byte[] a, CellView left, byte[] b, @Nullable CellView right, long deletedTo) {
        shards.clear();
        total = 0;
        latest = Long.MIN_VALUE;
        int atA = left.shardsOffset;
        int endA = atA == 0 ? 0 : left.end;
        int atB = right == null ? 0 : right.shardsOffset;
        int endB = atB == 0 || right == null ? 0 : right.end;
        while (atA < endA || atB < endB) {
            int order;
            if (atB == endB) {
                order = -1;
            } else if (atA == endA) {
                order = 1;
            } else {
                order = CounterShards.compareNodes(a, atA, b, atB);
            }
            boolean fromA = order < 0 || order == 0 && CounterShards.leftWins(a, atA, b, atB);
            add(fromA ? a : b, fromA ? atA : atB, deletedTo);
            atA += order <= 0 ? CounterShards.BYTES : 0;
            atB += order >= 0 ? CounterShards.BYTES : 0;
        }
    }

    private void add(byte[] array, int shard, long deletedTo) {
        long timestamp = CounterShards.timestamp(array, shard);
        if (timestamp > deletedTo) {
            shards.writeBytes(array, shard, CounterShards.BYTES);
            total += CounterShards.count(array, shard);
            latest = Math.max(latest, timestamp);
        }
    }
}
