package io.helenus.sstable.model;

/// The current item of a [RowCursor] in plain fields, filled by [RowCursor#nextInto]. It refers to the cursor's arrays,
/// and so is valid until the cursor moves. One thread. It stores only changed references, see [AbstractCursor#setKind].
public class CursorItem {
    private static final byte[] NOTHING = {};

    RowCursor.Kind kind = RowCursor.Kind.END;

    /// Whether a deletion is in force just before the item.
    boolean isCovered;

    /// Whether the value needs [RowCursor#loadValueInto].
    boolean isDeferred;

    byte[] keyArray = NOTHING;
    int keyOffset;
    int keyLength;
    byte[] valueArray = NOTHING;
    int valueOffset;
    int valueLength;

    CursorItem() {}

    /// Takes the item that a cursor has moved to.
    ///
    /// @param moved what [RowCursor#next] returned
    public final void set(RowCursor.Kind moved, RowCursor cursor) {
        set(moved, cursor, false);
    }

    /// The same, without a value that the cursor has deferred.
    public final void setOrDefer(RowCursor.Kind moved, RowCursor cursor) {
        set(moved, cursor, cursor.isValueDeferred());
    }

    @SuppressWarnings("ReferenceEquality") // saves a write barrier
    private void set(RowCursor.Kind moved, RowCursor cursor, boolean defers) {
        isDeferred = defers;
        if (kind != moved) {
            kind = moved;
        }
        isCovered = cursor.beforeTimestamp() != RowCursor.NO_DELETION;
        if (moved == RowCursor.Kind.END) {
            clearValue();
            return;
        }
        if (keyArray != cursor.keyArray()) {
            keyArray = cursor.keyArray();
        }
        keyOffset = cursor.keyOffset();
        keyLength = cursor.keyLength();
        if (moved == RowCursor.Kind.BOUNDARY || defers) {
            clearValue();
        } else {
            setValue(cursor.valueArray(), cursor.valueOffset(), cursor.valueLength());
        }
    }

    @SuppressWarnings("ReferenceEquality") // saves a write barrier
    final void setValue(byte[] array, int offset, int length) {
        if (valueArray != array) {
            valueArray = array;
        }
        valueOffset = offset;
        valueLength = length;
    }

    final void clearValue() {
        setValue(NOTHING, 0, 0);
    }

    /// Releases the cursor's arrays.
    final void clear() {
        isCovered = false;
        keyArray = NOTHING;
        valueArray = NOTHING;
    }
}
