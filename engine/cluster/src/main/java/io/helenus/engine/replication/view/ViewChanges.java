package io.helenus.engine.replication.view;

import io.helenus.engine.schema.Spellings;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.AttachedViews;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.util.shortcut.Shortcut;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.RestartException;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowReconciler;
import io.helenus.sstable.model.RowView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Computes the view updates of some writes to a base table, under the locks of their partitions. They come in parts of
/// bounded size, in the order of rows and then of views; between two parts no stored row is held in memory.
final class ViewChanges implements AttachedViews.Changes {
    /// Limits of the stored rows that one part reads for range deletions.
    private static final int ROWS_MAX = 2_000;

    private static final int BYTES_MAX = 1 << 20;

    /// A write or stored row is large if its size times the number of views exceeds this.
    private static final int LARGE_BYTES = 1 << 20;

    private static final byte[] FIRST_POSITION = {};

    private final TableStore table;
    private final TableSchema base;
    private final List<ViewMapping> mappings;
    private final long nowSeconds;
    private final boolean isOnlyReplica;
    private final List<PartitionChange> changes;
    private final BaseKey key;
    private final RowReconciler reconciler = new RowReconciler();
    private final RowView cells = new RowView();
    private final ElementView element = new ElementView();

    /// A large write can outlast the timeout of the node that replays it as a hint. The retry has to be fast, or the hint
    /// would never be acknowledged. A restore reads each row once from every replica of its source.
    private final boolean skipsRedundantRows;

    /// Null if every clustering value of the table has only one spelling.
    private final @Nullable InheritedSpellings spellings;

    private long schemaEpoch;

    // Where the next part starts.
    private int partition;
    private byte @Nullable [] position =
            FIRST_POSITION; // of rows not yet taken; null if there are none
    private List<BaseRow> taken = List.of();
    private int nextRow;
    private int nextView;
    private ViewRows.@Nullable Move move; // of that row in that view

    // Totals of the current part.
    private int rows;
    private int bytes;
    private long updateBytes;

    ViewChanges(
            TableStore table,
            TableSchema base,
            List<ViewMapping> mappings,
            WriteBatch writes,
            long nowSeconds,
            boolean isOnlyReplica,
            Consumer<ByteWriter> baseWrites) {
        this.table = table;
        this.base = base;
        this.mappings = mappings;
        this.nowSeconds = nowSeconds;
        this.isOnlyReplica = isOnlyReplica;
        key = new BaseKey(base);
        changes = new ArrayList<>(writes.count());
        Map<ByteBuffer, PartitionChange> byKey = new HashMap<>(); // never iterated
        MutationReader reader = new MutationReader();
        long written = 0;
        for (int i = 0; i < writes.count(); i++) {
            if (writes.table(i) == table) {
                reader.wrap(writes.array(i), writes.offset(i), writes.length(i));
                schemaEpoch = reader.schemaEpoch();
                written += writes.length(i);
                int from = reader.partitionOffset();
                byte[] prefix =
                        Arrays.copyOfRange(reader.array(), from, from + reader.partitionLength());
                PartitionChange change =
                        writes.count() == 1
                                ? addPartition(prefix)
                                : byKey.computeIfAbsent(
                                        ByteBuffer.wrap(prefix), _ -> addPartition(prefix));
                change.add(reader);
            }
        }
        skipsRedundantRows = isLarge(written) || base.isBeingRestored();
        spellings =
                Spellings.mayBeNeeded(base.clustering())
                        ? new InheritedSpellings(schemaEpoch, baseWrites)
                        : null;
    }

    private PartitionChange addPartition(byte[] prefix) {
        PartitionChange change = new PartitionChange(prefix, base.droppedCells());
        changes.add(change);
        return change;
    }

    private boolean isLarge(long size) {
        return size * mappings.size() > LARGE_BYTES;
    }

    @Override
    public boolean hasMore() {
        return partition < changes.size();
    }

    @Override
    public List<AttachedViews.Write> next(ReadContext context, ReadMode mode) {
        List<AttachedViews.Write> updates = new ArrayList<>();
        BaseRows reader = new BaseRows();
        StaleViewRows stale =
                isOnlyReplica ? new StaleViewRows(table.engine(), context, mode, reader) : null;
        List<ViewRows> views = new ArrayList<>(mappings.size());
        SourceItems items = new SourceItems();
        mappings.forEach(mapping -> views.add(new ViewRows(mapping, key, stale, items)));
        rows = 0;
        bytes = 0;
        updateBytes = 0;
        try (ReadView view = table.read(context)) {
            while (hasMore() && !isFull() && updateBytes < AttachedViews.PART_BYTES_MAX) {
                PartitionChange change = changes.get(partition);
                long token = RowKeys.token(change.partition, 0);
                // A change feed event has no rows, and a key that is not one of the table's.
                if (!change.isEmpty()) {
                    key.atPartition(change.partition);
                }
                ViewWrites out = new ViewWrites(schemaEpoch, true);
                long timestamp = follow(change, new Source(view, reader, mode), views, out);
                // A restore or import completes without the base replicas that are down, so its
                // updates
                // count as old, and go to all view replicas.
                out.addTo(
                        updates,
                        token,
                        base.isBeingRestored() || base.isBeingImported()
                                ? Long.MIN_VALUE
                                : timestamp);
                updateBytes += out.bytes();
                if (position == null && nextRow == taken.size()) {
                    partition++;
                    position = FIRST_POSITION;
                }
            }
        }
        return updates;
    }

