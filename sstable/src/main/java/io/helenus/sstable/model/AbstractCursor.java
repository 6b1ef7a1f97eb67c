package io.helenus.sstable.model;

/// The base of cursors that keep the kind of their current item, and the deletions around it, in fields.
public abstract class AbstractCursor implements RowCursor {
    protected Kind kind = Kind.END;
    protected long beforeTimestamp = NO_DELETION;
    protected int beforeTime;
    protected long afterTimestamp = NO_DELETION;
    protected int afterTime;

    /// G1 follows each store of a reference with a memory fence, so code that runs for each row stores only changed ones.
    protected final void setKind(Kind next) {
        if (kind != next) {
            kind = next;
        }
    }

    /// Sets the deletion in force on both sides of the current item.
    protected final void setDeletion(long timestamp, int time) {
        beforeTimestamp = timestamp;
        beforeTime = time;
        afterTimestamp = timestamp;
        afterTime = time;
    }

    /// Moves past the current item: the deletion after it is the one before the next.
    protected final void carryDeletion() {
        beforeTimestamp = afterTimestamp;
        beforeTime = afterTime;
    }

    @Override
    public Kind kind() {
        return kind;
    }

    @Override
    public long beforeTimestamp() {
        return beforeTimestamp;
    }

    @Override
    public int beforeDeletionTime() {
        return beforeTime;
    }

    @Override
    public long afterTimestamp() {
        return afterTimestamp;
    }

    @Override
    public int afterDeletionTime() {
        return afterTime;
    }
}
