package io.helenus.sstable.model;

/// A cursor that omits what [PurgeRules] allow to be purged. Its source is already merged, so a purged tombstone has
/// been applied to the other inputs.
public final class PurgingCursor extends FilterCursor {
    private final PurgeRules rules;
    private final RowPurger purger = new RowPurger();
    private boolean isBegun;

    /// Takes over a source that has not been stepped yet.
    public PurgingCursor(RowCursor source, PurgeRules rules) {
        super(source);
        this.rules = rules;
    }

    @Override
    public boolean nextWithin(int items) {
        for (int left = items; left > 0; left--) {
            if (!source.nextWithin(left)) {
                return false;
            }
            kind = source.kind();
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
                    if (takeEntry()) {
                        return true;
                    }
                }
            }
        }
        return false;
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
        rewritten.clear();
        return switch (purger.purge(
                kind,
                source.keyArray(),
                source.keyOffset(),
                source.keyLength(),
                source.valueArray(),
                source.valueOffset(),
                source.valueLength(),
                rules,
                rewritten)) {
            case ALL -> {
                takeValue();
                yield true;
            }
            case SOME -> {
                takeRewritten();
                yield true;
            }
            case NONE -> false;
        };
    }
}
