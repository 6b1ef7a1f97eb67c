package io.helenus.sstable.model;

/// The base of cursors that omit or trim the items of a source cursor. Owns the source and closes it. Not thread-safe.
abstract class FilterCursor extends ValueCursor {
    final RowCursor source;
    final ByteWriter rewritten = new ByteWriter(256);

    // The source's key, because each call through a stack of cursors is megamorphic.
    private byte[] keyArray = NOTHING;
    private int keyOffset;
    private int keyLength;

    FilterCursor(RowCursor source) {
        this.source = source;
    }

    /// Call it after each step of the source.
    @SuppressWarnings("ReferenceEquality") // saves a write barrier
    final void takeKindAndKey() {
        setKind(source.kind());
        if (kind == Kind.END) {
            return;
        }
        byte[] array = source.keyArray();
        if (keyArray != array) {
            keyArray = array;
        }
        keyOffset = source.keyOffset();
        keyLength = source.keyLength();
    }

    final void takeKindAndDeletions() {
        takeKindAndKey();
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
        return keyArray;
    }

    @Override
    public final int keyOffset() {
        return keyOffset;
    }

    @Override
    public int keyLength() {
        return keyLength;
    }

    @Override
    public void close() {
        source.close();
    }
}
