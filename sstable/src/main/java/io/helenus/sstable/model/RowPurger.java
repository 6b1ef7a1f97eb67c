package io.helenus.sstable.model;

import io.helenus.sstable.model.RowReconciler.Remains;

/// Removes from one entry what [PurgeRules] allow to be purged, and converts expired cells to tombstones. As in
/// Cassandra, the deletion time of such a tombstone is the time at which the cell was written, and a row's expired
/// liveness is kept until it may be purged. Reusable and allocation-free; not thread-safe.
public final class RowPurger {
    private final RowView row = new RowView();
    private final ElementView element = new ElementView();
    private final RowWriter writer = new RowWriter();
    private final CounterReconciler counters = new CounterReconciler(writer);

    // Of the last row, if a column decides whether rows are there; its elements come next.
    private final ByteWriter decided = new ByteWriter(64);
    private boolean isThere;
    private int leftAt; // when it was deleted, as far as that is known
    private long markerTimestamp;
    private Values values = Values.KEPT;

    /// What happens to the row's values within the grace period.
    private enum Values {
        KEPT,
        PURGED,
        /// The deciding cell is dead, and the rules have not been asked yet.
        UNDECIDED
    }

    /// Appends what is left of an entry to `out`, unless all or nothing is.
    public Remains purge(
            RowCursor.Kind kind,
            byte[] key,
            int keyOffset,
            int keyLength,
            byte[] value,
            int valueOffset,
            int valueLength,
            PurgeRules rules,
            ByteWriter out) {
        if (kind == RowCursor.Kind.ROW) {
            row.wrap(value, valueOffset, valueLength);
            if (rules.deciding() != RowReader.ALL) {
                decide(rules);
                decided.clear().writeBytes(key, keyOffset, keyLength);
                row.wrap(value, valueOffset, valueLength);
                if (!isThere) {
                    return purgeRow(key, keyOffset, value, valueOffset, valueLength, rules, out);
                }
            }
            return isUntouched(rules)
                    ? Remains.ALL
                    : purgeRow(key, keyOffset, value, valueOffset, valueLength, rules, out);
        }
        element.wrap(value, valueOffset, valueLength);
        int suffixAt = keyOffset + keyLength - element.suffixLength();
        if (rules.isDropped(ByteWriter.getUnsignedShort(key, suffixAt), element.timestamp())) {
            return Remains.NONE;
        }
        if (element.isColumnDeletion()) {
            return rules.mayPurge(element.timestamp(), element.deletionTime(), key, keyOffset)
                    ? Remains.NONE
                    : Remains.ALL;
        }
        if (rules.deciding() != RowReader.ALL
                && !RowKeys.startsWith(key, keyOffset, keyLength, decided)) {
            decided.clear(); // its row has gone
            isThere = false;
            leftAt = 0;
            values = Values.KEPT;
        }
        return purgeElement(key, keyOffset, rules, out);
    }

    private void decide(PurgeRules rules) {
        values = Values.KEPT;
        isThere = false;
        leftAt = 0;
        CellView cell = row.cell();
        while (row.nextCell()) {
            if (cell.columnId == rules.deciding()) {
                // A lower value marks a part of a large row, whose last part may be elsewhere.
                isThere = !cell.isTombstone() && row.array()[cell.valueOffset] <= RowReader.HERE;
                leftAt = cell.isTombstone() ? cell.time : 0;
                markerTimestamp = cell.timestamp;
                values = cell.isLive(rules.nowSeconds()) ? Values.KEPT : Values.UNDECIDED;
            }
        }
    }

    /// Whether a live cell belongs to a row that is not there.
    private boolean isLeft(CellView cell, PurgeRules rules, byte[] key, int keyOffset) {
        if (rules.deciding() == RowReader.ALL) {
            return false;
        }
        if (values == Values.UNDECIDED) {
            boolean mayPurge =
                    rules.mayPurgeDeadRow(markerTimestamp, decided.array(), decided.length());
            values = mayPurge ? Values.PURGED : Values.KEPT;
        }
        return values == Values.PURGED
                || !isThere && rules.mayPurge(cell.timestamp, leftAt, key, keyOffset);
    }

