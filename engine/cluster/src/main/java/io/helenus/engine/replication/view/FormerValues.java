package io.helenus.engine.replication.view;

import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.CellView;
import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowView;
import io.helenus.sstable.model.RowWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Some cells and elements of a stored view row that its base row may no longer have ([ReturningRows]). Not thread-safe.
public final class FormerValues {
    /// Each element's tombstone repeats the row's clustering key, which can be long.
    private static final int MUTATION_BYTES = 128 << 10;

    private record Value(long timestamp, ByteBuffer bytes) {
        static Value of(byte[] array, CellView cell) {
            return new Value(
                    cell.timestamp(),
                    ByteBuffer.wrap(array, cell.valueOffset(), cell.valueLength()));
        }

        /// `viewcheck --repair` may have given the view's cell a later timestamp.
        boolean isKeptBy(byte[] array, CellView inBase) {
            return !inBase.isTombstone()
                    && (inBase.timestamp() >= timestamp || of(array, inBase).bytes().equals(bytes));
        }
    }

    private final ViewKey key;
    private final long oldUpTo;
    private final Supplier<ViewKey> baseKey;
    private final NavigableMap<Integer, Value> cells = new TreeMap<>(); // by column id
    private final NavigableMap<byte[], Value> elements = new TreeMap<>(Arrays::compareUnsigned);
    private final RowView row = new RowView();
    private final ElementView element = new ElementView();

    /// @param oldUpTo the values up to this timestamp were written before the base table's grace period
    FormerValues(ViewKey key, long oldUpTo, Supplier<ViewKey> baseKey) {
        this.key = key;
        this.oldUpTo = oldUpTo;
        this.baseKey = baseKey;
    }

    public long token() {
        return RowKeys.token(key.partition(), 0);
    }

    public ViewKey baseKey() {
        return baseKey.get();
    }

    public boolean isEmpty() {
        return cells.isEmpty() && elements.isEmpty();
    }

    void addLive(BaseRow stored, long timestampMax, long nowSeconds) {
        byte[] entry = stored.entry;
        if (entry != null) {
            row.wrap(entry, 0, entry.length);
            while (row.nextCell()) {
                CellView cell = row.cell();
                if (!ViewMapping.isHidden(cell.columnId())
                        && cell.isLive(nowSeconds)
                        && cell.timestamp() <= timestampMax) {
                    cells.put(cell.columnId(), Value.of(entry, cell));
                }
            }
        }
        for (BaseRow.Element each : stored.elements) {
            if (each.timestamp(element) <= timestampMax
                    && !element.isColumnDeletion()
                    && element.cell().isLive(nowSeconds)) {
                elements.put(each.suffix(), Value.of(each.value(), element.cell()));
            }
        }
    }

    /// Removes the values that a write repeats, overwrites or deletes.
    void removeReplacedBy(BaseRow written) {
        long deletedTo = RowCursor.NO_DELETION;
        byte[] entry = written.entry;
        if (entry != null) {
            deletedTo = row.wrap(entry, 0, entry.length).deletionTimestamp();
            while (row.nextCell()) {
                removeUpTo(cells, row.cell().columnId(), row.cell().timestamp());
            }
        }
        for (BaseRow.Element each : written.elements) {
            removeUpTo(elements, each.suffix(), each.timestamp(element));
        }
        long rowDeletion = deletedTo;
        Map<Integer, Long> columns = written.deletedColumns();
        cells.values().removeIf(value -> value.timestamp() <= rowDeletion);
        elements.entrySet()
                .removeIf(each -> {
                    int column = ByteWriter.getUnsignedShort(each.getKey(), 0);
                    long deletion =
                            Math.max(rowDeletion, columns.getOrDefault(column, rowDeletion));
                    return each.getValue().timestamp() <= deletion;
                });
    }

    private static <K> void removeUpTo(Map<K, Value> values, K key, long timestamp) {
        values.computeIfPresent(key, (_, value) -> value.timestamp() <= timestamp ? null : value);
    }

    /// Removes the values that were written within the grace period.
    public void removeRecent() {
        cells.values().removeIf(value -> value.timestamp() > oldUpTo);
        elements.values().removeIf(value -> value.timestamp() > oldUpTo);
    }

    /// Removes the values that the base row still has.
    ///
    /// @param base over that row only, and not stepped yet
    public void removeKeptBy(RowCursor base) {
        if (cells.isEmpty() && !elements.isEmpty()) {
            ViewKey inBase = baseKey();
            byte[] rowKey = RowKeys.concat(inBase.partition(), inBase.position());
            byte[] first = RowKeys.concat(rowKey, elements.firstKey());
            base.skipTo(first, 0, first.length);
        }
        for (RowCursor.Kind kind = base.next(); kind != RowCursor.Kind.END; kind = base.next()) {
            if (kind == RowCursor.Kind.ROW) {
                byte[] array = base.valueArray();
                row.wrap(array, base.valueOffset(), base.valueLength());
                while (row.nextCell()) {
                    removeIfKept(cells, row.cell().columnId(), array, row.cell());
                }
            } else if (kind == RowCursor.Kind.ELEMENT) {
                element.wrap(base.valueArray(), base.valueOffset(), base.valueLength());
                int end = base.keyOffset() + base.keyLength();
                byte[] suffix =
                        Arrays.copyOfRange(base.keyArray(), end - element.suffixLength(), end);
                if (elements.ceilingKey(suffix) == null) {
                    return;
                }
                removeIfKept(elements, suffix, base.valueArray(), element.cell());
            }
        }
    }

    private static <K> void removeIfKept(
            Map<K, Value> values, K key, byte[] array, CellView inBase) {
        values.computeIfPresent(key, (_, value) -> value.isKeptBy(array, inBase) ? null : value);
    }

    /// Encodes a tombstone for each value, with the value's own timestamp.
    public void delete(long schemaEpoch, int nowSeconds, Consumer<ByteWriter> mutations) {
        ByteWriter position = new ByteWriter();
        ByteWriter value = new ByteWriter();
        MutationWriter out = begin(schemaEpoch);
        if (!cells.isEmpty()) {
            RowWriter writer = new RowWriter();
            writer.beginRow(value, cells.firstEntry().getValue().timestamp());
            cells.forEach((column, cell) -> writer.tombstone(column, cell.timestamp(), nowSeconds));
            writer.end();
            out.entry(position.writeBytes(key.position()), value);
        }
        for (Map.Entry<byte[], Value> each : elements.entrySet()) {
            if (out.length() >= MUTATION_BYTES) {
                mutations.accept(out.finish());
                out = begin(schemaEpoch);
            }
            RowWriter.elementTombstone(
                    value.clear(), each.getKey().length, each.getValue().timestamp(), nowSeconds);
            out.entry(position.clear().writeBytes(key.position()).writeBytes(each.getKey()), value);
        }
        if (!out.isEmpty()) {
            mutations.accept(out.finish());
        }
    }

    private MutationWriter begin(long schemaEpoch) {
        byte[] partition = key.partition();
        return new MutationWriter()
                .begin(
                        schemaEpoch,
                        token(),
                        partition,
                        RowKeys.PARTITION_KEY_OFFSET,
                        RowKeys.partitionKeyLength(partition, 0));
    }
}
