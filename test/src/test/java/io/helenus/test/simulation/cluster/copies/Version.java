package io.helenus.test.simulation.cluster.copies;

import io.helenus.sstable.model.RowKeys;
import io.helenus.test.simulation.cluster.EventLog;
import io.helenus.test.simulation.machine.World;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;

/// A stored write of one cell, or a stored deletion of an interval of keys. A key has one character for each byte of a row key, so
/// both have the same order. A cell's key is that of its entry, followed by a character above 255.
///
/// @param end exclusive; empty for a write
/// @param column the id of a simple cell's column, or [#NO_COLUMN]
/// @param expiry in seconds since 1970; 0 for never
record Version(String key, String end, int column, long timestamp, long expiry) {
    static final int NO_COLUMN = -1;

    private static final char CELL = 0x100;

    /// @param column [#NO_COLUMN] for a row's liveness or a collection element
    static Version write(String entry, int column, long timestamp, long expiry) {
        return new Version(cellKey(entry, column), "", column, timestamp, expiry);
    }

    static Version cellDeletion(String entry, int column, long timestamp) {
        String key = cellKey(entry, column);
        return new Version(key, key + '\0', column, timestamp, 0);
    }

    /// Of a row or a collection, whose key is a prefix of all that it contains.
    static Version entryDeletion(String entry, long timestamp) {
        return rangeDeletion(entry, entry + Character.MAX_VALUE, timestamp);
    }

    static Version rangeDeletion(String start, String end, long timestamp) {
        return new Version(start, end, NO_COLUMN, timestamp, 0);
    }

    private static String cellKey(String entry, int column) {
        return entry + CELL + (char) (column + 1);
    }

    boolean isDeletion() {
        return !end.isEmpty();
    }

    boolean covers(String other) {
        return key.compareTo(other) <= 0 && other.compareTo(end) < 0;
    }

    long token() {
        return RowKeys.token(entryBytes(), 0);
    }

    /// Its timestamp as a virtual time.
    long time() {
        return World.timeOf(Instant.EPOCH.plus(timestamp, ChronoUnit.MICROS));
    }

    private byte[] entryBytes() {
        int cell = key.indexOf(CELL);
        return (cell < 0 ? key : key.substring(0, cell)).getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public String toString() {
        byte[] bytes = entryBytes();
        return "the %s of key 0x%s%s (token %d, written at %s)"
                .formatted(
                        isDeletion() ? "deletion" : "write",
                        HexFormat.of().formatHex(bytes, RowKeys.PARTITION_KEY_OFFSET, bytes.length),
                        column == NO_COLUMN ? "" : ", column " + column,
                        token(),
                        EventLog.time(time()));
    }
}
