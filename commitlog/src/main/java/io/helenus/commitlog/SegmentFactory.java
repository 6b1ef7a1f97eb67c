package io.helenus.commitlog;

import io.helenus.commitlog.files.LogFile;
import io.helenus.commitlog.files.LogFiles;
import io.helenus.commitlog.files.LogSpace;
import io.helenus.commitlog.files.SegmentFormat;
import io.helenus.commitlog.files.SegmentKeys;
import io.helenus.commitlog.files.SegmentList;
import io.helenus.commitlog.files.SegmentPool;
import io.helenus.commitlog.memory.BufferedMemory;
import io.helenus.commitlog.memory.ChannelMemory;
import io.helenus.commitlog.memory.ChronicleMemory;
import io.helenus.commitlog.memory.ForeignMemory;
import io.helenus.commitlog.memory.LogBuffers;
import io.helenus.commitlog.memory.SegmentMemory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;

/// Finds the segments of a directory, and makes new ones. Confined to the [Preparer].
///
/// A new segment starts with its header and a little space. It is fsynced, renamed into place, and then zero-filled
/// further. The first segment is thus ready in milliseconds, and a full disk causes a failed `write` here instead of a
/// failure in an append. A recycled segment is already allocated and only gets a new header.
final class SegmentFactory {
    private static final int FIRST_FILL_BYTES = 256 << 10;
    private static final int FILL_STEP_BYTES = 1 << 20;

    /// Linux may keep what one call writes as one page, and a sync writes all of each changed page.
    private static final int CACHED_ZEROS_BYTES = 16 << 10;

    /// In an empty directory, segment ids start at the seconds since this moment, so that new positions exceed those that
    /// were stored elsewhere before the directory was emptied.
    private static final long ID_EPOCH_SECONDS = 1_704_067_200L; // 2024-01-01

    private static final long MICROS_PER_SECOND = 1_000_000L;

    private final CommitLogOptions options;
    private final CommitLogEnvironment environment;
    private final LogFiles files;
    private final SegmentList listed;
    private final SegmentPool pool;
    private final LogSpace space;
    private final Lock lock;
    private final LogBuffers buffers = new LogBuffers();
    private ByteBuffer zeros = ByteBuffer.allocateDirect(CACHED_ZEROS_BYTES);
    private long lastId;

    /// @param lock the log's
    SegmentFactory(
            CommitLogOptions options,
            CommitLogEnvironment environment,
            SegmentList listed,
            SegmentPool pool,
            LogSpace space,
            Lock lock) {
        this.options = options;
        this.environment = environment;
        this.listed = listed;
        this.pool = pool;
        this.space = space;
        this.lock = lock;
        files = environment.files();
    }

    /// Deletes unfinished files, pools recyclable ones, and lists the segments, oldest first.
    List<Segment> openDirectory() throws IOException {
        Path directory = options.directory();
        files.createDirectories(directory);
        List<Path> present = files.list(directory);
        for (Path file : present) {
            if (CommitLogReplay.isSegment(file)) { // before anything is changed
                SegmentHeader.requireKnownVersion(file, SegmentHeader.readStart(files, file));
            }
        }
        List<Segment> found = new ArrayList<>();
        for (Path file : present) {
            if (SegmentName.matches(file, SegmentName.TEMPORARY)
                    && !file.endsWith(SegmentList.FILE_NAME)) {
                files.delete(file);
            } else if (SegmentName.matches(file, SegmentName.RECYCLE)) {
                lastId = Math.max(lastId, SegmentName.segmentId(file));
                putIntoPool(file, files.size(file));
            } else if (SegmentName.matches(file, SegmentName.LOG)) {
                long id = SegmentName.segmentId(file);
                lastId = Math.max(lastId, id);
                long bytes = Math.min(files.size(file), Integer.MAX_VALUE);
                Segment segment = new Segment(id, file, (int) bytes);
                segment.recyclable = SegmentHeader.isRecyclable(files, file);
                found.add(segment); // names sort as ids do
            } else if (SegmentName.matches(file, SegmentName.DAMAGED)
                    || SegmentName.matches(file, SegmentName.UNKNOWN)) {
                lastId = Math.max(lastId, SegmentName.segmentId(file));
            }
        }
        if (lastId == 0) {
            long seconds =
                    environment.wallMicros().getAsLong() / MICROS_PER_SECOND - ID_EPOCH_SECONDS;
            lastId = Math.max(0, Math.min(seconds, Integer.MAX_VALUE / 2));
        }
        lastId = Math.max(lastId, listed.load(found.stream().map(each -> each.id).toList()));
        lastId = Math.max(lastId, LogPosition.segmentId(options.startAfter()));
        return found;
    }

