package io.helenus.sstable.model;

/// The base of cursors that omit or trim the items of a source cursor. Owns the source and closes it. Not thread-safe.
abstract class FilterCursor extends ValueCursor {
    final RowCursor source;
    final ByteWriter rewritten = new ByteWriter(256);

    FilterCursor(RowCursor source) {
        this.source = source;
    }

    final void takeKindAndDeletions() {
        kind = source.kind();
        beforeTimestamp = source.beforeTimestamp();
        beforeTime = source.beforeDeletionTime();
        afterTimestamp = source.afterTimestamp();
        afterTime = source.afterDeletionTime();
    }

    /// Shows the value as it is in the source.
    final void takeValue() {
        setValue(source.valueArray(), source.valueOffset(), source.valueLength());
    }

    /// Shows what was rewritten.
    final void takeRewritten() {
        setValue(rewritten.array(), 0, rewritten.length());
    }

    @Override
    public final Kind next() {
        boolean there = nextWithin(Integer.MAX_VALUE);
        while (!there) {
            there = nextWithin(Integer.MAX_VALUE);
        }
        return kind;
    }

    @Override
    public abstract boolean nextWithin(int items);

    @Override
    public void skipTo(byte[] key, int offset, int length) {
        throw new UnsupportedOperationException("a filter is read from its start to its end");
    }

    @Override
    public final byte[] keyArray() {
        return source.keyArray();
    }

    @Override
    public final int keyOffset() {
        return source.keyOffset();
    }

    @Override
    public int keyLength() {
        return source.keyLength();
    }

    @Override
    public void close() {
        source.close();
    }
}
