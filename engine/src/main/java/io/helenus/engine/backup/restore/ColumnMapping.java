package io.helenus.engine.backup.restore;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.DroppedColumn;
import io.helenus.engine.schema.RenamedColumns;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.mutation.MutationReader.Operation;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.CellView;
import io.helenus.sstable.model.Cells;
import io.helenus.sstable.model.DroppedCells;
import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowView;
import io.helenus.sstable.model.RowWriter;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Renumbers the cells of a source table's mutations for a table that has the same columns by name. One thread.
final class ColumnMapping {
    private static final int DROPPED = -1;

    /// The target's column id for each one of the source.
    private final int[] ids;

    private final DroppedCells dropped;
    private final MutationReader reader = new MutationReader();
    private final RowView row = new RowView();
    private final RowWriter rows = new RowWriter();
    private final ElementView element = new ElementView();
    private final ByteWriter scratch = new ByteWriter();

    /// @throws CqlException if the target cannot hold the source's rows
    ColumnMapping(TableSchema source, TableSchema target) {
        require(
                source.keepsSiblings() == target.keepsSiblings(),
                target,
                "it has another conflict_resolution");
        require(source.isCounter() == target.isCounter(), target, "only one of them has counters");
        require(
                keyOf(source).equals(keyOf(target)),
                target,
                "its primary key is %s instead of %s".formatted(keyOf(target), keyOf(source)));
        if (!source.id().equals(target.id())) {
            requireKeyOrder(source, target);
        }
        dropped = source.droppedCells();
        ids = new int[source.nextColumnId()];
        Arrays.fill(ids, DROPPED);
        RenamedColumns renamed = renames(source, target);
        for (ColumnSchema column : source.columns()) {
            String name = renamed.currentName(column.id(), column.name());
            if (!column.isPrimaryKey() && name != null) {
                ids[column.id()] = idIn(target, column, name);
            }
        }
    }

    /// Keys are copied by position, so the values of key columns in another order would be swapped.
    private static void requireKeyOrder(TableSchema source, TableSchema target) {
        for (ColumnSchema column : source.columns()) {
            ColumnSchema same = target.column(column.name());
            if (column.isPrimaryKey() && same != null && same.isPrimaryKey()) {
                require(
                        same.kind() == column.kind() && same.position() == column.position(),
                        target,
                        "column %s has another position in its primary key".formatted(same.name()));
            }
        }
    }

    private static RenamedColumns renames(TableSchema source, TableSchema target) {
        try {
            return RenamedColumns.of(
                    target,
                    source.id(),
                    source.columns().stream()
                            .filter(column -> !column.isPrimaryKey())
                            .collect(Collectors.toMap(ColumnSchema::id, ColumnSchema::name)));
        } catch (IllegalArgumentException e) {
            throw misfit(target, String.valueOf(e.getMessage()));
        }
    }

    private static String keyOf(TableSchema table) {
        return Stream.of(table.partitionKey(), table.clustering())
                .map(columns ->
                        columns.stream()
                                .map(it -> it.type().cqlName() + (it.descending() ? " DESC" : ""))
                                .collect(Collectors.joining(", ", "(", ")")))
                .collect(Collectors.joining(" "));
    }

    /// A column that the target has dropped stays dropped, as a deleted row stays deleted.
    private static int idIn(TableSchema target, ColumnSchema column, String name) {
        ColumnSchema same = target.column(name);
        DroppedColumn gone = target.dropped().get(name);
        if (gone != null && (same == null || gone.id() == column.id() && gone.id() != same.id())) {
            return DROPPED;
        }
        if (same == null) {
            throw misfit(target, "it has no column " + column.name());
        }
        require(
                same.kind() == column.kind()
                        && same.type().cqlName().equals(column.type().cqlName()),
                target,
                "its column %s is %s %s instead of %s %s"
                        .formatted(
                                column.name(),
                                same.kind(),
                                same.type().cqlName(),
                                column.kind(),
                                column.type().cqlName()));
        return same.id();
    }

    private static void require(boolean condition, TableSchema target, String problem) {
        if (!condition) {
            throw misfit(target, problem);
        }
    }

    private static CqlException misfit(TableSchema target, String problem) {
        return CqlException.invalid(
                "Cannot merge the source's rows into table %s: %s".formatted(target, problem));
    }

    /// @return a new buffer; null if the mutation has only cells of dropped columns
    @Nullable ByteWriter map(ByteWriter mutation) {
        byte[] array = mutation.array();
        reader.wrap(array, 0, mutation.length());
        MutationWriter out =
                new MutationWriter(new ByteWriter(mutation.length()))
                        .begin(
                                reader.schemaEpoch(),
                                reader.token(),
                                array,
                                reader.partitionOffset() + RowKeys.PARTITION_KEY_OFFSET,
                                reader.partitionLength() - RowKeys.PARTITION_KEY_OFFSET);
        for (Operation each = reader.next(); each != Operation.END; each = reader.next()) {
            if (each == Operation.RANGE_DELETION) {
                out.rangeDeletion(
                        array,
                        reader.startOffset(),
                        reader.startLength(),
                        array,
                        reader.endOffset(),
                        reader.endLength(),
                        reader.timestamp(),
                        reader.deletionTime());
            } else if ((array[reader.valueOffset()] & Cells.ELEMENT) == 0) {
                mapRow(array, out);
            } else {
                mapElement(array, out);
            }
        }
        return out.isEmpty() ? null : out.finish();
    }

    private int map(int id, long timestamp) {
        return id >= ids.length || dropped.isGone(id, timestamp) ? DROPPED : ids[id];
    }

    private void mapRow(byte[] array, MutationWriter out) {
        row.wrap(array, reader.valueOffset(), reader.valueLength());
        SortedMap<Integer, CellView> cells = new TreeMap<>();
        while (row.nextCell()) {
            int id = map(row.cell().columnId(), row.cell().timestamp());
            if (id != DROPPED) {
                cells.put(id, row.cell().copy());
            }
        }
        if (cells.isEmpty() && !row.hasLiveness() && !row.hasDeletion() && !row.hasSpelling()) {
            return;
        }
        rows.beginAs(scratch.clear(), array, row, true, true);
        cells.forEach((id, cell) -> rows.copy(id, array, cell));
        rows.end();
        out.entry(
                array,
                reader.positionOffset(),
                reader.positionLength(),
                scratch.array(),
                0,
                scratch.length());
    }

    /// The column id of an element or a collection tombstone is in its position.
    private void mapElement(byte[] array, MutationWriter out) {
        element.wrap(array, reader.valueOffset(), reader.valueLength());
        scratch.clear().writeBytes(array, reader.positionOffset(), reader.positionLength());
        int at = scratch.length() - element.suffixLength();
        int id = map(ByteWriter.getUnsignedShort(scratch.array(), at), element.timestamp());
        if (id != DROPPED) {
            scratch.setByte(at, id >>> Byte.SIZE).setByte(at + 1, id);
            out.entry(
                    scratch.array(),
                    0,
                    scratch.length(),
                    array,
                    reader.valueOffset(),
                    reader.valueLength());
        }
    }
}
