package io.helenus.tools.lib.cassandra;

import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.InvalidValueException;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.SetType;
import io.helenus.engine.types.UserType;
import io.helenus.engine.types.value.NormalForm;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Decodes row bodies. A body becomes one entry for the row with its single-cell columns, and one for each deletion and
/// element of its multi-cell columns.
final class RowDecoder {
    private static final int HAS_TIMESTAMP = 0x04;
    private static final int HAS_TTL = 0x08;
    private static final int HAS_DELETION = 0x10;
    private static final int HAS_ALL_COLUMNS = 0x20;
    private static final int HAS_COLUMN_DELETIONS = 0x40;

    /// An extended flag of ScyllaDB's materialized views: a second row deletion follows the first.
    private static final int HAS_SHADOWABLE_DELETION = 0x80;

    /// The TTL of a liveness that has already expired.
    private static final int EXPIRED_TTL = Integer.MAX_VALUE;

    private static final long NONE = RowCursor.NO_DELETION;

    private final SerializationHeader header;
    private final ByteInput in;
    private final KeyEncoder keys;
    private final EntrySink sink;
    private final Columns statics;
    private final Columns regulars;
    private final RowWriter writer = new RowWriter();
    private final CounterContext counter = new CounterContext();
    private final ByteWriter value = new ByteWriter(1024);
    private final ByteWriter path = new ByteWriter(64);
    private final Cell liveness = new Cell();
    private final Cell element = new Cell();
    private long deletionTimestamp;
    private int deletionTime;
    private boolean hasEntries;

    /// The static or the regular columns, with the state of the current row.
    private static final class Columns {
        final MappedColumn[] all;
        final boolean[] isPresent;
        final boolean[] pathNeedsNormalForm;

        /// Of the single-cell columns, which come first.
        final Cell[] cells;

        /// The indexes of the single-cell columns that have a target, by ascending target id.
        final int[] writeOrder;

        Columns(MappedColumn[] all) {
            this.all = all;
            isPresent = new boolean[all.length];
            cells =
                    Stream.of(all)
                            .filter(column -> !column.isMultiCell())
                            .map(_ -> new Cell())
                            .toArray(Cell[]::new);
            writeOrder =
                    IntStream.range(0, cells.length)
                            .filter(i -> all[i].target() != null)
                            .boxed()
                            .sorted(Comparator.comparingInt(i -> target(i).id()))
                            .mapToInt(Integer::intValue)
                            .toArray();
            pathNeedsNormalForm = new boolean[all.length];
            for (int i = cells.length; i < all.length; i++) {
                pathNeedsNormalForm[i] =
                        all[i].target() != null && NormalForm.isNeeded(target(i).type().pathType());
            }
        }

        ColumnSchema target(int index) {
            return Objects.requireNonNull(all[index].target());
        }
    }

    /// @param in is refilled with the body of each row
    RowDecoder(ColumnMapping mapping, ByteInput in, KeyEncoder keys, EntrySink sink) {
        this.in = in;
        this.keys = keys;
        this.sink = sink;
        header = mapping.sstable().header();
        statics = new Columns(mapping.columns(true));
        regulars = new Columns(mapping.columns(false));
    }

    /// Decodes the row whose key was built last.
    ///
    /// @return whether it produced an entry
    boolean decode(int flags, int extendedFlags, boolean isStatic) throws IOException {
        hasEntries = false;
        readLivenessAndDeletion(flags, extendedFlags);
        Columns columns = isStatic ? statics : regulars;
        if ((flags & HAS_ALL_COLUMNS) != 0) {
            Arrays.fill(columns.isPresent, true);
        } else {
            readPresence(columns.isPresent);
        }
        writeRow(columns, readCells(columns));
        for (int i = columns.cells.length; i < columns.all.length; i++) {
            if (columns.isPresent[i]) {
                readMultiCell(columns, i, (flags & HAS_COLUMN_DELETIONS) != 0);
            }
        }
        return hasEntries;
    }

