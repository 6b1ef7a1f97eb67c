package io.helenus.engine.replication.view;

import io.helenus.engine.schema.ViewSchema;
import io.helenus.sstable.model.RowReconciler;
import io.helenus.sstable.model.RowView;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Computes the view updates for a change to one base row. They depend only on the previous row and the change, and may
/// be applied in any order and more than once (see the package). Reusable; not thread-safe.
public final class ViewRows {
    /// How far the elements of a base row have been copied to its new view row.
    ///
    /// @param from suffix of the next element
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Move(ViewKey place, byte[] from) {}

    private final ViewMapping mapping;
    private final @Nullable StaleViewRows stale;
    private final BaseKey key;
    private final ViewRowWriter writer;
    private final @Nullable ComputedViewRows computed;
    private final RowView row = new RowView();

    /// Without looking at stored view rows.
    public ViewRows(ViewMapping mapping, BaseKey key) {
        this(mapping, key, null, new SourceItems());
    }

    /// @param key has the partition that the rows are in
    ViewRows(ViewMapping mapping, BaseKey key, @Nullable StaleViewRows stale, SourceItems items) {
        this.stale = stale;
        this.mapping = mapping;
        this.key = key;
        writer = new ViewRowWriter(mapping);
        ViewSchema.Computed definition = ViewSchema.Computed.of(mapping.view());
        computed =
                definition == null
                        ? null
                        : new ComputedViewRows(mapping, definition, key, items, writer);
    }

    /// Writes the view updates of a stored base row, as if all of it were written now.
    public void add(BaseRow stored, long nowSeconds, ViewWrites out) {
        BaseRow nothing = new BaseRow(stored.position);
        Move _ = change(RowChange.of(nothing, stored, new RowReconciler()), nowSeconds, out);
    }

    /// Continues [#add] with more of the row's elements.
    void addElements(BaseRow stored, ViewWrites out) {
        key.atRow(stored);
        ViewKey place = computed == null ? placeOf(stored.entry) : null;
        if (place != null) {
            writer.at(place, out).inParts(keyCell(stored.entry), false).markPart();
            writer.elements(stored.elements, stored.deletion);
        }
    }

    /// Writes only the removal from a view key that a redundant write names, but that is superseded here. Other base replicas
    /// may have applied that key.
    void removeSuperseded(RowChange write, long nowSeconds, ViewWrites out) {
        if (computed != null) {
            computed.removeSuperseded(write, nowSeconds, out);
        } else if (mapping.isDecided()) {
            byte[] after = write.after();
            atRow(write.change().position, write.keyEntry());
            ViewKeyCell is = ViewKeyCell.of(after, mapping.deciding(), row);
            ViewKeyCell written = ViewKeyCell.of(write.change().entry, mapping.deciding(), row);
            leave(written, is, after, write.deletion(), nowSeconds, out);
        }
    }

    /// @param nowSeconds the deletion time of view rows that the write removes
    /// @return null, or what [#resume] has to continue
    @Nullable Move change(RowChange write, long nowSeconds, ViewWrites out) {
        if (computed != null) {
            computed.change(write, nowSeconds, out);
            return null;
        }
        BaseRow old = write.old();
        BaseRow change = write.change();
        Deletion all = write.deletion();
        byte[] added = write.added();
        byte[] after = write.after();
        boolean isRespelled = deleteIfRespelled(write, nowSeconds, out);
        atRow(change.position, write.keyEntry());
        if (!mapping.isDecided()) {
            ViewKey place = mapping.key(key, null);
            if (place != null && isRespelled) {
                writer.at(place, out).elements(change.elements, all);
                return copy(write, place, old, null, nowSeconds);
            } else if (place != null) {
                boolean needsSpelling =
                        place.spelling() != null
                                && writer.hasElements(change.elements, old.deletion);
                writer.at(place, out).deleted(change.deletion).write(added, null, needsSpelling);
                writer.elements(change.elements, old.deletion);
            }
            return null;
        }
        int decider = mapping.deciding();
        ViewKeyCell was = ViewKeyCell.of(old.entry, decider, row);
        ViewKeyCell is = ViewKeyCell.of(after, decider, row);
        ViewKeyCell told = ViewKeyCell.of(change.entry, decider, row);
        leave(was, is, after, all, nowSeconds, out);
        leave(told, is, after, all, nowSeconds, out);
        ViewKey place = place(is);
        if (place == null || is == null) {
            return null;
        }
        writer.at(place, out).inParts(is, hasSameValue(was, is));
        if (was != null && is.isSame(was) && !isRespelled) {
            boolean isNeeded =
                    hasSpelling(added) || writer.hasElements(change.elements, old.deletion);
            writer.deleted(change.deletion).write(added, is, isNeeded);
            writer.elements(change.elements, old.deletion);
            return null;
        }
        writer.elements(change.elements, all);
        BaseRow left = stale == null ? null : stale.find(mapping, place, BaseRows.FIRST_ELEMENT);
        if (left != null) {
            writer.cleanCells(left, after, (int) nowSeconds);
        }
        return copy(write, place, old, left, nowSeconds);
    }

