package io.helenus.engine.replication.read;

import io.helenus.sstable.model.BlockNotCachedException;
import io.helenus.sstable.model.CellView;
import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowView;

/// Wraps a cursor, and tracks the highest timestamp of the rows, cells and deletions that it has passed. Closes its
/// source.
public final class WatchedCursor implements RowCursor {
    private final RowView row = new RowView();
    private final ElementView element = new ElementView();
    private final RowCursor source;
    private long latest;
    private int stepsLeft;

    /// @param latest that is known
    /// @param stepsMax after which it throws [BlockNotCachedException]: there is too much for an event loop
    public WatchedCursor(RowCursor source, long latest, int stepsMax) {
        this.source = source;
        this.latest = latest;
        stepsLeft = stepsMax;
    }

    public int stepsLeft() {
        return stepsLeft;
    }

    /// [#NO_DELETION] if there was nothing.
    public long latest() {
        return latest;
    }

    @Override
    public Kind next() {
        if (--stepsLeft < 0) {
            throw BlockNotCachedException.INSTANCE;
        }
        Kind kind = source.next();
        note(source.beforeTimestamp());
        note(source.afterTimestamp());
        switch (kind) {
            case ROW ->
                    note(
                            latestIn(
                                    row.wrap(
                                            source.valueArray(),
                                            source.valueOffset(),
                                            source.valueLength())));
            case ELEMENT, COLUMN_DELETION -> {
                element.wrap(source.valueArray(), source.valueOffset(), source.valueLength());
                note(element.isColumnDeletion() ? element.timestamp() : element.cell().timestamp());
            }
            case BOUNDARY, END -> {
                // Only deletions in force.
            }
        }
        return kind;
    }

    /// The latest timestamp in a row that has just been wrapped.
    public static long latestIn(RowView row) {
        long latest = row.deletionTimestamp();
        if (row.hasLiveness()) {
            latest = Math.max(latest, row.timestamp());
        }
        CellView cell = row.cell();
        while (row.nextCell()) {
            latest = Math.max(latest, cell.timestamp());
        }
        return latest;
    }

    private void note(long timestamp) {
        latest = Math.max(latest, timestamp);
    }

    @Override
    public Kind kind() {
        return source.kind();
    }

    @Override
    public void skipTo(byte[] key, int offset, int length) {
        source.skipTo(key, offset, length);
    }

    @Override
    public byte[] keyArray() {
        return source.keyArray();
    }

    @Override
    public int keyOffset() {
        return source.keyOffset();
    }

    @Override
    public int keyLength() {
        return source.keyLength();
    }

    @Override
    public byte[] valueArray() {
        return source.valueArray();
    }

    @Override
    public int valueOffset() {
        return source.valueOffset();
    }

    @Override
    public int valueLength() {
        return source.valueLength();
    }

    @Override
    public long beforeTimestamp() {
        return source.beforeTimestamp();
    }

    @Override
    public int beforeDeletionTime() {
        return source.beforeDeletionTime();
    }

    @Override
    public long afterTimestamp() {
        return source.afterTimestamp();
    }

    @Override
    public int afterDeletionTime() {
        return source.afterDeletionTime();
    }

    @Override
    public void close() {
        source.close();
    }
}
