package io.helenus.sstable.model;

import org.jspecify.annotations.Nullable;

/// A cursor that omits what [PurgeRules] allow to be purged. Its source is already merged, so a purged tombstone has
/// been applied to the other inputs.
public final class PurgingCursor extends FilterCursor {
    private final PurgeRules rules;
    private final RowPurger purger = new RowPurger();
    private final RowView row = new RowView();
    private boolean isBegun;

    /// Null until a row entry with only a spelling has been held back.
    private @Nullable ShadowedSpelling spelling;

    /// Whether the current item is `spelling`. The source is then already at the next item.
    private boolean isAtSpelling;

    /// Takes over a source that has not been stepped yet.
    public PurgingCursor(RowCursor source, PurgeRules rules) {
        super(source);
        this.rules = rules;
    }

    @Override
    public boolean nextWithin(int items) {
        if (isAtSpelling) {
            isAtSpelling = false;
            takeKindAndKey();
            if (takeEntry()) {
                return true;
            }
        }
        for (int left = items; left > 0; left--) {
            if (!source.nextWithin(left)) {
                return false;
            }
            takeKindAndKey();
            if (!isBegun) {
                isBegun = true;
                changeDeletion(source.beforeTimestamp(), source.beforeDeletionTime());
            }
            switch (kind) {
                case END -> {
                    carryDeletion();
                    return true;
                }
                case BOUNDARY -> {
                    changeDeletion(source.afterTimestamp(), source.afterDeletionTime());
                    if (beforeTimestamp != afterTimestamp || beforeTime != afterTime) {
                        takeValue();
                        return true;
                    }
                }
                case ROW, COLUMN_DELETION, ELEMENT -> {
                    carryDeletion();
                    if (takeEntry() && !holdBackSpelling()) {
                        insertSpelling();
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /// @return whether the current entry has only a spelling, and stays only if an element of its row does
    private boolean holdBackSpelling() {
        if (kind != Kind.ROW
                || valueArray[valueOffset] != Cells.ROW_SPELLING
                || !RowReconciler.saysNothing(row.wrap(valueArray, valueOffset, valueLength))
                || !rules.mayPurgeSpelling(row.timestamp(), keyArray(), keyOffset())) {
            return false;
        }
        if (spelling == null) {
            spelling = new ShadowedSpelling();
        }
        return !spelling.replaces(this, false, row);
    }

    private void insertSpelling() {
        if (spelling != null && kind != Kind.ROW && spelling.precedes(this, false)) {
            isAtSpelling = true;
            kind = Kind.ROW;
            setValue(spelling.valueArray, 0, spelling.valueLength);
        }
    }

    /// The key of a row is a prefix of the keys of its elements.
    @Override
    public int keyLength() {
        return isAtSpelling && spelling != null ? spelling.keyLength : super.keyLength();
    }

    /// @param timestamp of the deletion that is in force from here on in the source
    private void changeDeletion(long timestamp, int time) {
        boolean isGone =
                timestamp == NO_DELETION
                        || rules.mayPurge(timestamp, time, source.keyArray(), source.keyOffset());
        carryDeletion();
        afterTimestamp = isGone ? NO_DELETION : timestamp;
        afterTime = isGone ? 0 : time;
    }

    private boolean takeEntry() {
        takeValue();
        return switch (purger.purge(
                kind,
                keyArray(),
                keyOffset(),
                super.keyLength(),
                valueArray,
                valueOffset,
                valueLength,
                rules,
                rewritten.clear())) {
            case ALL -> true;
            case SOME -> {
                takeRewritten();
                yield true;
            }
            case NONE -> false;
        };
    }
}
