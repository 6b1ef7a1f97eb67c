package io.helenus.test.simulation.cluster.serial;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.client.Query;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Follows the change feed of a table of lists while clients write. In the end it must have each list's appends, once and in order.
final class ListFeed {
    private final Scenario scenario;
    private final ListTable table;
    private final Map<ListRow, Version> replayed = new LinkedHashMap<>();
    private @Nullable Object position;
    private boolean isPolling;

    ListFeed(Scenario scenario, ListTable table) {
        this.scenario = scenario;
        this.table = table;
    }

    /// Does nothing during another poll.
    void poll() {
        if (isPolling) {
            return;
        }

        isPolling = true;
        String select =
                "SELECT p, c, last, position() FROM CHANGES OF %s SINCE ? WITH HEARTBEAT"
                        .formatted(table.name());
        for (var change :
                scenario.cql.execute(new Query(ConsistencyLevel.QUORUM, select, position)).rows()) {
            position = change.get("position");
            if (change.get("last") instanceof Integer value) {
                ListRow row =
                        new ListRow(table, (Integer) change.get("p"), (Integer) change.get("c"));
                replayed.put(row, replayed.getOrDefault(row, Version.EMPTY).with(value));
            }
        }
        isPolling = false;
    }

    /// What wipes and lost replicas do to a feed is checked by [io.helenus.test.simulation.cluster.feed].
    void check(Map<ListRow, Version> content) {
        if (!table.history().wipes.isEmpty() || !scenario.losses.isEmpty()) {
            return;
        }

        scenario.await(
                "feed differs",
                () -> {
                    poll();
                    return content.entrySet().stream()
                            .filter(row ->
                                    !row.getValue()
                                            .equals(
                                                    replayed.getOrDefault(
                                                            row.getKey(), Version.EMPTY)))
                            .map(row ->
                                    "the table has %s, and the feed %s"
                                            .formatted(row, replayed.get(row.getKey())))
                            .findFirst()
                            .orElse(null);
                });
    }
}
