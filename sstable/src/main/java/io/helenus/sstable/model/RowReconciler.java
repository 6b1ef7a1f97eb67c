package io.helenus.sstable.model;

import java.util.Arrays;

/// Merges two versions of the same entry, and removes what a deletion shadows. The merge is commutative, associative
/// and idempotent, so the order in which replicas, files and threads merge does not matter. Reusable and
/// allocation-free; not thread-safe.
public final class RowReconciler {
    /// What [#dropShadowed] found.
    public enum Remains {
        /// All of it: nothing was written.
        ALL,
        /// Some of it, which was written.
        SOME,
        /// Nothing.
        NONE
    }

    private final RowView left = new RowView();
    private final RowView right = new RowView();
    private final ElementView leftElement = new ElementView();
    private final ElementView rightElement = new ElementView();
    private final RowWriter writer = new RowWriter();
    private final CounterReconciler counters = new CounterReconciler(writer);

    /// Appends the merged value of two entries with the same key to `out`.
    public void merge(
            byte[] a,
            int aOffset,
            int aLength,
            byte[] b,
            int bOffset,
            int bLength,
            ByteWriter out) {
        if (a[aOffset] >= 0) {
            mergeRows(left.wrap(a, aOffset, aLength), right.wrap(b, bOffset, bLength), out);
            return;
        }
        leftElement.wrap(a, aOffset, aLength);
        rightElement.wrap(b, bOffset, bLength);
        boolean leftWins =
                leftElement.isColumnDeletion()
                        ? !Cells.deletionWins(
                                rightElement.timestamp(),
                                rightElement.deletionTime(),
                                leftElement.timestamp(),
                                leftElement.deletionTime())
                        : leftElementWins(a, b);
        if (leftWins) {
            out.writeBytes(a, aOffset, aLength);
        } else {
            out.writeBytes(b, bOffset, bLength);
        }
    }

    /// Which of two entries with the same key is already their merged value, because it is a newer version of all
    /// that the other has. That is the usual result of an overwrite, and nothing has to be written for it.
    ///
    /// @return positive for `a`, negative for `b`, 0 if they need [#merge]
    public int superseding(byte[] a, int aOffset, int aLength, byte[] b, int bOffset, int bLength) {
        if (a[aOffset] < 0) {
            leftElement.wrap(a, aOffset, aLength);
            rightElement.wrap(b, bOffset, bLength);
            return Long.compare(leftElement.timestamp(), rightElement.timestamp());
        }
        if (((a[aOffset] | b[bOffset]) & ~(Cells.ROW_LIVENESS | Cells.ROW_LIVENESS_EXPIRES)) != 0) {
            return 0; // row deletions and spellings
        }
        left.wrap(a, aOffset, aLength);
        right.wrap(b, bOffset, bLength);
        int order = Long.compare(left.timestamp(), right.timestamp());
        RowView newer = order > 0 ? left : right;
        RowView older = order > 0 ? right : left;
        return newer.hasLiveness() && overwritesCells(newer, older) ? order : 0;
    }

    private static boolean overwritesCells(RowView newer, RowView older) {
        CellView cell = newer.cell();
        CellView old = older.cell();
        while (older.nextCell()) {
            do {
                if (!newer.nextCell()) {
                    return false;
                }
            } while (cell.columnId < old.columnId);
            if (cell.columnId != old.columnId
                    || cell.timestamp <= old.timestamp
                    || cell.isCounter()
                    || old.isCounter()) {
                return false;
            }
        }
        return true;
    }

    /// Of two that differ only in how their path is spelled, the greater wins, whichever comes first.
    private boolean leftElementWins(byte[] a, byte[] b) {
        boolean wins = Cells.leftWins(a, leftElement.cell(), b, rightElement.cell());
        if (leftElement.spellingLength() < 0 && rightElement.spellingLength() < 0) {
            return wins;
        }
        boolean isTie = wins && Cells.leftWins(b, rightElement.cell(), a, leftElement.cell());
        return isTie ? compareSpellings(a, leftElement, b, rightElement) >= 0 : wins;
    }

    private static int compareSpellings(byte[] a, ElementView left, byte[] b, ElementView right) {
        return Arrays.compareUnsigned(
                a,
                left.spellingOffset(),
                left.spellingOffset() + Math.max(0, left.spellingLength()),
                b,
                right.spellingOffset(),
                right.spellingOffset() + Math.max(0, right.spellingLength()));
    }

    private void mergeRows(RowView a, RowView b, ByteWriter out) {
        RowView deletion =
                Cells.deletionWins(
                                b.deletionTimestamp(),
                                b.deletionTime(),
                                a.deletionTimestamp(),
                                a.deletionTime())
                        ? b
                        : a;
        long deletedTo = deletion.deletionTimestamp();
        boolean aLives = a.hasLiveness() && a.timestamp() > deletedTo;
        boolean bLives = b.hasLiveness() && b.timestamp() > deletedTo;
        boolean fromA = aLives && (!bLives || Cells.leftLivenessWins(a, b));
        boolean liveness = aLives || bLives;
        RowView live = fromA ? a : b;
        RowView spelled = spelling(a, b);
        long base = liveness ? live.timestamp() : Math.max(a.timestamp(), b.timestamp());
        writer.begin(
                out,
                liveness,
                base,
                liveness ? live.livenessTtl() : 0,
                live.livenessExpiry(),
                deletedTo,
                deletion.deletionTime(),
                spelled.array(),
                spelled.spellingOffset(),
                spelled.spellingLength());
        mergeCells(a, b, deletedTo);
        writer.end();
    }

