package io.helenus.commitlog;

import io.helenus.commitlog.files.LogFiles;
import io.helenus.commitlog.files.SegmentFormat;
import io.helenus.commitlog.files.SegmentList;
import io.helenus.commitlog.files.UnsyncedRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.Lock;

/// Reads an open log's records back, for [CommitLog#replay] and [CommitLog#read], and marks the segments that replay
/// retains. Blocks; appends may go on meanwhile.
final class LogReader {
    private final LogFiles files;
    private final Lock lock;
    private final List<Segment> segmentsToReplay;
    private final SegmentList listed;
    private boolean replayed; // of the replaying thread

    LogReader(LogFiles files, Lock lock, List<Segment> segmentsToReplay, SegmentList listed) {
        this.listed = listed;
        this.files = files;
        this.lock = lock;
        this.segmentsToReplay = segmentsToReplay;
    }

    boolean isReadableFrom(Segment[] segments, long position) {
        long first = LogPosition.segmentId(position);
        List<Segment> later = Arrays.stream(segments).filter(each -> each.id >= first).toList();
        return !later.isEmpty()
                && later.getFirst().id == first
                && !listed.hasGapAfter(first)
                && later.stream().noneMatch(each -> each.damaged);
    }

    static long bytesBetween(Segment[] segments, long from, long to) {
        long bytes = LogPosition.offset(to) - (long) LogPosition.offset(from);
        for (Segment segment : segments) {
            if (segment.id >= LogPosition.segmentId(from)
                    && segment.id < LogPosition.segmentId(to)) {
                bytes += segment.capacity;
            }
        }
        return Math.max(0, bytes);
    }

    void read(Segment[] segments, long from, long to, ReplayVisitor visitor) throws IOException {
        SegmentReader reader = new SegmentReader(files, ReplayProgress.NONE, 0);
        for (Segment segment : segments) {
            if (segment.id >= LogPosition.segmentId(from)
                    && segment.id <= LogPosition.segmentId(to)) {
                int start =
                        segment.id == LogPosition.segmentId(from)
                                ? LogPosition.offset(from)
                                : SegmentFormat.RECORDS_AT;
                // The tail of an earlier segment is final. Of one from before the start it is
                // unknown.
                int end =
                        segment.id == LogPosition.segmentId(to)
                                ? LogPosition.offset(to)
                                : segmentsToReplay.contains(segment)
                                        ? SegmentReader.UNKNOWN_END
                                        : segment.tail;
                reader.read(segment.path, start, end, visitor);
            }
        }
    }

    ReplayReport replay(Path directory, ReplayVisitor visitor, ReplayOptions replayOptions)
            throws IOException {
        if (replayed) {
            throw new IllegalStateException("The commit log has been replayed");
        }
        List<CorruptSegmentException> damages = new ArrayList<>();
        for (long id : listed.lost()) {
            Path path = SegmentName.of(directory, id, SegmentName.LOG);
            damages.add(CorruptSegmentException.missing(path));
        }
        // Before any record: after a flush, replay would skip the segment if it were put back.
        if (!damages.isEmpty() && replayOptions.onDamage() == ReplayOptions.OnDamage.STOP) {
            throw damages.getFirst();
        }
        List<Path> paths = new ArrayList<>();
        for (Segment segment : segmentsToReplay) {
            paths.add(segment.path);
        }
        CommitLogReplay replay = new CommitLogReplay(files, replayOptions);
        ReplayReport report = replay.run(paths, (index, record) -> retain(index, record, visitor));
        for (UnsyncedRange tail : replay.unmarked()) {
            tail.makeDurable(files);
        }
        listed.acceptLoss();
        replayed = true;
        lock.lock();
        try {
            for (Segment segment : segmentsToReplay) {
                segment.awaitsReplay = false;
                for (CorruptSegmentException damage : report.damages()) {
                    segment.damaged |= damage.file().equals(segment.path);
                }
            }
        } finally {
            lock.unlock();
        }
        damages.addAll(report.damages());
        return new ReplayReport(report.segments(), report.records(), report.bytes(), damages);
    }

    private void retain(int index, ReplayedRecord record, ReplayVisitor visitor) {
        visitor.visit(record);
        if (!record.retainsAny() && !record.isKept()) {
            return;
        }
        Segment segment = segmentsToReplay.get(index);
        lock.lock();
        try {
            segment.hasUnknown |= record.isKept();
            for (int part = 0; part < record.parts(); part++) {
                if (record.retains(part)) {
                    segment.dirty.mark(
                            record.tableIdHigh(part),
                            record.tableIdLow(part),
                            LogPosition.offset(record.position()));
                }
            }
        } finally {
            lock.unlock();
        }
    }
}
