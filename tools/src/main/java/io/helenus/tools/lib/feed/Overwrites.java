package io.helenus.tools.lib.feed;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Indexes the position of the last change to each column, from the changes being verified to a bounded distance ahead. A change
/// that is missing here causes at most a redundant correction.
final class Overwrites {
    /// Of keys in the index, and of events in one look-ahead.
    private static final int LIMIT = 10_000;

    /// The last positions of one row, partition or table. The empty string precedes all positions.
    private static final class Positions {
        final Map<String, String> assigned = new HashMap<>();
        String deleted = "";
        String changed = "";
    }

    private final FeedClient client;
    private final Map<List<ByteBuffer>, Positions> byKey = new HashMap<>();
    private String reached = "";
    private long events;

    Overwrites(FeedClient client) {
        this.client = client;
    }

    void add(ChangeEvent event) {
        String position = event.last().position();
        if (position.compareTo(reached) <= 0) {
            return;
        }
        reached = position;
        events++;
        // Only the server can compare clustering values with the bounds of a range.
        if (event.isRangeDeletion() || event.isLoad()) {
            return;
        }
        Positions positions = byKey.computeIfAbsent(event.keyBytes(), key -> new Positions());
        positions.changed = position;
        ColumnValues after = event.after();
        if (after == null) {
            positions.deleted = position;
        } else {
            after.indexes().keySet().forEach(column -> positions.assigned.put(column, position));
        }
    }

    /// Adds the following changes, up to the present end of the feed or the limit.
    void lookAhead() throws InterruptedException {
        FeedCursor cursor = FeedCursor.since(client, reached, false);
        long end = events + LIMIT;
        boolean hasMore = true;
        while (hasMore && events < end && byKey.size() < LIMIT) {
            hasMore = cursor.next(this::add, Long.MAX_VALUE) == FeedCursor.Status.MORE_PAGES;
        }
    }

    /// Whether a change after the position deletes the key or truncates the table. A partition deletion does not count for
    /// its rows: a copy that deletes only by key would keep a row that the table never had.
    boolean isDeleted(List<ByteBuffer> key, String position) {
        for (int length : new int[] {0, key.size()}) {
            Positions positions = byKey.get(key.subList(0, length));
            if (positions != null && positions.deleted.compareTo(position) > 0) {
                return true;
            }
        }
        return false;
    }

    /// Whether changes after the position decide the row's existence and all of these columns.
    boolean covers(List<ByteBuffer> key, Collection<String> columns, String position) {
        if (isDeleted(key, position)) {
            return true;
        }
        Positions positions = byKey.get(key);
        return positions != null
                && positions.changed.compareTo(position) > 0
                && columns.stream()
                        .map(column -> positions.assigned.getOrDefault(column, ""))
                        .allMatch(assigned -> assigned.compareTo(position) > 0);
    }

    void discardUpTo(String position) {
        byKey.values().removeIf(positions -> positions.changed.compareTo(position) <= 0);
    }
}