    private void mergeCells(RowView a, RowView b, long deletedTo) {
        boolean hasA = a.nextCell();
        boolean hasB = b.nextCell();
        while (hasA || hasB) {
            int order;
            if (!hasB) {
                order = -1;
            } else if (!hasA) {
                order = 1;
            } else {
                order = Integer.compare(a.cell().columnId, b.cell().columnId);
            }
            boolean fromA =
                    order < 0
                            || order == 0
                                    && Cells.leftWins(a.array(), a.cell(), b.array(), b.cell());
            RowView winner = fromA ? a : b;
            if (winner.cell().isCounter()) {
                counters.merge(order <= 0 ? a : b, order == 0 ? b : null, deletedTo);
            } else if (winner.cell().timestamp > deletedTo) {
                writer.copy(winner.array(), winner.cell());
            }
            if (order <= 0) {
                hasA = a.nextCell();
            }
            if (order >= 0) {
                hasB = b.nextCell();
            }
        }
    }

    /// Any rule will do that does not depend on the order of merging: the greater bytes.
    private static RowView spelling(RowView a, RowView b) {
        if (!a.hasSpelling() || !b.hasSpelling()) {
            return a.hasSpelling() ? a : b;
        }
        int order =
                Arrays.compareUnsigned(
                        a.array(),
                        a.spellingOffset(),
                        a.spellingOffset() + a.spellingLength(),
                        b.array(),
                        b.spellingOffset(),
                        b.spellingOffset() + b.spellingLength());
        return order >= 0 ? a : b;
    }

    /// Appends to `out` what is left of an entry under a deletion of everything up to `deletedTo`.
    /// A row deletion that is not newer goes too.
    public Remains dropShadowed(
            byte[] array, int offset, int length, long deletedTo, ByteWriter out) {
        if (deletedTo == RowCursor.NO_DELETION) {
            return Remains.ALL;
        }
        if (array[offset] < 0) {
            return ElementView.timestamp(array, offset) > deletedTo ? Remains.ALL : Remains.NONE;
        }
        RowView row = left.wrap(array, offset, length);
        boolean liveness = row.hasLiveness() && row.timestamp() > deletedTo;
        boolean deletion = row.deletionTimestamp() > deletedTo;
        boolean same = liveness == row.hasLiveness() && deletion == row.hasDeletion();
        int kept = 0;
        while (row.nextCell()) {
            if (row.cell().timestamp > deletedTo) {
                kept++;
                same &= !row.cell().isCounter() || row.oldestTimestamp() > deletedTo;
            } else {
                same = false;
            }
        }
        if (same) {
            return Remains.ALL;
        }
        if (!liveness && !deletion && kept == 0) {
            return Remains.NONE;
        }
        row.wrap(array, offset, length);
        writer.beginAs(out, array, row, liveness, deletion);
        while (row.nextCell()) {
            if (row.cell().isCounter()) {
                counters.merge(row, null, deletedTo);
            } else if (row.cell().timestamp > deletedTo) {
                writer.copy(array, row.cell());
            }
        }
        writer.end();
        return Remains.SOME;
    }

    /// Appends to `out` what is left of an entry without the cells and the liveness of which another entry with the
    /// same key has newer ones. Its deletions stay.
    ///
    /// @param deciding a column whose cell stays, see [PurgeRules#deciding]. If the other entry deletes that cell, it becomes
    ///     a tombstone with its own timestamp, so that a purge sees that the row is dead
    public Remains dropOverwritten(
            byte[] array,
            int offset,
            int length,
            byte[] newer,
            int newerOffset,
            int newerLength,
            int deciding,
            ByteWriter out) {
        if (array[offset] < 0) {
            return leftElement.wrap(array, offset, length).timestamp()
                            < rightElement.wrap(newer, newerOffset, newerLength).timestamp()
                    ? Remains.NONE
                    : Remains.ALL;
        }
        RowView row = left.wrap(array, offset, length);
        RowView other = right.wrap(newer, newerOffset, newerLength);
        int start = out.length();
        boolean liveness =
                row.hasLiveness()
                        && (row.hasSpelling()
                                || !other.hasLiveness()
                                || other.timestamp() <= row.timestamp());
        writer.beginAs(out, array, row, liveness, true);
        boolean hasOther = other.nextCell();
        boolean hasDied = false;
        while (row.nextCell()) {
            CellView cell = row.cell();
            while (hasOther && other.cell().columnId < cell.columnId) {
                hasOther = other.nextCell();
            }
            CellView rival = other.cell();
            if (!hasOther || rival.columnId != cell.columnId) {
                writer.copy(array, cell);
            } else if (cell.columnId != deciding) {
                // A counter adds to what is there.
                if (rival.isCounter() || rival.timestamp <= cell.timestamp) {
                    writer.copy(array, cell);
                }
            } else if (rival.isTombstone()
                    && !cell.isTombstone()
                    && rival.timestamp >= cell.timestamp) {
                writer.tombstone(deciding, cell.timestamp, rival.time);
                hasDied = true;
            } else {
                writer.copy(array, cell);
            }
        }
        int kept = writer.count();
        writer.end();
        boolean isEmpty = kept == 0 && !liveness && !row.hasDeletion() && !row.hasSpelling();
        boolean isSame = !hasDied && kept == row.cellCount() && liveness == row.hasLiveness();
        if (isSame || isEmpty) {
            out.setLength(start);
            return isSame ? Remains.ALL : Remains.NONE;
        }
        return Remains.SOME;
    }

    /// Whether a row entry says nothing: no liveness, no deletion, no cell.
    public static boolean saysNothing(RowView row) {
        return !row.hasLiveness() && !row.hasDeletion() && row.cellCount() == 0;
    }
}
