package io.helenus.test.simulation.data;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.query.Request;
import org.jspecify.annotations.Nullable;

/// What a client asks a node for: a prepared statement with whole numbers as its values, or a text without any.
///
/// @param timestamp of a write, in microseconds; [Request#NO_TIMESTAMP] for the node's own
/// @param pageSize 0 for no pages
/// @param page where to go on; null for the first one
@SuppressWarnings("ArrayRecordComponent")
public // nobody compares queries
record Query(
        String text,
        int[] values,
        ConsistencyLevel level,
        long timestamp,
        int pageSize,
        byte @Nullable [] page) {
    public static Query of(ConsistencyLevel level, String text, int... values) {
        return new Query(text, values, level, Request.NO_TIMESTAMP, 0, null);
    }

    public Query at(long micros) {
        return new Query(text, values, level, micros, pageSize, page);
    }

    public Query page(int size, byte @Nullable [] from) {
        return new Query(text, values, level, timestamp, size, from);
    }

    /// With the values in their places, for the scenario.
    @Override
    public String toString() {
        StringBuilder told = new StringBuilder();
        int next = 0;
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (each == '?') {
                told.append(values[next++]);
            } else {
                told.append(each);
            }
        }
        return told
                + " at "
                + level
                + (timestamp == Request.NO_TIMESTAMP ? "" : " of " + timestamp);
    }
}
