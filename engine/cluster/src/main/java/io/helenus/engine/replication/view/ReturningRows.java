package io.helenus.engine.replication.view;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.ViewSchema;
import io.helenus.engine.schema.view.HiddenCells;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.RestartException;
import io.helenus.sstable.model.RowView;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Finds the values that a write to a view would revive: those that the stored row has kept from an earlier match marker, and that
/// the write with the newer marker does not mention. The base table may have deleted them and purged the tombstones. One thread.
public final class ReturningRows {
    private final TableStore store;
    private final TableSchema view;
    private final TableSchema base;
    private final int marker;
    private final long nowSeconds;
    private final long purgeSeconds;
    private final BaseRows reader = new BaseRows();
    private final RowView cells = new RowView();

    /// @param view one that [#canRevive]
    public ReturningRows(TableStore store, TableSchema view, TableSchema base, long nowSeconds) {
        this.store = store;
        this.view = view;
        this.base = base;
        this.nowSeconds = nowSeconds;
        marker = store.settings().erasure().deciding();
        purgeSeconds = nowSeconds - base.options().gcGraceSeconds();
    }

    /// Whether the rows of a table have a match marker. Allocates nothing.
    public static boolean hasMarkers(TableStore table) {
        return table.settings().erasure().deciding() != HiddenCells.NONE;
    }

    /// False for a view with markers whose returning rows overwrite all that they have left.
    public static boolean canRevive(TableSchema view) {
        return ViewSchema.Computed.of(view) == null && !view.regulars().isEmpty();
    }

    /// Passes the values that a mutation would revive to a visitor, a bounded part of a row at a time. Nothing is pinned meanwhile.
    ///
    /// @param visitor returns whether the search ends
    /// @return whether the visitor has ended it
    /// @throws RestartException if the mode is `CACHED`, and the search needs the disk or is long
    public boolean search(
            MutationReader mutation,
            ReadContext context,
            ReadMode mode,
            Predicate<FormerValues> visitor) {
        int at = mutation.partitionOffset();
        byte[] partition =
                Arrays.copyOfRange(mutation.array(), at, at + mutation.partitionLength());
        PartitionChange change = new PartitionChange(partition);
        change.add(mutation);
        for (BaseRow written : change.rows()) {
            ViewKeyCell arriving = ViewKeyCell.of(written.entry, marker, cells);
            if (arriving == null || arriving.value() == null) {
                continue;
            }
            BaseRow stored = readIfOlder(partition, written, arriving, context, mode);
            if (stored != null && search(partition, written, stored, context, mode, visitor)) {
                return true;
            }
        }
        return false;
    }

    /// The stored entry of a row; null if there is none, or if it already has the marker or a later one.
    private @Nullable BaseRow readIfOlder(
            byte[] partition,
            BaseRow written,
            ViewKeyCell arriving,
            ReadContext context,
            ReadMode mode) {
        try (ReadView all = store.read(context)) {
            if (all.sstables().stream().noneMatch(this::mayHaveFormerValues)) {
                all.restrictTo(List.of()); // saves the disk reads while a view is loaded
            }
            BaseRow stored = reader.read(all, partition, written.position, mode);
            ViewKeyCell known = ViewKeyCell.of(stored.entry, marker, cells);
            boolean isOlder =
                    known == null || known.cell().timestamp() < arriving.cell().timestamp();
            return stored.entry != null && isOlder ? stored : null;
        }
    }

    /// The values of a dead row in another SSTable are found by the row's tombstone in a memtable.
    private boolean mayHaveFormerValues(SSTable file) {
        return !file.isOpen()
                || file.file().minTimestamp() <= purgeMicros()
                || file.reader().metadata().minDropTime() != Long.MAX_VALUE;
    }

    private long purgeMicros() {
        return TimeUnit.SECONDS.toMicros(purgeSeconds);
    }

    private boolean search(
            byte[] partition,
            BaseRow written,
            BaseRow stored,
            ReadContext context,
            ReadMode mode,
            Predicate<FormerValues> visitor) {
        ViewKeyCell known = ViewKeyCell.of(stored.entry, marker, cells);
        boolean isDead = known == null || !known.cell().isLive(nowSeconds);
        // Clients choose timestamps freely, so a deletion time is the better proof of age.
        boolean hasLeftLongAgo =
                isDead
                        && known != null
                        && Integer.toUnsignedLong(known.cell().time()) <= purgeSeconds;
        long oldUpTo = hasLeftLongAgo ? Long.MAX_VALUE : purgeMicros();
        // A row that is live here has only missed its departure if its values are old.
        long suspectUpTo = isDead ? Long.MAX_VALUE : oldUpTo;
        ViewKey key = new ViewKey(partition, written.position, null);
        byte[] from = BaseRows.FIRST_ELEMENT;
        while (from != null) {
            BaseRow part = readPart(key, from, context, mode);
            FormerValues values = new FormerValues(key, oldUpTo, () -> baseKey(partition, stored));
            values.addLive(part, suspectUpTo, nowSeconds);
            values.removeReplacedBy(written);
            if (!values.isEmpty() && visitor.test(values)) {
                return true;
            }
            from = part.nextElement;
            if (from != null && mode == ReadMode.CACHED) {
                throw RestartException.WORK;
            }
        }
        return false;
    }

    private BaseRow readPart(ViewKey key, byte[] from, ReadContext context, ReadMode mode) {
        try (ReadView all = store.read(context)) {
            return view.hasMultiCell()
                    ? reader.readElements(all, key.partition(), key.position(), from, mode)
                    : reader.read(all, key.partition(), key.position(), mode);
        }
    }

    private ViewKey baseKey(byte[] partition, BaseRow row) {
        BaseKey values = new BaseKey(view);
        values.atPartition(partition);
        values.atRow(row);
        return Objects.requireNonNull(
                ViewKey.of(
                        base,
                        column ->
                                values.value(
                                        Objects.requireNonNull(view.columnById(column.id())))));
    }
}
