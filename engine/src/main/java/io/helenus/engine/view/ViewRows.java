package io.helenus.engine.view;

import io.helenus.sstable.model.RowReconciler;
import io.helenus.sstable.model.RowView;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Says what a view has to be told when a row of its base table changes. That depends on nothing but the row before and
/// the change; it can be told in any order, and more than once: see the package. Reused; one thread.
public final class ViewRows {
    private final ViewMapping mapping;
    private final @Nullable StaleViewRows stale;
    private final BaseKey key;
    private final ViewRowWriter writer;
    private final RowView row = new RowView();

    /// Without looking at stored view rows.
    public ViewRows(ViewMapping mapping, BaseKey key) {
        this(mapping, key, null);
    }

    /// @param key has the partition that the rows are in
    ViewRows(ViewMapping mapping, BaseKey key, @Nullable StaleViewRows stale) {
        this.stale = stale;
        this.mapping = mapping;
        this.key = key;
        writer = new ViewRowWriter(mapping);
    }

    /// Writes the view updates of a stored base row, as if all of it were written now.
    public void add(BaseRow stored, long nowSeconds, ViewWrites out) {
        BaseRow nothing = new BaseRow(stored.position);
        change(RowChange.of(nothing, stored, new RowReconciler()), nowSeconds, out);
    }

    /// Writes only the removal from a view key that a redundant write names, but that is superseded here. Other base replicas
    /// may have applied that key.
    void removeSuperseded(RowChange write, long nowSeconds, ViewWrites out) {
        if (mapping.isDecided()) {
            byte[] after = write.after();
            key.atRow(
                    write.change().position,
                    after == null ? null : row.wrap(after, 0, after.length));
            DecidingCell is = DecidingCell.of(after, mapping.deciding(), row);
            DecidingCell written = DecidingCell.of(write.change().entry, mapping.deciding(), row);
            leave(written, is, after, write.deletion(), nowSeconds, out);
        }
    }

    /// @param nowSeconds the deletion time of view rows that the write removes
    void change(RowChange write, long nowSeconds, ViewWrites out) {
        BaseRow old = write.old();
        BaseRow change = write.change();
        Deletion all = write.deletion();
        byte[] added = write.added();
        byte[] after = write.after();
        key.atRow(change.position, after == null ? null : row.wrap(after, 0, after.length));
        if (!mapping.isDecided()) {
            ViewKey place = mapping.key(key, null);
            if (place != null) {
                writer.at(place, out).deleted(change.deletion).write(added, null, false);
                writer.elements(change.elements, old.deletion);
            }
            return;
        }
        int decider = mapping.deciding();
        DecidingCell was = DecidingCell.of(old.entry, decider, row);
        DecidingCell is = DecidingCell.of(after, decider, row);
        DecidingCell told = DecidingCell.of(change.entry, decider, row);
        leave(was, is, after, all, nowSeconds, out);
        leave(told, is, after, all, nowSeconds, out);
        ViewKey place = place(is);
        if (place == null || is == null) {
            return;
        }
        writer.at(place, out);
        if (was != null && is.isSame(was)) {
            boolean hasElements = writer.hasElements(change.elements, old.deletion);
            writer.deleted(change.deletion).write(added, is, hasElements);
            writer.elements(change.elements, old.deletion);
        } else {
            writer.deleted(all).write(after, is, true);
            writer.elements(old.elements, all);
            writer.elements(change.elements, all);
            StaleViewRows.Found left = stale == null ? null : stale.find(mapping, place);
            if (left != null) {
                writer.clean(left, after, old.elements, change.elements, (int) nowSeconds);
            }
        }
    }

    /// Tells a row of the view that the base row is not there, if it would be by this cell. So it is told, too, of cells
    /// that come too late: other replicas may have seen them in time.
    private void leave(
            @Nullable DecidingCell was,
            @Nullable DecidingCell is,
            byte @Nullable [] after,
            Deletion deletion,
            long nowSeconds,
            ViewWrites out) {
        if (was == null || was.value() == null) {
            return;
        }
        boolean isThere = is != null && Arrays.equals(is.value(), was.value());
        ViewKey place = isThere ? null : place(was);
        if (place != null) {
            writer.at(place, out).deleted(deletion).leave(was, is, after, nowSeconds);
        }
    }

    private @Nullable ViewKey place(@Nullable DecidingCell decider) {
        return decider == null || decider.value() == null
                ? null
                : mapping.key(key, decider.value());
    }
}