    private void readLivenessAndDeletion(int flags, int extendedFlags) throws IOException {
        liveness.timestamp = (flags & HAS_TIMESTAMP) != 0 ? header.readTimestamp(in) : NONE;
        liveness.ttl = 0;
        liveness.time = 0;
        if ((flags & HAS_TTL) != 0) {
            int ttl = header.readTtl(in, false);
            liveness.ttl = ttl == EXPIRED_TTL ? 1 : ttl;
            liveness.time = header.readDeletionTime(in);
        }
        deletionTimestamp = NONE;
        if ((flags & HAS_DELETION) != 0) {
            deleteRow(header.readTimestamp(in), header.readDeletionTime(in));
        }
        if ((extendedFlags & HAS_SHADOWABLE_DELETION) != 0) {
            deleteRow(header.readTimestamp(in), header.readDeletionTime(in));
        }
    }

    private void deleteRow(long timestamp, int time) {
        if (timestamp > deletionTimestamp) {
            deletionTimestamp = timestamp;
            deletionTime = sink.deletionTime(time);
        }
    }

    private void readPresence(boolean[] isPresent) throws IOException {
        int count = isPresent.length;
        if (count < Long.SIZE) {
            long missing = in.readVint();
            if (missing >>> count != 0) {
                throw in.corrupt("a row refers to a column that the header does not have");
            }
            for (int i = 0; i < count; i++) {
                isPresent[i] = (missing >>> i & 1) == 0;
            }
            return;
        }
        int missing = in.readVint("the number of missing columns", count);
        boolean listsPresent = count - missing < count / 2;
        Arrays.fill(isPresent, !listsPresent);
        for (int i = listsPresent ? count - missing : missing; i > 0; i--) {
            isPresent[in.readVint("a column index", count - 1)] = listsPresent;
        }
    }

    /// Reads the single-cell columns, and marks discarded cells as absent.
    ///
    /// @return the timestamp of one of the remaining cells, or [#NONE]
    private long readCells(Columns columns) throws IOException {
        long timestamp = NONE;
        for (int i = 0; i < columns.cells.length; i++) {
            if (!columns.isPresent[i]) {
                continue;
            }
            MappedColumn column = columns.all[i];
            Cell cell = columns.cells[i];
            cell.read(in, header, column, liveness);
            if (!isKept(column, cell)) {
                columns.isPresent[i] = false;
            } else if (column.target() == null) {
                applyRowMarker(cell);
            } else {
                timestamp = cell.timestamp;
            }
        }
        return timestamp;
    }

    private static boolean isKept(MappedColumn column, Cell cell) {
        boolean isKept = isKept(column, cell.timestamp);
        if (!isKept && !cell.isDeleted && cell.timestamp > column.droppedInSource()) {
            column.lost().increment();
        }
        return isKept;
    }

    private static boolean isKept(MappedColumn column, long timestamp) {
        if (timestamp <= column.discardedUpTo()) {
            return false;
        }
        String mismatch = column.mismatch();
        if (mismatch != null) {
            throw new InvalidValueException(mismatch);
        }
        return true;
    }

    /// The hidden cell of a compact table with only key columns has the role that liveness has in other tables.
    private void applyRowMarker(Cell cell) {
        if (cell.isDeleted) {
            deleteRow(cell.timestamp, cell.time);
        } else if (cell.timestamp > liveness.timestamp) {
            liveness.timestamp = cell.timestamp;
            liveness.ttl = cell.ttl;
            liveness.time = cell.time;
        }
    }

    private void writeRow(Columns columns, long cellTimestamp) throws IOException {
        boolean isLive = liveness.timestamp != NONE;
        // Cells store their difference to the base timestamp.
        long base = isLive ? liveness.timestamp : Math.max(cellTimestamp, deletionTimestamp);
        ByteWriter spelling = keys.spelling();
        writer.begin(
                value.clear(),
                isLive,
                base == NONE ? header.minTimestamp() : base,
                liveness.ttl,
                liveness.time,
                deletionTimestamp,
                deletionTime,
                spelling.array(),
                0,
                keys.isSpelled() ? spelling.length() : -1);
        for (int i : columns.writeOrder) {
            if (columns.isPresent[i]) {
                writeCell(columns.target(i), columns.cells[i]);
            }
        }
        writer.end();
        if (isLive || deletionTimestamp != NONE || writer.count() > 0 || keys.isSpelled()) {
            emit();
        }
    }