    /// Clustering values such as 1.5 and 1.50 name one base row, but different view partitions.
    ///
    /// @return whether the write moves the row in this way; its former view row is then deleted
    private boolean deleteIfRespelled(RowChange write, long nowSeconds, ViewWrites out) {
        BaseRow old = write.old();
        boolean isNew = old.entry == null && old.elements.isEmpty();
        if (isNew || !(hasSpelling(old.entry) || hasSpelling(write.after()))) {
            return false;
        }
        atRow(old.position, old.entry);
        ViewKey former = placeOf(old.entry);
        atRow(old.position, write.keyEntry());
        ViewKey current = placeOf(old.entry);
        if (former == null || (current != null && current.isSame(former))) {
            return false;
        }
        long newest = Math.max(old.newestTimestamp(), write.change().newestTimestamp());
        Deletion deletion = Deletion.NONE.or(newest, (int) nowSeconds);
        writer.at(former, out).deleted(deletion).write(null, null, false);
        return true;
    }

    private boolean hasSpelling(byte @Nullable [] entry) {
        return entry != null && row.wrap(entry, 0, entry.length).hasSpelling();
    }

    private void atRow(byte[] position, byte @Nullable [] entry) {
        key.atRow(position, entry == null ? null : row.wrap(entry, 0, entry.length));
    }

    /// Copies the next elements of a row that is too large for one [#change].
    ///
    /// @param stored the base row's elements from [Move#from] on
    /// @return null, or what is left
    @Nullable Move resume(
            Move move, RowChange write, BaseRow stored, long nowSeconds, ViewWrites out) {
        ViewKeyCell is = keyCell(write.after());
        writer.at(move.place(), out).inParts(is, hasSameValue(keyCell(write.old().entry), is));
        BaseRow left =
                stale == null || is == null ? null : stale.find(mapping, move.place(), move.from());
        return copy(write, move.place(), stored, left, nowSeconds);
    }

    /// Copies the elements as far as both rows were read. The entry with the match marker comes last: until then the view
    /// row is dead, so nobody sees half a collection, and a replay after a crash still finds its stale elements.
    private @Nullable Move copy(
            RowChange write,
            ViewKey place,
            BaseRow stored,
            @Nullable BaseRow left,
            long nowSeconds) {
        byte[] end =
                mapping.hasElements()
                        ? first(stored.nextElement, left == null ? null : left.nextElement)
                        : null;
        if (end == null) {
            writer.deleted(write.deletion()).write(write.after(), keyCell(write.after()), true);
        } else {
            writer.markPart();
        }
        writer.elements(before(end, stored), write.deletion());
        if (left != null) {
            writer.cleanElements(
                    before(end, left), stored.elements, write.change().elements, (int) nowSeconds);
        }
        return end == null ? null : new Move(place, end);
    }

    private static byte @Nullable [] first(byte @Nullable [] one, byte @Nullable [] other) {
        return one == null || (other != null && Arrays.compareUnsigned(other, one) < 0)
                ? other
                : one;
    }

    private static List<BaseRow.Element> before(byte @Nullable [] end, BaseRow stored) {
        return end == null
                ? stored.elements
                : stored.elements.stream()
                        .filter(each -> Arrays.compareUnsigned(each.suffix(), end) < 0)
                        .toList();
    }

    /// Tells a row of the view that the base row is not there, if it would be by this cell. So it is told, too, of cells
    /// that come too late: other replicas may have seen them in time.
    private void leave(
            @Nullable ViewKeyCell was,
            @Nullable ViewKeyCell is,
            byte @Nullable [] after,
            Deletion deletion,
            long nowSeconds,
            ViewWrites out) {
        if (was == null || was.value() == null) {
            return;
        }
        ViewKey place = hasSameValue(was, is) ? null : place(was);
        // At equal timestamps, the marker for another spelling would override the match marker.
        boolean isTie = is != null && is.cell().timestamp() == was.cell().timestamp();
        ViewKey current = place != null && isTie ? place(is) : null;
        if (place != null && (current == null || !current.isSame(place))) {
            writer.at(place, out).deleted(deletion).leave(was, is, after, nowSeconds);
        }
    }

    private static boolean hasSameValue(@Nullable ViewKeyCell was, @Nullable ViewKeyCell is) {
        return was != null && is != null && Arrays.equals(is.value(), was.value());
    }

    private @Nullable ViewKeyCell keyCell(byte @Nullable [] entry) {
        return mapping.isDecided() ? ViewKeyCell.of(entry, mapping.deciding(), row) : null;
    }

    private @Nullable ViewKey placeOf(byte @Nullable [] entry) {
        return mapping.isDecided() ? place(keyCell(entry)) : mapping.key(key, null);
    }

    private @Nullable ViewKey place(@Nullable ViewKeyCell decider) {
        return decider == null || decider.value() == null
                ? null
                : mapping.key(key, decider.value());
    }
}
