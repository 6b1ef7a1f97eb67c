package io.helenus.engine.query.select;

import io.helenus.engine.error.CqlException;
import io.helenus.sstable.codec.Checksums;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The position at which the next page of a result starts (format: see the package). Immutable.
@SuppressWarnings("ArrayRecordComponent") // never compared
record PagingState(int rowsLeft, int leftInPartition, int keyIndex, byte[] lastKey) {
    private static final int VERSION = 1;
    private static final int SORTED_VERSION = 2;
    private static final int VIRTUAL_VERSION = 4;
    private static final int SORTED_VIRTUAL_VERSION = 5;
    private static final int KEY_OFFSET = 1 + Long.BYTES + 4 * Integer.BYTES;
    private static final int BYTES_MIN = KEY_OFFSET + Integer.BYTES;

    static int version(boolean isSorted, boolean isVirtual) {
        if (isVirtual) {
            return isSorted ? SORTED_VIRTUAL_VERSION : VIRTUAL_VERSION;
        }
        return isSorted ? SORTED_VERSION : VERSION;
    }

    static byte[] encode(
            int version,
            long fingerprint,
            int rowsLeft,
            int leftInPartition,
            int keyIndex,
            byte[] key,
            int keyLength) {
        ByteWriter out = new ByteWriter(BYTES_MIN + keyLength);
        out.writeByte(version).writeLong(fingerprint);
        out.writeInt(rowsLeft).writeInt(leftInPartition).writeInt(keyIndex);
        out.writeInt(keyLength).writeBytes(key, 0, keyLength);
        out.writeInt(Checksums.crc32c(out.array(), 0, out.length()));
        return out.toArray();
    }

    /// @throws CqlException if it is altered or of another statement
    static @Nullable PagingState decode(byte @Nullable [] state, long fingerprint, int version) {
        if (state == null) {
            return null;
        }
        int bodyLength = state.length - Integer.BYTES;
        if (state.length < BYTES_MIN
                || Checksums.crc32c(state, 0, bodyLength) != ByteWriter.getInt(state, bodyLength)) {
            throw CqlException.protocol("Invalid value for the paging state: it is damaged");
        }
        if (state[0] != version) {
            throw CqlException.protocol(
                    "Invalid value for the paging state: version %s, expected %s"
                            .formatted(state[0], version));
        }
        if (isForeign(ByteWriter.getLong(state, 1), fingerprint)) {
            throw CqlException.protocol(
                    "Invalid value for the paging state: it belongs to another query");
        }
        int at = 1 + Long.BYTES;
        int keyLength = ByteWriter.getInt(state, at + 3 * Integer.BYTES);
        if (keyLength != bodyLength - KEY_OFFSET || keyLength < RowKeys.PARTITION_KEY_OFFSET) {
            throw CqlException.protocol("Invalid value for the paging state: wrong key length");
        }
        int rowsLeft = ByteWriter.getInt(state, at);
        int leftInPartition = ByteWriter.getInt(state, at + Integer.BYTES);
        int keyIndex = ByteWriter.getInt(state, at + 2 * Integer.BYTES);
        if (rowsLeft <= 0 || leftInPartition < 0 || keyIndex < 0) {
            throw CqlException.protocol(
                    "Invalid value for the paging state: a count is out of range");
        }
        return new PagingState(
                rowsLeft,
                leftInPartition,
                keyIndex,
                Arrays.copyOfRange(state, KEY_OFFSET, bodyLength));
    }

    /// Applications go on with other values, as the end of a time span that is now, and with a statement that has
    /// such values written out. So one half is enough: the text, of which another table may turn all bits, or the
    /// table and the bound values.
    private static boolean isForeign(long found, long expected) {
        long difference = found ^ expected;
        int inText = (int) (difference >>> Integer.SIZE);
        return (int) difference != 0 && inText != 0 && inText != -1;
    }

    int partitionLength() {
        int length = RowKeys.partitionLength(lastKey, 0);
        if (length > lastKey.length) {
            throw CqlException.protocol(
                    "Invalid value for the paging state: wrong partition key length");
        }
        return length;
    }

    /// The position at which the next page begins, or before which it does in reverse.
    byte[] position(boolean reversed) {
        int prefix = partitionLength();
        if (prefix >= lastKey.length) {
            throw CqlException.protocol("Invalid value for the paging state: it has no position");
        }
        byte[] position = Arrays.copyOfRange(lastKey, prefix, lastKey.length);
        if (position[position.length - 1] == RowKeys.ROW_END) {
            position[position.length - 1] = reversed ? RowKeys.BOUND_BEFORE : RowKeys.BOUND_AFTER;
        }
        return position;
    }

    /// Whether the page ended with the partition that it was in.
    boolean isPartitionDone(boolean reversed) {
        byte[] position = position(reversed);
        return position.length == 1 && position[0] == RowKeys.BOUND_AFTER;
    }
}
