package io.helenus.engine.backup.archive.read;

import io.helenus.engine.backup.archive.format.ArchiveEvent.FileSet;
import io.helenus.engine.backup.archive.format.LogChunk;
import io.helenus.engine.backup.objects.StoredObject;
import io.helenus.gossip.ring.RangeSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// One node's replica of a table at one moment: some file sets, and the log from the base up to that moment.
///
/// @param epoch of the node's definition of the table
/// @param files the base, then the imports after it
/// @param removals the rows that the node has discarded since the base
/// @param through the moment
/// @param lastUp the moment or, if the node was down then, a time at which it was still running
/// @param gainedAt when the node last became a replica of more token ranges
/// @param ranges the token ranges that count
record ReplicaState(
        StoredTimeline timeline,
        long epoch,
        List<FileSet> files,
        List<Removal> removals,
        long through,
        long lastUp,
        long gainedAt,
        RangeSet ranges) {
    /// The node has discarded what it had in some token ranges. If it is a replica of them again, the older rows must not
    /// be restored: it was not sent their tombstones, and the other replicas may have purged these.
    ///
    /// @param files how many of the state's file sets are older
    /// @param position the last one of the log that is older
    /// @param arrival the last arrival time that is older
    record Removal(RangeSet ranges, int files, long position, long arrival) {}

    /// The SSTables, each with the token ranges in which it counts.
    Map<StoredObject, RangeSet> objects() {
        Map<StoredObject, RangeSet> objects = new LinkedHashMap<>();
        for (int i = 0; i < files.size(); i++) {
            RangeSet valid = ranges;
            for (Removal removal : removals) {
                valid = i < removal.files() ? valid.minus(removal.ranges()) : valid;
            }
            for (StoredObject object : files.get(i).objects()) {
                objects.merge(object, valid, RangeSet::plus);
            }
        }
        objects.values().removeIf(RangeSet::isEmpty);
        return objects;
    }

    /// Whether the node has discarded a mutation of its log.
    boolean isRemoved(LogChunk.Entry entry, long token) {
        for (Removal removal : removals) {
            if (entry.position() <= removal.position()
                    && entry.arrival() <= removal.arrival()
                    && removal.ranges().contains(token)) {
                return true;
            }
        }
        return false;
    }

    /// Whether it takes the same mutations from the log as an earlier state, and after them only later arrivals.
    boolean continues(ReplicaState earlier) {
        return base().id().equals(earlier.base().id())
                && base().position() == earlier.base().position()
                && ranges.equals(earlier.ranges)
                && removals.equals(earlier.removals)
                && through >= earlier.through;
    }

    FileSet base() {
        return files.getFirst();
    }

    UUID host() {
        return timeline.id().host();
    }

    /// The latest time at which a compaction may have purged tombstones from the files. The log keeps all of its own.
    /// Streaming counts even if it brought no file: its source may have purged everything.
    long purgedThrough() {
        return files.stream()
                .filter(set -> !set.objects().isEmpty() || set.isSnapshot())
                .mapToLong(FileSet::time)
                .reduce(gainedAt, Math::max);
    }

    ReplicaState within(RangeSet fewer) {
        return new ReplicaState(timeline, epoch, files, removals, through, lastUp, gainedAt, fewer);
    }
}
