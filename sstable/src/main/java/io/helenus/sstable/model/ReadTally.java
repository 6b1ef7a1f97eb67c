package io.helenus.sstable.model;

/// Counts what a read has scanned, and holds its limits. It counts as Apache Cassandra 5.0 does:
///
/// - a tombstone is a deleted or expired cell, a row deletion in a row without such cells, or a bound of a range
///   deletion, but not a partition deletion;
/// - deletions older than gc_grace are not counted, nor are shadowed cells;
/// - bytes are the stored sizes of the rows' keys and values, live or not.
///
/// Belongs to a [RowReader] and its thread.
public final class ReadTally {
    private long purgeableBefore = Long.MIN_VALUE;
    private int tombstonesMax = Integer.MAX_VALUE;
    private long bytesMax = Long.MAX_VALUE;
    private int tombstones;
    private int tombstonesAtLastRow;
    private int rows;
    private int liveRows;
    private long bytes;

    ReadTally() {}

    /// Starts from zero.
    ///
    /// @param purgeableBefore seconds since 1970: what was deleted before is not counted
    /// @param tombstonesMax more of them end the read with a [ReadLimitException]
    /// @param bytesMax likewise
    public void start(long purgeableBefore, int tombstonesMax, long bytesMax) {
        this.purgeableBefore = purgeableBefore;
        this.tombstonesMax = tombstonesMax;
        this.bytesMax = bytesMax;
        tombstones = 0;
        tombstonesAtLastRow = 0;
        rows = 0;
        liveRows = 0;
        bytes = 0;
    }

    /// The counts at the end of a row.
    public record Counts(int tombstones, int rows, int liveRows, long bytes) {}

    /// The counts without the boundaries after the last row, which a resumed read passes again.
    public Counts save() {
        return new Counts(tombstonesAtLastRow, rows, liveRows, bytes);
    }

    public void restore(Counts saved) {
        tombstones = saved.tombstones;
        tombstonesAtLastRow = tombstones;
        rows = saved.rows;
        liveRows = saved.liveRows;
        bytes = saved.bytes;
    }

    boolean counts(int deletionTime) {
        return Integer.toUnsignedLong(deletionTime) >= purgeableBefore;
    }

    /// A cell that has expired counts as deleted when it was written, as in Cassandra.
    boolean counts(CellView dead) {
        return counts(dead.time - dead.ttl);
    }

    void row(boolean live, int tombstonesInIt, int bytesOfIt) {
        rows++;
        if (live) {
            liveRows++;
        }
        tombstones += tombstonesInIt;
        tombstonesAtLastRow = tombstones;
        bytes += bytesOfIt;
        check();
    }

    /// Counts bytes that another reader has read on behalf of this one.
    public void addBytes(long count) {
        bytes += count;
        check();
    }

    void boundary(RowCursor at) {
        boolean counted =
                at.beforeTimestamp() != RowCursor.NO_DELETION && counts(at.beforeDeletionTime())
                        || at.afterTimestamp() != RowCursor.NO_DELETION
                                && counts(at.afterDeletionTime());
        if (counted && !isOfWholePartition(at)) {
            tombstones++;
            check();
        }
    }

    private static boolean isOfWholePartition(RowCursor at) {
        byte last = at.keyArray()[at.keyOffset() + at.keyLength() - 1];
        return (last == RowKeys.POSITION_PARTITION || last == RowKeys.BOUND_AFTER)
                && at.keyLength() > RowKeys.PARTITION_KEY_OFFSET
                && at.keyLength() == RowKeys.partitionLength(at.keyArray(), at.keyOffset()) + 1;
    }

    private void check() {
        if (tombstones > tombstonesMax || bytes > bytesMax) {
            throw ReadLimitException.INSTANCE;
        }
    }

    public int tombstones() {
        return tombstones;
    }

    /// Live and deleted rows, static rows included.
    public int rows() {
        return rows;
    }

    /// Static rows included.
    public int liveRows() {
        return liveRows;
    }

    public long bytes() {
        return bytes;
    }
}
