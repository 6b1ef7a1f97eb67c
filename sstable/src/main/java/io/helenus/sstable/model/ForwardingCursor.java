package io.helenus.sstable.model;

import org.jspecify.annotations.Nullable;

/// The base of cursors whose current item is that of another cursor. Closes that source.
public abstract class ForwardingCursor implements RowCursor {
    /// Null while there is no current item to forward.
    protected @Nullable RowCursor delegate;

    protected final RowCursor source() {
        RowCursor open = delegate;
        if (open == null) {
            throw new IllegalStateException("The cursor is not open");
        }
        return open;
    }

    @Override
    public void skipTo(byte[] key, int offset, int length) {
        source().skipTo(key, offset, length);
    }

    @Override
    public Kind kind() {
        return source().kind();
    }

    @Override
    public byte[] keyArray() {
        return source().keyArray();
    }

    @Override
    public int keyOffset() {
        return source().keyOffset();
    }

    @Override
    public int keyLength() {
        return source().keyLength();
    }

    @Override
    public byte[] valueArray() {
        return source().valueArray();
    }

    @Override
    public int valueOffset() {
        return source().valueOffset();
    }

    @Override
    public int valueLength() {
        return source().valueLength();
    }

    @Override
    public long beforeTimestamp() {
        return source().beforeTimestamp();
    }

    @Override
    public int beforeDeletionTime() {
        return source().beforeDeletionTime();
    }

    @Override
    public long afterTimestamp() {
        return source().afterTimestamp();
    }

    @Override
    public int afterDeletionTime() {
        return source().afterDeletionTime();
    }

    @Override
    public void close() {
        if (delegate != null) {
            delegate.close();
        }
    }
}
