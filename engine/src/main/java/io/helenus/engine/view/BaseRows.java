package io.helenus.engine.view;

import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.RowResult;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Reads rows of a base table as they are stored: deletions, too. Reused; one thread.
public final class BaseRows {
    /// Takes rows in order; those of a partition come after each other.
    public interface Taker {
        /// @param partition token, length and key
        /// @return whether it took the row; if not, it gets no more
        boolean row(byte[] partition, BaseRow row);
    }

    private final RowResult result = new RowResult();
    private final ByteWriter start = new ByteWriter(128);
    private final ByteWriter end = new ByteWriter(128);
    private final ElementView element = new ElementView();
    private byte @Nullable [] next;

    /// One row without elements.
    ///
    /// @return what there is; nothing, if need be
    BaseRow read(ReadView view, byte[] partition, byte[] position, ReadMode mode) {
        start.clear().writeBytes(partition).writeBytes(position);
        BaseRow row = new BaseRow(position);
        if (view.readRow(start.array(), 0, start.length(), null, mode, result)) {
            int from = result.offset();
            row.entry = Arrays.copyOfRange(result.array(), from, from + result.length());
        }
        row.deletion = Deletion.NONE.or(result.deletionTimestamp(), result.deletionTime());
        return row;
    }

    /// One row with its elements.
    BaseRow readAll(ReadView view, byte[] partition, byte[] position, ReadMode mode) {
        byte[] after = position.clone();
        after[after.length - 1]++;
        BaseRow[] found = {new BaseRow(position)};
        Deletion left =
                read(
                        view,
                        partition,
                        position,
                        after,
                        mode,
                        (_, row) -> {
                            found[0] = row;
                            return true;
                        });
        found[0].deletion = found[0].deletion.or(left);
        return found[0];
    }

    /// The rows between two places of a partition.
    ///
    /// @return the deletion in force behind the last of them, if all were taken
    Deletion read(
            ReadView view, byte[] partition, byte[] from, byte[] to, ReadMode mode, Taker taker) {
        start.clear().writeBytes(partition).writeBytes(from);
        end.clear().writeBytes(partition).writeBytes(to);
        try (RowCursor cursor =
                view.cursor(
                        start.array(),
                        0,
                        start.length(),
                        end.array(),
                        0,
                        end.length(),
                        false,
                        mode)) {
            return read(cursor, taker);
        }
    }

    /// Key of the row that the last taker did not take; null if it took all.
    byte @Nullable [] next() {
        return next;
    }

    /// All rows of a cursor, static ones apart.
    ///
    /// @return the deletion in force at its end, if all were taken
    public Deletion read(RowCursor cursor, Taker taker) {
        byte[] partition = {};
        BaseRow row = null;
        next = null;
        for (RowCursor.Kind kind = cursor.next();
                kind != RowCursor.Kind.END;
                kind = cursor.next()) {
            if (kind == RowCursor.Kind.BOUNDARY) {
                continue;
            }
            byte[] key = cursor.keyArray();
            int at = cursor.keyOffset();
            int prefix = RowKeys.partitionLength(key, at);
            if (key[at + prefix] == RowKeys.POSITION_STATIC) {
                continue;
            }
            int suffix = kind == RowCursor.Kind.ROW ? 0 : suffix(cursor);
            int length = cursor.keyLength() - prefix - suffix;
            boolean isSame = isIn(row, partition, key, at, prefix, length);
            if (!isSame || row == null) {
                if (row != null && !taker.row(partition, row)) {
                    next = key(partition, row);
                    return Deletion.NONE;
                }
                partition = Arrays.copyOfRange(key, at, at + prefix);
                row = new BaseRow(Arrays.copyOfRange(key, at + prefix, at + prefix + length));
            }
            row.deletion = row.deletion.or(cursor.beforeTimestamp(), cursor.beforeDeletionTime());
            byte[] value =
                    Arrays.copyOfRange(
                            cursor.valueArray(),
                            cursor.valueOffset(),
                            cursor.valueOffset() + cursor.valueLength());
            if (kind == RowCursor.Kind.ROW) {
                row.entry = value;
            } else {
                int from = at + prefix + length;
                row.elements.add(
                        new BaseRow.Element(Arrays.copyOfRange(key, from, from + suffix), value));
            }
        }
        if (row != null && !taker.row(partition, row)) {
            next = key(partition, row);
        }
        return Deletion.NONE.or(cursor.beforeTimestamp(), cursor.beforeDeletionTime());
    }

    private static byte[] key(byte[] partition, BaseRow row) {
        byte[] key = Arrays.copyOf(partition, partition.length + row.position.length);
        System.arraycopy(row.position, 0, key, partition.length, row.position.length);
        return key;
    }

    private int suffix(RowCursor cursor) {
        return element.wrap(cursor.valueArray(), cursor.valueOffset(), cursor.valueLength())
                .suffixLength();
    }

    private static boolean isIn(
            @Nullable BaseRow row, byte[] partition, byte[] key, int at, int prefix, int length) {
        return row != null
                && Arrays.equals(key, at, at + prefix, partition, 0, partition.length)
                && Arrays.equals(
                        key,
                        at + prefix,
                        at + prefix + length,
                        row.position,
                        0,
                        row.position.length);
    }
}
