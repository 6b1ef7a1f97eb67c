package io.helenus.tools.lib.cassandra;

import java.io.IOException;

/// One cell of a row body. Offsets point into the body's array. Reused.
final class Cell {
    private static final int IS_DELETED = 0x01;
    private static final int IS_EXPIRING = 0x02;
    private static final int HAS_EMPTY_VALUE = 0x04;
    private static final int USES_ROW_TIMESTAMP = 0x08;
    private static final int USES_ROW_TTL = 0x10;
    private static final int FLAGS = 0x1f;
    private static final int PATH_BYTES_MAX = 1 << 20;

    boolean isDeleted;
    long timestamp;
    int ttl; // 0 if the cell does not expire
    int time; // of the deletion or the expiry
    int pathOffset;
    int pathLength;
    int valueOffset;
    int valueLength;

    /// @param row has the timestamp, TTL and expiry of the row's liveness
    void read(ByteInput in, SerializationHeader header, MappedColumn column, Cell row)
            throws IOException {
        int flags = in.readUnsignedByte();
        isDeleted = (flags & IS_DELETED) != 0;
        boolean expires = (flags & IS_EXPIRING) != 0;
        if ((flags & ~FLAGS) != 0) {
            throw in.corrupt("invalid cell flags 0x%02x".formatted(flags));
        }
        timestamp = (flags & USES_ROW_TIMESTAMP) != 0 ? row.timestamp : header.readTimestamp(in);
        if ((flags & USES_ROW_TTL) != 0) {
            time = row.time;
            ttl = row.ttl;
        } else {
            time = isDeleted || expires ? header.readDeletionTime(in) : 0;
            ttl = expires ? header.readTtl(in, isDeleted) : 0;
        }
        if (column.isMultiCell()) {
            pathLength = in.readVint("the length of a collection key", PATH_BYTES_MAX);
            pathOffset = in.take(pathLength);
        }
        valueLength = (flags & HAS_EMPTY_VALUE) != 0 ? 0 : column.valueLength();
        if (valueLength < 0) {
            valueLength = in.readVint("the length of a value", Integer.MAX_VALUE);
        }
        valueOffset = in.take(valueLength);
    }
}
