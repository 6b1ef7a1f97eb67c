package io.helenus.test.simulation.cluster.feed;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A row of a feed. Events and heartbeats have only an operation.
record Change(
        String operation,
        @Nullable Integer p,
        @Nullable Integer c,
        @Nullable Integer v,
        @Nullable Long timestamp) {
    static final String SELECTORS = "operation(), p, c, v, write_timestamp()";

    static Change of(Map<String, @Nullable Object> row) {
        return new Change(
                (String) row.get("operation"),
                (Integer) row.get("p"),
                (Integer) row.get("c"),
                (Integer) row.get("v"),
                (Long) row.get("write_timestamp"));
    }

    boolean isHeartbeat() {
        return operation.equals("heartbeat");
    }
}