    /// Whether the row has nothing that could go, which is so for most.
    private boolean isUntouched(PurgeRules rules) {
        if (row.hasDeletion() || row.livenessExpires()) {
            return false;
        }
        CellView cell = row.cell();
        while (row.nextCell()) {
            if ((cell.flags & (Cells.CELL_TOMBSTONE | Cells.CELL_EXPIRES)) != 0
                    || rules.isDropped(cell.columnId, cell.timestamp)) {
                return false;
            }
        }
        return true;
    }

    private Remains purgeRow(
            byte[] key,
            int keyOffset,
            byte[] value,
            int valueOffset,
            int valueLength,
            PurgeRules rules,
            ByteWriter out) {
        row.wrap(value, valueOffset, valueLength);
        boolean liveness =
                row.hasLiveness()
                        && (row.isLivenessLive(rules.nowSeconds())
                                || !rules.mayPurge(
                                        row.timestamp(), row.livenessExpiry(), key, keyOffset));
        boolean deletion =
                row.hasDeletion()
                        && !rules.mayPurge(
                                row.deletionTimestamp(), row.deletionTime(), key, keyOffset);
        boolean same = liveness == row.hasLiveness() && deletion == row.hasDeletion();
        int start = out.length();
        writer.beginAs(out, value, row, liveness, deletion);
        CellView cell = row.cell();
        while (row.nextCell()) {
            if (rules.isDropped(cell.columnId, cell.timestamp)) {
                same = false;
            } else if (cell.isLive(rules.nowSeconds())) {
                if (cell.columnId != rules.deciding() && isLeft(cell, rules, key, keyOffset)) {
                    same = false;
                } else {
                    writer.copy(value, cell);
                }
            } else if (cell.isCounter()) {
                same &= !purgeCounter(key, keyOffset, rules);
            } else {
                int time = cell.isTombstone() ? cell.time : cell.time - cell.ttl;
                boolean kept = !mayPurge(cell, time, rules, key, keyOffset);
                if (kept) {
                    writer.tombstone(cell.columnId, cell.timestamp, time);
                }
                same &= kept && cell.isTombstone();
            }
        }
        int count = writer.count();
        writer.end();
        if (same) {
            out.setLength(start);
            return Remains.ALL;
        }
        // A clustering's own spelling may be all that is left of a row, beside its elements.
        boolean isSpelled = row.hasSpelling() && rules.hasElements();
        if (!liveness && !deletion && count == 0 && !isSpelled) {
            out.setLength(start);
            return Remains.NONE;
        }
        return Remains.SOME;
    }

    private static boolean mayPurge(
            CellView dead, int deletionTime, PurgeRules rules, byte[] key, int keyOffset) {
        return dead.isTombstone()
                ? rules.mayPurge(dead.timestamp, deletionTime, key, keyOffset)
                : rules.mayPurgeExpired(dead.timestamp, deletionTime, dead.time, key, keyOffset);
    }

    /// What was counted after a deletion is there again when that goes.
    ///
    /// @return whether the deletion has gone
    private boolean purgeCounter(byte[] key, int keyOffset, PurgeRules rules) {
        CellView cell = row.cell();
        long deletedAt = CounterShards.deletionTimestamp(row.array(), cell);
        if (!rules.mayPurge(deletedAt, cell.time, key, keyOffset)) {
            writer.copy(row.array(), cell);
            return false;
        }
        counters.merge(row, null, deletedAt);
        return true;
    }

    private Remains purgeElement(byte[] key, int keyOffset, PurgeRules rules, ByteWriter out) {
        CellView cell = element.cell();
        if (cell.isLive(rules.nowSeconds())) {
            return isLeft(cell, rules, key, keyOffset) ? Remains.NONE : Remains.ALL;
        }
        int time = cell.isTombstone() ? cell.time : cell.time - cell.ttl;
        if (mayPurge(cell, time, rules, key, keyOffset)) {
            return Remains.NONE;
        }
        if (cell.isTombstone()) {
            return Remains.ALL;
        }
        RowWriter.elementTombstone(out, element.suffixLength(), cell.timestamp, time);
        return Remains.SOME;
    }
}
