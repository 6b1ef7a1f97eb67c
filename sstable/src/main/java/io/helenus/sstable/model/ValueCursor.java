package io.helenus.sstable.model;

/// An [AbstractCursor] that also keeps the value of its current item in fields.
public abstract class ValueCursor extends AbstractCursor {
    protected static final byte[] NOTHING = {};

    protected byte[] valueArray = NOTHING;
    protected int valueOffset;
    protected int valueLength;

    @SuppressWarnings("ReferenceEquality") // saves a write barrier
    protected final void setValue(byte[] array, int offset, int length) {
        if (valueArray != array) {
            valueArray = array;
        }
        valueOffset = offset;
        valueLength = length;
    }

    @Override
    public final byte[] valueArray() {
        return valueArray;
    }

    @Override
    public final int valueOffset() {
        return valueOffset;
    }

    @Override
    public final int valueLength() {
        return valueLength;
    }
}
