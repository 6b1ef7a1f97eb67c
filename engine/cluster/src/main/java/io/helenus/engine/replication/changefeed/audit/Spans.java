package io.helenus.engine.replication.changefeed.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;

/// A set of change times for each log, as intervals that include both ends. Any thread.
final class Spans {
    record Span(UUID log, long from, long until) {}

    private final Map<UUID, NavigableMap<Long, Long>> byLog = new TreeMap<>(); // guarded by this

    synchronized void add(Span span) {
        NavigableMap<Long, Long> ends = byLog.computeIfAbsent(span.log, _ -> new TreeMap<>());
        Map.Entry<Long, Long> before = ends.floorEntry(span.from);
        long from =
                before != null && before.getValue() >= span.from - 1 ? before.getKey() : span.from;
        Map<Long, Long> joined = ends.subMap(from, true, span.until + 1, true);
        long until = joined.values().stream().reduce(span.until, Math::max);
        joined.clear();
        ends.put(from, until);
    }

    /// Empties the set.
    synchronized List<Span> takeAll() {
        List<Span> all = new ArrayList<>();
        byLog.forEach(
                (log, ends) -> ends.forEach((from, until) -> all.add(new Span(log, from, until))));
        byLog.clear();
        return all;
    }

    /// [Long#MAX_VALUE] if the set is empty.
    synchronized long oldest() {
        return byLog.values().stream()
                .mapToLong(NavigableMap::firstKey)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    synchronized boolean isEmpty() {
        return byLog.isEmpty();
    }
}
