package io.helenus.sstable.model;

/// The clustering spelling of a row entry that is completely shadowed or purged. Elements have no spelling of their own row,
/// so a cursor emits this item in place of the entry if one of them survives. Reused; one thread.
final class ShadowedSpelling extends CursorItem {
    /// Forward, the key of the shadowed row; in reverse, that of the last surviving element. Empty if there is none.
    private final ByteWriter key = new ByteWriter(0);

    private final ByteWriter value = new ByteWriter(0);
    private final RowWriter writer = new RowWriter();

    void reset() {
        key.clear();
    }

    /// Notes that the cursor's current row entry is shadowed.
    ///
    /// @param row is overwritten
    /// @return whether the cursor has to emit this item now, which happens only in reverse
    boolean replaces(RowCursor cursor, boolean reversed, RowView row) {
        byte[] entry = cursor.valueArray();
        if ((entry[cursor.valueOffset()] & Cells.ROW_SPELLING) == 0
                || (reversed && !isRowOfLastElement(cursor))) {
            return false;
        }
        row.wrap(entry, cursor.valueOffset(), cursor.valueLength());
        writer.beginAs(value.clear(), entry, row, false, false).end();
        setValue(value.array(), 0, value.length());
        copyKey(cursor);
        keyArray = key.array();
        keyLength = key.length();
        return reversed;
    }

    /// Notes that the cursor's current element or column deletion survives.
    ///
    /// @return whether the cursor has to emit this item first, which happens only forward and once per row
    boolean precedes(RowCursor cursor, boolean reversed) {
        if (reversed) {
            copyKey(cursor);
            return false;
        }
        boolean isDue =
                key.length() > 0
                        && RowKeys.startsWith(
                                cursor.keyArray(), cursor.keyOffset(), cursor.keyLength(), key);
        reset();
        return isDue;
    }

    private boolean isRowOfLastElement(RowCursor cursor) {
        byte[] row = cursor.keyArray();
        int length = cursor.keyLength();
        return key.length() > length
                && RowKeys.compare(key.array(), 0, length, row, cursor.keyOffset(), length) == 0;
    }

    private void copyKey(RowCursor cursor) {
        key.clear().writeBytes(cursor.keyArray(), cursor.keyOffset(), cursor.keyLength());
    }
}
