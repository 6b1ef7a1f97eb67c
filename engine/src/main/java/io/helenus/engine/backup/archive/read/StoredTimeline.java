package io.helenus.engine.backup.archive.read;

import io.helenus.engine.backup.archive.format.ArchiveEvent.ClusterPart;
import io.helenus.engine.backup.archive.format.ArchiveEvent.Downtime;
import io.helenus.engine.backup.archive.format.ArchiveEvent.Ranges;
import io.helenus.engine.backup.archive.format.Catalog;
import io.helenus.engine.backup.archive.format.Head;
import io.helenus.engine.backup.archive.format.TimelineId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// A timeline as it was read from the store.
///
/// @param end the last moment that it has
/// @param completeSince from when on its catalog has cleanups and all definitions; [Long#MAX_VALUE] for never
/// @param ranges by keyspace, oldest first
record StoredTimeline(
        Head head,
        Catalog catalog,
        long end,
        long completeSince,
        Map<String, List<Ranges>> ranges,
        List<Downtime> downtimes) {
    static StoredTimeline of(Head head, Catalog catalog, long end) {
        return new StoredTimeline(
                head,
                catalog,
                end,
                catalog.events(ClusterPart.class)
                        .mapToLong(ClusterPart::time)
                        .findFirst()
                        .orElse(Long.MAX_VALUE),
                catalog.events(Ranges.class).collect(Collectors.groupingBy(Ranges::keyspace)),
                catalog.events(Downtime.class).toList());
    }

    /// The moment or, if the node was down then, a time at which it was still running.
    long lastUp(long moment) {
        for (Downtime down : downtimes) {
            if (down.since() < moment && moment < down.time()) {
                return down.since();
            }
        }
        return moment;
    }

    TimelineId id() {
        return catalog.timeline();
    }
}
