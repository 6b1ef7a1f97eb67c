package io.helenus.engine.archive.read;

import io.helenus.engine.archive.format.ArchiveEvent.FileSet;
import io.helenus.engine.transfer.RangeSet;
import java.util.List;
import java.util.UUID;

/// One node's replica of a table at one moment: some file sets, and the log from the base up to that moment.
///
/// @param epoch of the node's definition of the table
/// @param files the base, then the imports after it
/// @param through the moment
/// @param lastUp the moment or, if the node was down then, a time at which it was still running
/// @param ranges the token ranges that count
record ReplicaState(
        StoredTimeline timeline,
        long epoch,
        List<FileSet> files,
        long through,
        long lastUp,
        RangeSet ranges) {
    FileSet base() {
        return files.getFirst();
    }

    UUID host() {
        return timeline.id().host();
    }

    /// The latest time at which a compaction may have purged tombstones from the files. The log keeps all of its own.
    long purgedThrough() {
        return files.stream()
                .filter(set -> !set.objects().isEmpty() || set.isSnapshot())
                .mapToLong(FileSet::time)
                .max()
                .orElse(Long.MIN_VALUE);
    }

    ReplicaState within(RangeSet fewer) {
        return new ReplicaState(timeline, epoch, files, through, lastUp, fewer);
    }
}
