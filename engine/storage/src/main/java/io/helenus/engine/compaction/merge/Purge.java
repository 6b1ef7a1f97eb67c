package io.helenus.engine.compaction.merge;

import io.helenus.engine.compaction.strategy.TableCompaction;
import io.helenus.engine.storage.read.DroppedContent;
import io.helenus.engine.storage.verification.PurgeLimits;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.PurgeRules;
import io.helenus.sstable.model.RowKeys;
import java.util.function.BooleanSupplier;

/// Decides what one compaction may purge. It looks up a partition's timestamps outside the compaction at most once, and
/// only if the partition has something past its grace period. Used by one thread at a time.
public final class Purge implements PurgeRules {
    /// See [OverlapTimestamps#oldest].
    @FunctionalInterface
    public interface Outside {
        long oldest(byte[] key, int offset);
    }

    private final TableCompaction table;
    private final long nowSeconds;
    private final long gcBefore;
    private final PurgeLimits.ByToken verified;
    private final Outside outside;
    private final OverlapMarkers markers;
    private final DroppedContent dropped;
    private final BooleanSupplier stopped;
    private final ByteWriter partition = new ByteWriter();
    private long oldestOutside;
    private long earliestUnverifiedSeconds = Long.MAX_VALUE;

    public Purge(
            TableCompaction table,
            long nowSeconds,
            PurgeLimits.ByToken verified,
            Outside outside,
            OverlapMarkers markers,
            BooleanSupplier stopped) {
        this.table = table;
        this.nowSeconds = nowSeconds;
        gcBefore = nowSeconds - table.gcGraceSeconds();
        this.verified = verified;
        this.outside = outside;
        this.markers = markers;
        dropped = new DroppedContent(table.dropped());
        this.stopped = stopped;
    }

    @Override
    public long nowSeconds() {
        return nowSeconds;
    }

    @Override
    public boolean mayPurge(long timestamp, int deletionTime, byte[] key, int keyOffset) {
        if (Integer.toUnsignedLong(deletionTime) >= gcBefore
                || !isVerified(deletionTime, key, keyOffset)) {
            return false;
        }
        int length = RowKeys.partitionLength(key, keyOffset);
        boolean known =
                partition.length() == length
                        && RowKeys.startsWith(key, keyOffset, length, partition.array(), 0, length);
        if (!known) {
            if (stopped.getAsBoolean()) {
                // Where all is purged, no item leads back to the step that would notice.
                throw new StoppedException();
            }
            partition.clear().writeBytes(key, keyOffset, length);
            oldestOutside = outside.oldest(key, keyOffset);
        }
        return timestamp < oldestOutside;
    }

    /// SSTables record the expiry of such a cell, not the earlier time that it gets as a tombstone.
    @Override
    public boolean mayPurgeExpired(
            long timestamp, int deletionTime, int expiry, byte[] key, int keyOffset) {
        if (isVerified(expiry, key, keyOffset)) {
            boolean isPurged = mayPurge(timestamp, deletionTime, key, keyOffset);
            // Without a limit the cell may only be exempt, which a change of tombstone_gc ends.
            if (isPurged || verifiedBefore(key, keyOffset) != Long.MAX_VALUE) {
                return isPurged;
            }
        }
        earliestUnverifiedSeconds =
                Math.min(earliestUnverifiedSeconds, Integer.toUnsignedLong(deletionTime));
        return false;
    }

    @Override
    public boolean mayPurgeDeadRow(long timestamp, byte[] rowKey, int length) {
        return markers.staysDead(timestamp, rowKey, length);
    }

    /// A spelling deletes nothing, so it has no grace period. Newer writes have their own spelling.
    @Override
    public boolean mayPurgeSpelling(long timestamp, byte[] key, int keyOffset) {
        return mayPurge(timestamp, 0, key, keyOffset);
    }

    private boolean isVerified(int seconds, byte[] key, int keyOffset) {
        return Integer.toUnsignedLong(seconds) < verifiedBefore(key, keyOffset);
    }

    private long verifiedBefore(byte[] key, int keyOffset) {
        return verified.verifiedBefore(RowKeys.token(key, keyOffset));
    }

    /// The earliest deletion time that a possibly unverified expired cell has received.
    public long earliestUnverifiedSeconds() {
        return earliestUnverifiedSeconds;
    }

    @Override
    public boolean isDropped(int columnId, long timestamp) {
        return dropped.isDropped(columnId, timestamp);
    }

    /// Whether there were cells that stay, of columns that the table does not have now.
    public boolean keepsDropped() {
        return dropped.hasRest();
    }

    @Override
    public int deciding() {
        return table.deciding();
    }

    @Override
    public boolean hasElements() {
        return table.hasElements();
    }

    /// The compaction was stopped. Carries no stack.
    public static final class StoppedException extends RuntimeException {
        StoppedException() {
            super("The compaction was stopped", null, false, false);
        }
    }
}
