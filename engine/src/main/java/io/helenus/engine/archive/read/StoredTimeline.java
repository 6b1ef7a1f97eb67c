package io.helenus.engine.archive.read;

import io.helenus.engine.archive.format.ArchiveEvent.Downtime;
import io.helenus.engine.archive.format.ArchiveEvent.Ranges;
import io.helenus.engine.archive.format.Catalog;
import io.helenus.engine.archive.format.Head;
import io.helenus.engine.archive.format.TimelineId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// A timeline as it was read from the store.
///
/// @param end the last moment that it has
/// @param ranges by keyspace, oldest first
record StoredTimeline(
        Head head,
        Catalog catalog,
        long end,
        Map<String, List<Ranges>> ranges,
        List<Downtime> downtimes) {
    static StoredTimeline of(Head head, Catalog catalog, long end) {
        return new StoredTimeline(
                head,
                catalog,
                end,
                catalog.events(Ranges.class).collect(Collectors.groupingBy(Ranges::keyspace)),
                catalog.events(Downtime.class).toList());
    }

    TimelineId id() {
        return catalog.timeline();
    }
}
