package io.helenus.tools.lib.feed;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.protocol.internal.util.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// A row of the feed or of the snapshot.
public record FeedRow(Row row, ResultLayout layout) {

    String operation() {
        return Objects.requireNonNull(row.getString(layout.function("operation")));
    }

    public String position() {
        return Bytes.toHexString(row.getBytesUnsafe(layout.function("position")));
    }

    long changeMicros() {
        return row.getLong(layout.function("change_micros"));
    }

    boolean is(String function) {
        return row.getBoolean(layout.function(function));
    }

    Set<String> columnNames(String function) {
        return Objects.requireNonNull(row.getSet(layout.function(function), String.class));
    }

    /// @param index may be -1, for a function that does not apply
    public boolean has(int index) {
        return index >= 0 && !row.isNull(index);
    }

    /// Whether a function without arguments has a value.
    public boolean has(String function) {
        return has(layout.function(function));
    }

    long bytes() {
        long bytes = 0;
        for (int i = 0; i < row.size(); i++) {
            ByteBuffer value = row.getBytesUnsafe(i);
            bytes += value == null ? 0 : value.remaining();
        }
        return bytes;
    }

    /// The key columns that the row has: no clustering columns for static columns and partitions, a prefix for ranges.
    List<ByteBuffer> key(int keyLength) {
        List<ByteBuffer> key = new ArrayList<>(keyLength);
        for (int i = 0; i < keyLength && has(i); i++) {
            key.add(Objects.requireNonNull(row.getBytesUnsafe(i)));
        }
        return key;
    }
}
