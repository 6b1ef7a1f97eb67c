package io.helenus.engine.replication.view;

import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.ViewSchema;
import io.helenus.engine.types.item.Item;
import io.helenus.sstable.model.RowView;
import io.helenus.sstable.model.TieMarker;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Computes the updates of a computed view for a change to one base row (see the package). Reusable; not thread-safe.
final class ComputedViewRows {
    private static final byte[] DEAD = {};

    private final ViewMapping mapping;
    private final ViewSchema.Computed definition;
    private final BaseKey key;
    private final SourceItems items;
    private final ViewRowWriter writer;
    private final RowView row = new RowView();

    ComputedViewRows(
            ViewMapping mapping,
            ViewSchema.Computed definition,
            BaseKey key,
            SourceItems items,
            ViewRowWriter writer) {
        this.mapping = mapping;
        this.definition = definition;
        this.key = key;
        this.items = items;
        this.writer = writer;
    }

    /// For a write that changes nothing here: only an item that has lost needs updates.
    void removeSuperseded(RowChange write, long nowSeconds, ViewWrites out) {
        ViewKeyCell written = ViewKeyCell.of(write.change().entry, definition.source(), row);
        ViewKeyCell after = ViewKeyCell.of(write.after(), definition.source(), row);
        if (written == null || after == null || !written.isSame(after)) {
            change(write, nowSeconds, out);
        }
    }

    void change(RowChange write, long nowSeconds, ViewWrites out) {
        ViewKeyCell before = ViewKeyCell.of(write.old().entry, definition.source(), row);
        ViewKeyCell written = ViewKeyCell.of(write.change().entry, definition.source(), row);
        ViewKeyCell after = ViewKeyCell.of(write.after(), definition.source(), row);
        if (written == null && after != null) {
            return;
        }
        // Without the row's spelling, so that 1.5 and 1.50 map to the same view partition.
        key.atRow(write.change().position, null);
        byte[] source = after == null ? null : after.value();
        Item item = items.parse(source);
        ViewKey current = keyOf(item);
        boolean isTie = false;
        // A write that loses here may have been applied first on another replica.
        for (ViewKeyCell loser : Arrays.asList(before, written)) {
            if (loser == null || Arrays.equals(loser.value(), source)) {
                continue;
            }
            isTie = after != null && loser.cell().timestamp() == after.cell().timestamp();
            ViewKey former = keyOf(items.parse(loser.value()));
            if (former == null || (current != null && former.isSame(current))) {
                continue;
            }
            writer.at(former, out).deleted(write.deletion());
            if (isTie && after != null && source != null) {
                writer.writeComputed(after, null, TieMarker.of(source, DEAD));
            } else {
                writer.leave(loser, after, write.after(), nowSeconds);
            }
        }
        if (after != null && source != null && item != null && current != null) {
            byte[] value = SourceItems.project(item, source, definition.projection());
            writer.at(current, out)
                    .writeComputed(after, value, isTie ? TieMarker.of(source, value) : null);
        }
    }

    private @Nullable ViewKey keyOf(@Nullable Item item) {
        if (item == null) {
            return null;
        }
        byte[][] values = new byte[mapping.view().nextColumnId()][];
        for (ColumnSchema column : mapping.view().columns()) {
            ViewSchema.ComputedKey computed = definition.key(column);
            if (computed != null) {
                byte[] value = SourceItems.keyValue(item, computed, column.type());
                if (value == null) {
                    return null;
                }
                values[column.id()] = value;
            }
        }
        return mapping.computedKey(key, column -> values[column.id()]);
    }
}
