package io.helenus.sstable.model;

import java.util.Arrays;

/// Compares two entry values by meaning, not by encoding: for example, a row's base timestamp is arbitrary. Reusable;
/// not thread-safe.
public final class EntryEquality {
    private final RowView left = new RowView();
    private final RowView right = new RowView();

    /// Compares the values of two entries with the same key.
    public boolean isSame(byte[] a, int aOffset, int aLength, byte[] b, int bOffset, int bLength) {
        if (Arrays.equals(a, aOffset, aOffset + aLength, b, bOffset, bOffset + bLength)) {
            return true;
        }
        if (a[aOffset] < 0 || b[bOffset] < 0) { // elements and column headers have one spelling
            return false;
        }
        left.wrap(a, aOffset, aLength);
        right.wrap(b, bOffset, bLength);
        return hasSameHead() && hasSameCells();
    }

    private boolean hasSameHead() {
        if (left.hasLiveness() != right.hasLiveness()
                || left.hasLiveness()
                        && (left.timestamp() != right.timestamp()
                                || left.livenessExpiry() != right.livenessExpiry()
                                || left.livenessTtl() != right.livenessTtl())) {
            return false;
        }
        return left.deletionTimestamp() == right.deletionTimestamp()
                && left.deletionTime() == right.deletionTime()
                && left.spellingLength() == right.spellingLength()
                && (!left.hasSpelling()
                        || Arrays.equals(
                                left.array(),
                                left.spellingOffset(),
                                left.spellingOffset() + left.spellingLength(),
                                right.array(),
                                right.spellingOffset(),
                                right.spellingOffset() + right.spellingLength()));
    }

    private boolean hasSameCells() {
        if (left.cellCount() != right.cellCount()) {
            return false;
        }
        while (left.nextCell() && right.nextCell()) {
            CellView a = left.cell();
            CellView b = right.cell();
            int kinds = ~Cells.CELL_TIMESTAMP; // which says only how it is written
            boolean isSame =
                    a.columnId == b.columnId
                            && (a.flags & kinds) == (b.flags & kinds)
                            && a.timestamp == b.timestamp
                            && a.ttl == b.ttl
                            && a.time == b.time
                            && Arrays.equals(
                                    left.array(),
                                    a.valueOffset,
                                    a.valueOffset + bytes(a),
                                    right.array(),
                                    b.valueOffset,
                                    b.valueOffset + bytes(b));
            if (!isSame) {
                return false;
            }
        }
        return true;
    }

    /// Of the value; of a counter with all that nodes have counted, which may differ where the total is the same.
    private static int bytes(CellView cell) {
        return cell.isCounter() ? cell.end - cell.valueOffset : cell.valueLength;
    }
}