    private void putIntoPool(Path file, long bytes) throws IOException {
        if (pool.wantsMore()
                && bytes == options.segmentBytes()
                && SegmentHeader.isRecyclable(files, file)) {
            pool.add(file);
            return;
        }
        files.delete(file);
    }

    /// Makes a segment: under a temporary name, fsynced, renamed, the name fsynced.
    Segment create(SegmentKind kind) throws IOException {
        long id = lastId + 1;
        Path temporary = SegmentName.of(options.directory(), id, SegmentName.TEMPORARY);
        Path path = SegmentName.of(options.directory(), id, SegmentName.LOG);
        int bytes = options.segmentBytes();
        Path recycled = pool.take(environment.nanoClock().getAsLong());
        if (recycled != null) {
            files.move(recycled, temporary);
            // Before the header changes, the old name must be gone for good: a crash must not bring
            // back a segment whose name and header contradict each other.
            files.forceDirectory(options.directory());
        }
        LogFile file = files.openForWrite(temporary);
        try {
            int readyTo = bytes;
            if (recycled == null) {
                readyTo = Math.min(bytes, FIRST_FILL_BYTES);
                // A mapping must not reach beyond the end of the file.
                file.write(ByteBuffer.allocate(1), bytes - 1L);
                writeZeros(file, 0, readyTo);
            }
            long now = environment.wallMicros().getAsLong();
            SegmentKeys.NewKey key = files.keys().newKey();
            RecordCipher cipher = key == null ? null : new RecordCipher(key.key(), id);
            ByteBuffer header =
                    new SegmentHeader(id, bytes, now).encode(key == null ? null : key.envelope());
            file.write(header.duplicate(), 0);
            file.force();
            files.move(temporary, path);
            lastId = id;
            files.forceDirectory(options.directory());
            if (options.isBuffered() && kind != SegmentKind.CHANNEL) {
                file.close();
                file = files.openForDirectWrite(path);
            }
            Segment segment =
                    new Segment(id, path, bytes, openMemory(kind, path, file), file, header);
            segment.readyTo = readyTo;
            segment.cipher = cipher;
            listed.add(id);
            return segment;
        } catch (IOException | RuntimeException | LinkageError e) {
            try {
                discard(file, temporary, path);
            } catch (IOException left) {
                e.addSuppressed(left); // the next start deletes or replays it: it holds no records
            }
            throw e;
        }
    }

    private SegmentMemory openMemory(SegmentKind kind, Path path, LogFile file) throws IOException {
        if (options.isBuffered()) {
            if (kind.orFallback() == SegmentKind.MAPPED) {
                buffers.useChronicle();
            }
            return new BufferedMemory(file, buffers, lock);
        }
        return switch (usable(kind.orFallback(), SegmentMemory.FORCE_COVERS_MAPPINGS)) {
            case MAPPED -> new ChronicleMemory(path, options.segmentBytes(), space);
            case MEMORY_SEGMENT -> new ForeignMemory(path, options.segmentBytes(), space);
            case CHANNEL -> new ChannelMemory(file);
        };
    }

    /// Chronicle Bytes passes Linux's value of `MS_SYNC` to `msync` everywhere, and on macOS that value means
    /// `MS_KILLPAGES`. Where a mapping has to be synced by itself, the JDK maps and syncs it.
    static SegmentKind usable(SegmentKind wanted, boolean fsyncCoversMappings) {
        return wanted == SegmentKind.MAPPED && !fsyncCoversMappings
                ? SegmentKind.MEMORY_SEGMENT
                : wanted;
    }

    private void discard(LogFile file, Path... paths) throws IOException {
        file.close();
        List<Path> present = files.list(options.directory());
        for (Path path : paths) {
            if (present.contains(path)) {
                files.delete(path);
            }
        }
    }

    /// Allocates some more of a segment by writing real zeros, unless it is ready up to the goal.
    ///
    /// @return whether it did
    boolean fill(Segment segment, int goal) throws IOException {
        int from = segment.readyTo;
        if (from >= Math.min(goal, segment.capacity)) {
            return false;
        }
        int to = Math.min(from + FILL_STEP_BYTES, segment.capacity);
        writeZeros(segment.file(), from, to);
        segment.readyTo = to;
        return true;
    }

    private void writeZeros(LogFile file, int from, int to) throws IOException {
        // Each direct write is synced, and commits the file system's journal.
        int chunkBytes = file.isDirect() ? FILL_STEP_BYTES : CACHED_ZEROS_BYTES;
        if (zeros.capacity() < chunkBytes) {
            zeros = SegmentFormat.allocatePages(chunkBytes);
        }
        for (int at = from; at < to; at += chunkBytes) {
            file.write(zeros.clear().limit(Math.min(chunkBytes, to - at)), at);
        }
    }

    /// After all segments have been closed.
    void close() {
        buffers.freeIdle();
    }
}