    private record Source(ReadView view, BaseRows reader, ReadMode mode) {}

    private boolean isFull() {
        return rows >= ROWS_MAX || bytes >= BYTES_MAX;
    }

    private boolean hasRoom(ViewWrites out) {
        return updateBytes + out.bytes() < AttachedViews.PART_BYTES_MAX;
    }

    /// Computes the updates for the next rows of a partition, until the part is full.
    ///
    /// @return the oldest timestamp written to these rows
    private long follow(
            PartitionChange change, Source source, List<ViewRows> views, ViewWrites out) {
        Map<BaseRow, BaseRow> before = Map.of();
        byte[] start = position;
        if (nextRow == taken.size() && start != null) {
            if (change.ranges().isEmpty()) {
                position = null;
            } else {
                before = new HashMap<>();
                position = readRanges(change, start, source, before);
            }
            taken = change.take(position);
            nextRow = 0;
        }
        long oldest = Long.MAX_VALUE;
        while (nextRow < taken.size() && hasRoom(out)) {
            BaseRow row = taken.get(nextRow);
            oldest = Math.min(oldest, row.oldestTimestamp(cells, element));
            oldest = row.deletion.isNone() ? oldest : Math.min(oldest, row.deletion.timestamp());
            BaseRow stored = before.get(row);
            if (stored == null) {
                stored = read(change.partition, row.position, source);
            }
            RowChange write = RowChange.of(stored, row, reconciler);
            if (spellings != null) {
                write = spellings.apply(write, change.partition, source.view(), source.mode());
            }
            follow(
                    write,
                    from -> readElements(change.partition, row.position, from, source),
                    views,
                    out);
        }
        if (spellings != null) {
            spellings.flush();
        }
        return oldest;
    }

    private void follow(
            RowChange write,
            Function<byte[], BaseRow> elements,
            List<ViewRows> views,
            ViewWrites out) {
        boolean isSkipped = skipsRedundantRows && write.isRedundant(elements);
        List<RowChange> merged = write.replayed(reconciler);
        while (nextView < views.size() && hasRoom(out)) {
            ViewRows view = views.get(nextView);
            if (move != null) {
                move = view.resume(move, write, elements.apply(move.from()), nowSeconds, out);
            } else if (isSkipped) {
                view.removeSuperseded(write, nowSeconds, out);
            } else {
                move = view.change(write, nowSeconds, out);
            }
            if (move == null) {
                // Another base replica may have applied a key that the merge has superseded.
                merged.forEach(each -> view.removeSuperseded(each, nowSeconds, out));
                nextView++;
            }
        }
        if (nextView == views.size()) {
            nextView = 0;
            nextRow++;
        }
    }

    private boolean needsElements() {
        boolean isNeeded =
                skipsRedundantRows
                        || spellings != null
                        || !table.engine().shortcuts().isEnabled(Shortcut.SKIP_UNSELECTED);
        for (int i = 0; i < mappings.size(); i++) {
            isNeeded |= mappings.get(i).usesBaseElements();
        }
        return isNeeded && base.hasMultiCell();
    }

    private BaseRow read(byte[] prefix, byte[] rowPosition, Source source) {
        BaseRow stored =
                needsElements()
                        ? source.reader()
                                .readElements(
                                        source.view(),
                                        prefix,
                                        rowPosition,
                                        BaseRows.FIRST_ELEMENT,
                                        source.mode())
                        : source.reader().read(source.view(), prefix, rowPosition, source.mode());
        if (source.mode() == ReadMode.CACHED && isLarge(stored.bytes())) {
            throw RestartException.WORK;
        }
        return stored;
    }

    private static BaseRow readElements(
            byte[] prefix, byte[] rowPosition, byte[] from, Source source) {
        if (source.mode() == ReadMode.CACHED) {
            throw RestartException.WORK;
        }
        return source.reader()
                .readElements(source.view(), prefix, rowPosition, from, source.mode());
    }

    /// Reads the rows that are deleted by ranges, as many as the part has room for.
    ///
    /// @param before gets them, by what is done to them
    /// @return position of the first one that was left out; null if none was
    private byte @Nullable [] readRanges(
            PartitionChange change, byte[] from, Source source, Map<BaseRow, BaseRow> before) {
        List<PartitionChange.Range> ranges = new ArrayList<>(change.ranges());
        ranges.sort((one, other) -> Arrays.compareUnsigned(one.start(), other.start()));
        BaseRows reader = source.reader();
        byte[] reached = from;
        BaseRow[] last = {new BaseRow(from)};
        for (PartitionChange.Range range : ranges) {
            if (Arrays.compareUnsigned(range.end(), reached) <= 0) {
                continue;
            }
            boolean isBegun = Arrays.compareUnsigned(range.start(), reached) < 0;
            byte[] start = isBegun ? reached : range.start();
            var _ =
                    reader.read(
                            source.view(),
                            change.partition,
                            start,
                            range.end(),
                            source.mode(),
                            (_, row) -> {
                                if (isFull()) {
                                    return false;
                                }
                                before.put(change.row(row.position), row);
                                last[0] = row;
                                rows++;
                                bytes += row.bytes();
                                return true;
                            });
            byte[] next = reader.next();
            if (last[0].isPartial()) {
                return last[0].end();
            } else if (next != null) {
                return Arrays.copyOfRange(next, change.partition.length, next.length);
            }
            reached = range.end();
        }
        return null;
    }
}
