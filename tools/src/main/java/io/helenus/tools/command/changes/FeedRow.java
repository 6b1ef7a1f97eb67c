package io.helenus.tools.command.changes;

import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.protocol.internal.util.Bytes;
import io.helenus.tools.lib.values.LiteralStyle;
import io.helenus.tools.lib.values.ValueWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// A row of the feed or of the snapshot.
record FeedRow(Row row, ResultLayout layout) {
    private static final ValueWriter JSON = new ValueWriter(LiteralStyle.JSON);

    String operation() {
        return Objects.requireNonNull(row.getString(layout.function("operation")));
    }

    String position() {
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
    boolean has(int index) {
        return index >= 0 && !row.isNull(index);
    }

    /// The key columns that the row has: no clustering columns for static columns and partitions, a prefix for ranges.
    List<ByteBuffer> key(int keyLength) {
        List<ByteBuffer> key = new ArrayList<>(keyLength);
        for (int i = 0; i < keyLength && has(i); i++) {
            key.add(Objects.requireNonNull(row.getBytesUnsafe(i)));
        }
        return key;
    }

    /// Appends a value as `bulk export` writes it in JSON.
    void appendJson(int index, StringBuilder out) {
        ByteBuffer value = row.getBytesUnsafe(index);
        if (value == null) {
            out.append("null");
        } else {
            byte[] bytes = Bytes.getArray(value);
            JSON.literal(layout.type(index), bytes, 0, bytes.length, out);
        }
    }
}