    private void writeCell(ColumnSchema column, Cell cell) {
        byte[] array = in.array();
        if (cell.isDeleted) {
            writer.tombstone(column.id(), cell.timestamp, sink.deletionTime(cell.time));
            return;
        }
        if (column.isCounter()) {
            counter.convert(column, array, cell, writer);
            return;
        }
        KeyEncoder.validate(column, column.type(), array, cell.valueOffset, cell.valueLength);
        if (cell.ttl == 0) {
            writer.cell(column.id(), cell.timestamp, array, cell.valueOffset, cell.valueLength);
        } else {
            writer.expiringCell(
                    column.id(),
                    cell.timestamp,
                    cell.ttl,
                    cell.time,
                    array,
                    cell.valueOffset,
                    cell.valueLength);
        }
    }

    private void readMultiCell(Columns columns, int index, boolean hasDeletion) throws IOException {
        MappedColumn column = columns.all[index];
        ByteWriter key = keys.key();
        int rowLength = key.length();
        if (hasDeletion) {
            long timestamp = header.readTimestamp(in);
            int time = header.readDeletionTime(in);
            if (isKept(column, timestamp)) {
                key.writeShort(columns.target(index).id());
                RowWriter.columnDeletion(value.clear(), timestamp, sink.deletionTime(time));
                emit();
                key.setLength(rowLength);
            }
        }
        for (int i = in.readVint("the number of elements", Integer.MAX_VALUE); i > 0; i--) {
            element.read(in, header, column, liveness);
            if (isKept(column, element.timestamp)) {
                writeElement(columns.target(index), columns.pathNeedsNormalForm[index]);
                key.setLength(rowLength);
            }
        }
    }

    private void writeElement(ColumnSchema column, boolean needsNormalForm) throws IOException {
        byte[] array = in.array();
        CqlType pathType = column.type().pathType();
        KeyEncoder.validate(column, pathType, array, element.pathOffset, element.pathLength);
        CqlType valueType = elementType(column);
        if (needsNormalForm) {
            NormalForm.of(pathType)
                    .write(array, element.pathOffset, element.pathLength, path.clear());
        } else {
            path.clear().writeBytes(array, element.pathOffset, element.pathLength);
        }
        ByteWriter key = keys.key();
        int rowLength = key.length();
        pathType.encodeKey(path.array(), 0, path.length(), false, key.writeShort(column.id()));
        int suffix = key.length() - rowLength;
        value.clear();
        if (element.isDeleted) {
            RowWriter.elementTombstone(
                    value, suffix, element.timestamp, sink.deletionTime(element.time));
            emit();
            return;
        }
        int at = element.valueOffset;
        int length = element.valueLength;
        KeyEncoder.validate(column, valueType, array, at, length);
        if (element.ttl == 0) {
            RowWriter.element(value, suffix, element.timestamp, array, at, length);
        } else {
            RowWriter.expiringElement(
                    value, suffix, element.timestamp, element.ttl, element.time, array, at, length);
        }
        if (!pathType.keyIsCanonical(path.array(), 0, path.length())) {
            RowWriter.elementSpelling(value, path.array(), 0, path.length());
        }
        emit();
    }

    /// The type of the current element's value. The path of a user type's field is its index.
    private CqlType elementType(ColumnSchema column) {
        return switch (column.type()) {
            case SetType _ -> NativeType.EMPTY;
            case UserType user -> {
                int field =
                        element.pathLength == Short.BYTES
                                ? ByteWriter.getUnsignedShort(in.array(), element.pathOffset)
                                : Integer.MAX_VALUE;
                if (field >= user.fieldTypes().size()) {
                    throw new InvalidValueException(
                            "column %s has a field that type %s lacks"
                                    .formatted(column.name(), user.name()));
                }
                yield user.fieldTypes().get(field);
            }
            default -> column.type().subTypes().getLast();
        };
    }

    private void emit() throws IOException {
        sink.entry(keys.key(), value);
        hasEntries = true;
    }
}
