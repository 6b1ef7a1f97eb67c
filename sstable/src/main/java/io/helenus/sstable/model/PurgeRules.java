package io.helenus.sstable.model;

/// Decides what a compaction may purge although nothing in its input shadows it.
public interface PurgeRules {
    /// The present: what expires before it has expired.
    long nowSeconds();

    /// Whether a deletion, or what has expired, may go: it is older than the grace period, and than all
    /// that its partition has elsewhere.
    ///
    /// @param deletionTime unsigned seconds
    /// @param key of the item, or of another one of its partition
    boolean mayPurge(long timestamp, int deletionTime, byte[] key, int keyOffset);

    /// The same for a cell that has expired. If it stays, it becomes a tombstone as old as the cell.
    ///
    /// @param deletionTime of that tombstone, unsigned seconds
    /// @param expiry unsigned seconds
    default boolean mayPurgeExpired(
            long timestamp, int deletionTime, int expiry, byte[] key, int keyOffset) {
        return mayPurge(timestamp, deletionTime, key, keyOffset);
    }

    /// Whether the values of a row may go before the grace period ends, now that its [#deciding] cell is deleted or has expired.
    /// Asked at most once for a row, and only if it has values.
    ///
    /// @param timestamp of that cell
    default boolean mayPurgeDeadRow(long timestamp, byte[] rowKey, int length) {
        return false;
    }

    /// Whether a row entry with only a clustering spelling may be purged if no element follows it. Must be false for a
    /// reversed cursor, and if elements elsewhere may depend on the entry.
    default boolean mayPurgeSpelling(long timestamp, byte[] key, int keyOffset) {
        return false;
    }

    /// Whether a cell, or the deletion of a column's elements, is gone with its column: see [DroppedCells].
    boolean isDropped(int columnId, long timestamp);

    /// The column by which alone rows are there, see [RowReader#decidedBy]: what others have may go, too.
    default int deciding() {
        return RowReader.ALL;
    }

    /// Whether a table has columns of several cells each.
    boolean hasElements();
}
