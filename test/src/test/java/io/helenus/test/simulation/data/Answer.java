package io.helenus.test.simulation.data;

import io.helenus.engine.query.result.ResultKind;
import io.helenus.engine.query.result.ResultReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a node has answered: rows of whole numbers, and where the next page begins.
///
/// @param values the same rows as they were serialized
@SuppressWarnings("ArrayRecordComponent")
public // compared as texts
record Answer(List<long[]> rows, List<byte[][]> values, byte @Nullable [] next) {
    public static final long NULL = Long.MIN_VALUE;
    private static final int HAS_MORE_PAGES = 2;

    public Answer {
        rows = List.copyOf(rows);
    }

    static Answer decode(byte[] body) {
        ResultReader reader = new ResultReader(body, 0);
        if (reader.int32() != ResultKind.ROWS) {
            return new Answer(List.of(), List.of(), null);
        }
        ResultReader head = new ResultReader(body, Integer.BYTES);
        boolean hasMore = (head.int32() & HAS_MORE_PAGES) != 0;
        int columns = head.int32();
        byte[] next = hasMore ? head.bytes() : null;
        reader.metadata((_, _) -> {});
        int count = reader.int32();
        List<long[]> rows = new ArrayList<>(count);
        List<byte[][]> values = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            long[] row = new long[columns];
            byte[][] serialized = new byte[columns][];
            for (int j = 0; j < columns; j++) {
                serialized[j] = reader.bytes();
                row[j] = number(serialized[j]);
            }
            rows.add(row);
            values.add(serialized);
        }
        return new Answer(rows, values, next);
    }

    private static long number(byte @Nullable [] value) {
        if (value == null) {
            return NULL;
        }
        return switch (value.length) {
            case 1 -> value[0];
            case Integer.BYTES -> ByteBuffer.wrap(value).getInt();
            default -> value.length < Long.BYTES ? NULL : ByteBuffer.wrap(value).getLong();
        };
    }

    /// The value of a `list<int>`; empty for null.
    public List<Integer> list(int row, int column) {
        byte[] value = values.get(row)[column];
        List<Integer> list = new ArrayList<>();
        // The count comes first, and each element follows its length.
        for (int at = 2 * Integer.BYTES;
                value != null && at < value.length;
                at += 2 * Integer.BYTES) {
            list.add(ByteBuffer.wrap(value).getInt(at));
        }
        return list;
    }

    /// Of a conditional write.
    public boolean isApplied() {
        return rows.getFirst()[0] == 1;
    }

    @Override
    public String toString() {
        return rows.stream().map(Arrays::toString).toList() + (next == null ? "" : " and more");
    }
}
