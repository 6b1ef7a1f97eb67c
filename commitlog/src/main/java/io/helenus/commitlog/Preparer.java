package io.helenus.commitlog;

import io.helenus.commitlog.files.LogFile;
import io.helenus.commitlog.files.LogFiles;
import io.helenus.commitlog.files.LogSpace;
import io.helenus.commitlog.files.SegmentFormat;
import io.helenus.commitlog.files.SegmentKeys;
import io.helenus.commitlog.files.SegmentList;
import io.helenus.commitlog.files.SegmentPool;
import io.helenus.commitlog.memory.SegmentMemory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Preallocates segment space ahead of the appends, and retires full segments. [#doWork] runs on the prepare agent's
/// thread; opening precedes it, and closing takes the same monitor. The other methods are thread-safe and never block.
///
/// A new segment starts with its header and a little space. It is fsynced, renamed into place, and then zero-filled
/// further as its tail advances. A small log thus writes no space that it never uses, the first segment is ready in
/// milliseconds, and a full disk causes a failed `write` here instead of a failure in an append. The spare segment is
/// created when the active one is half full. A recycled segment is already allocated and only gets a new header.
final class Preparer implements LogAgent {
    private static final int FIRST_FILL_BYTES = 256 << 10;
    private static final int FILL_STEP_BYTES = 1 << 20;
    private static final int FILL_AHEAD_BYTES = 8 << 20;
    private static final int TOUCH_AHEAD_BYTES = 1 << 20;
    private static final int FIRST_TOUCH_BYTES = 64 << 10;

    /// Linux may keep what one call writes as one page, and a force writes all of each page that a mapping has changed.
    private static final int ZEROS_BYTES = 16 << 10;

    /// A flush can release dozens of segments, and appends must not run out of space while these are deleted.
    private static final long RELEASED_BYTES_PER_STEP = 16 << 20;

    private static final long RETRY_NANOS = 1_000_000_000L;

    /// Ids of a log that begins in an empty directory start at the seconds since this moment, so that
    /// positions which somebody remembers from before the directory was emptied lie behind.
    private static final long ID_EPOCH_SECONDS = 1_704_067_200L; // 2024-01-01

    private static final long MICROS_PER_SECOND = 1_000_000L;

    private record RoomWaiter(BooleanSupplier isReady, Runnable callback) {}

    // Constant after construction; the log after attach.
    private final CommitLogOptions options;
    private final CommitLogEnvironment environment;
    private final LogFiles files;
    final SegmentList listed;
    final LogSpace space;
    private final ByteBuffer zeros = ByteBuffer.allocateDirect(ZEROS_BYTES);
    private @Nullable CommitLog attached;

    // Any thread adds, the agent takes.
    private final ConcurrentLinkedQueue<RoomWaiter> arrivals = new ConcurrentLinkedQueue<>();
    private final AtomicInteger notTold = new AtomicInteger();

    /// The size of the largest record that waits for space.
    private final AtomicInteger wantedBytes = new AtomicInteger();

    // Written by the agent (the waker by the wiring), read by any thread.
    private volatile @Nullable CommitLogException failure;
    private volatile Runnable waker = () -> {};

    // Guarded by the monitor.
    private final SegmentPool pool;
    private final List<RoomWaiter> waiters = new ArrayList<>();
    private long lastId;
    private long retryAtNanos;
    private long capacityToldForId = -1;
    private long capacityTold;
    private boolean archiveFailed;

    /// The first segment of another kind loads classes for some tenths of a second. It is created early, and after all of the
    /// active segment has been prepared, so that appends go on meanwhile.
    private boolean isKindNew;

    private boolean closed;

    Preparer(CommitLogOptions options, CommitLogEnvironment environment) {
        this.options = options;
        this.environment = environment;
        files = environment.files();
        listed = new SegmentList(files, options.directory());
        pool = new SegmentPool(files, options.segmentBytes(), options.pooledSegmentsMax());
        space = new LogSpace(options.segmentBytes(), options.totalBytesMax(), this::wake);
        isKindNew = options.segmentKind() != options.firstSegmentKind();
    }

    void attach(CommitLog log) {
        attached = log;
    }

    private CommitLog log() {
        if (attached == null) {
            throw new IllegalStateException("The commit log is not open yet");
        }
        return attached;
    }

    @Override
    public void wakeWith(Runnable newWaker) {
        waker = newWaker;
    }

    void wake() {
        waker.run();
    }

    /// Why no room can be prepared at present.
    @Nullable CommitLogException failure() {
        return failure;
    }

    /// Whether somebody waits for room. Any thread.
    boolean isAwaited() {
        return notTold.get() > 0;
    }

    void want(int recordBytes) {
        int _ = wantedBytes.accumulateAndGet(recordBytes, Math::max);
    }

    void whenMayAppend(int bytes, Runnable callback) {
        await(bytes, new RoomWaiter(() -> log().mayAppend(bytes), callback));
    }

    /// For an append that is queued already, and so must not wait for the queues to shrink.
    void whenPrepared(int bytes, Runnable callback) {
        await(bytes, new RoomWaiter(() -> log().isPrepared(bytes), callback));
    }

    private void await(int bytes, RoomWaiter waiter) {
        want(log().recordBytes(bytes));
        int _ = notTold.incrementAndGet();
        arrivals.add(waiter);
        wake();
        if (log().isClosed()) {
            tellLateWaiters(); // nobody else will
        }
    }

    private synchronized void tellLateWaiters() {
        if (closed) { // else closing will
            tellWaiters();
        }
    }

    /// Deletes unfinished files, pools recyclable ones, and lists the segments, oldest first.
    synchronized List<Segment> openDirectory() throws IOException {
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

    synchronized Segment createFirst() throws IOException {
        return create(options.firstSegmentKind());
    }

    @Override
    public synchronized long doWork(long nowNanos) {
        if (closed) {
            return UNTIL_WOKEN;
        }
        boolean more = false;
        boolean resting = failure != null && nowNanos - retryAtNanos < 0;
        if (!resting && log().failure() == null) {
            more = prepare(nowNanos);
        }
        Segment active = log().active();
        if (active != null) {
            touchAhead(active);
            active.unloadBefore(tailOf(active));
            active.startWriteback();
        }
        more |= retire(null, RELEASED_BYTES_PER_STEP);
        long live = log().liveBytes();
        // In the middle of a release, the live bytes include segments that are about to go.
        long shrinkNanos =
                pool.shrink(nowNanos, more ? Long.MAX_VALUE : space.pooledSegmentsMax(live));
        space.publish(live, pool.size());
        tellOverCapacity(live);
        tellWaiters();
        if (log().failure() != null) {
            return UNTIL_WOKEN;
        }
        if (failure != null) {
            return more ? 0 : Math.min(shrinkNanos, Math.max(1, retryAtNanos - nowNanos));
        }
        if (more || active != null && !log().setPrepareAt(active, nextCallAt(active))) {
            return 0;
        }
        return Math.min(shrinkNanos, archiveFailed ? RETRY_NANOS : UNTIL_WOKEN);
    }

    /// Tried again, as everything that is prepared is.
    @Override
    public synchronized long doWorkFailed(Throwable thrown) {
        failure =
                new CommitLogException("The commit log's prepare agent failed: " + thrown, thrown);
        retryAtNanos = environment.nanoClock().getAsLong() + RETRY_NANOS;
        return RETRY_NANOS;
    }

    /// One step towards the room that there should be.
    ///
    /// @return whether there are more steps to do
    private boolean prepare(long nowNanos) {
        try {
            boolean more = prepareStep();
            failure = null;
            return more;
        } catch (IOException | RuntimeException | LinkageError e) {
            boolean news = failure == null;
            CommitLogException failed =
                    new CommitLogException(
                            "Cannot prepare a commit log segment in %s: %s"
                                    .formatted(options.directory(), e.getMessage()),
                            e);
            failure = failed;
            retryAtNanos = nowNanos + RETRY_NANOS;
            if (news) {
                environment.listener().onPrepareFailure(failed);
            }
            return false;
        }
    }

    private boolean prepareStep() throws IOException {
        Segment active = log().active();
        if (active == null) {
            return false;
        }
        int tail = tailOf(active);
        int wanted = wantedBytes.get();
        boolean fits = tail + wanted <= active.capacity;
        if (step(active, tail + (fits ? Math.max(wanted, ahead()) : 0))) {
            return true;
        }
        Segment spare = log().spare();
        if (spare == null && (tail > spareAt(active) || !fits)) {
            if (isKindNew && step(active, active.capacity)) {
                return true;
            }
            Segment created = create(options.segmentKind());
            isKindNew = false;
            created.touchedTo = Math.min(created.tail + FIRST_TOUCH_BYTES, created.readyTo);
            created.touch(created.tail, created.touchedTo);
            if (!log().offerSpare(created)) {
                created.unmap();
                created.closeFile();
            }
            return true;
        }
        if (spare != null && step(spare, spare.tail + Math.max(wanted, ahead()))) {
            return true;
        }
        return !wantedBytes.compareAndSet(wanted, 0);
    }

    /// The offset at which the spare segment is created.
    private int spareAt(Segment active) {
        return active.capacity / (isKindNew ? 8 : 2);
    }

    private int ahead() {
        return Math.min(FILL_AHEAD_BYTES, options.segmentBytes() / 4);
    }

    private boolean step(Segment segment, int goal) throws IOException {
        int to = Math.min(goal, segment.capacity);
        if (segment.readyTo >= to) {
            return false;
        }
        segment.fill(zeros, Math.min(segment.readyTo + FILL_STEP_BYTES, segment.capacity));
        return true;
    }

    private int tailOf(Segment active) {
        long tail = log().position();
        return LogPosition.segmentId(tail) == active.id
                ? LogPosition.offset(tail)
                : SegmentFormat.RECORDS_AT;
    }

    private void touchAhead(Segment active) {
        int tail = tailOf(active);
        if (active.touchedTo - tail < TOUCH_AHEAD_BYTES / 2) {
            int to = Math.min(tail + TOUCH_AHEAD_BYTES, active.readyTo);
            int from = Math.max(active.touchedTo, tail);
            if (from < to) {
                active.touch(from, to);
                active.touchedTo = to;
            }
        }
    }

    /// The offset in the active segment at which there is something to do again.
    private int nextCallAt(Segment active) {
        int at = Integer.MAX_VALUE;
        if (active.readyTo < active.capacity) {
            at = active.readyTo - ahead() / 2;
        }
        if (active.touchedTo < active.readyTo) {
            at = Math.min(at, active.touchedTo - TOUCH_AHEAD_BYTES / 2);
        }
        if (log().spare() == null) {
            at = Math.min(at, spareAt(active));
        }
        return at;
    }

    /// Makes a segment: under a temporary name, forced, renamed, the name forced.
    private Segment create(SegmentKind kind) throws IOException {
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
                for (int at = 0; at < readyTo; at += ZEROS_BYTES) {
                    file.write(zeros.clear().limit(Math.min(ZEROS_BYTES, readyTo - at)), at);
                }
            }
            long now = environment.wallMicros().getAsLong();
            SegmentKeys.NewKey key = files.keys().newKey();
            RecordCipher cipher = key == null ? null : new RecordCipher(key.key(), id);
            file.write(
                    new SegmentHeader(id, bytes, now).encode(key == null ? null : key.envelope()),
                    0);
            file.force();
            files.move(temporary, path);
            lastId = id;
            files.forceDirectory(options.directory());
            SegmentMemory memory = Segment.openMemory(kind, path, bytes, file, space);
            Segment segment = new Segment(id, path, bytes, memory, file, readyTo);
            segment.cipher = cipher;
            listed.add(id);
            return segment;
        } catch (IOException | RuntimeException | LinkageError e) {
            discard(file, temporary, path);
            throw e;
        }
    }

    /// Cleans up after a failure that is on its way to the caller.
    private void discard(LogFile file, Path... paths) {
        try {
            file.close();
            List<Path> present = files.list(options.directory());
            for (Path path : paths) {
                if (present.contains(path)) {
                    files.delete(path);
                }
            }
        } catch (IOException e) {
            // The next start deletes or replays what is left: it holds no records.
            failure = new CommitLogException("Cannot clean up: " + e.getMessage(), e);
        }
    }

    /// Unmaps, archives and releases full segments.
    ///
    /// @param kept the last segment of a log that closes: it stays, so that ids go on from it
    /// @return whether more may be ready for release
    private boolean retire(@Nullable Segment kept, long bytesMax) {
        archiveFailed = false;
        listed.markFlushed(
                Arrays.stream(log().segments())
                        .filter(each -> each.complete && log().isFlushed(each))
                        .map(each -> each.id)
                        .toList());
        long released = 0;
        for (Segment segment : log().segments()) {
            if (segment.sealed && SegmentMemory.FORCE_COVERS_MAPPINGS) {
                segment.unmap(); // need not wait for the force
            }
            if (!segment.complete || segment == kept) {
                continue;
            }
            if (released >= bytesMax) {
                return true;
            }
            try {
                segment.unmap();
                segment.closeFile();
                archive(segment);
                if (segment.archive == Segment.Archive.DONE && log().release(segment)) {
                    released += segment.capacity;
                    putAway(segment);
                }
            } catch (IOException e) {
                CommitLogException failed =
                        new CommitLogException(
                                "Cannot recycle or delete " + segment.path + ": " + e.getMessage(),
                                e);
                environment.listener().onPrepareFailure(failed);
            }
            if (segment.archive == Segment.Archive.FAILED) {
                archiveFailed = true;
            }
        }
        return false;
    }

    private void archive(Segment segment) {
        if (segment.archive == Segment.Archive.WAITING
                || segment.archive == Segment.Archive.FAILED) {
            segment.archive = Segment.Archive.RUNNING;
            environment.archiveExecutor().execute(() -> runArchiver(segment));
        }
    }

    private void runArchiver(Segment segment) {
        try {
            environment.archiver().archive(segment.path, segment.id);
            segment.archive = Segment.Archive.DONE;
        } catch (IOException | RuntimeException e) {
            segment.archive = Segment.Archive.FAILED;
            environment.listener().onArchiveFailure(segment.path, e);
        }
        wake();
    }

    private void putAway(Segment segment) throws IOException {
        Path directory = options.directory();
        listed.remove(segment.id);
        if (segment.damaged) {
            files.move(segment.path, SegmentName.of(directory, segment.id, SegmentName.DAMAGED));
            return;
        }
        if (segment.hasUnknown) {
            Path kept = SegmentName.of(directory, segment.id, SegmentName.UNKNOWN);
            files.move(segment.path, kept);
            environment.listener().onUnknownRecords(kept);
            return;
        }
        if (pool.wantsMore() && segment.capacity == options.segmentBytes() && segment.recyclable) {
            Path recycled = SegmentName.of(directory, segment.id, SegmentName.RECYCLE);
            files.move(segment.path, recycled);
            pool.add(recycled);
            return;
        }
        files.delete(segment.path);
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

    private void tellOverCapacity(long total) {
        Segment active = log().active();
        long max = space.liveBytesMax();
        if (active == null
                || total <= max
                || (active.id == capacityToldForId && max >= capacityTold)) {
            return;
        }
        capacityToldForId = active.id; // again when the next segment begins
        capacityTold = max;
        List<TableId> tables = log().oldestDirtyTables(max);
        if (!tables.isEmpty()) {
            environment.listener().onOverCapacity(total, tables);
        }
    }

    private void tellWaiters() {
        RoomWaiter arrived = arrivals.poll();
        while (arrived != null) {
            waiters.add(arrived);
            arrived = arrivals.poll();
        }
        List<RoomWaiter> ready = new ArrayList<>();
        for (RoomWaiter waiter : waiters) {
            // Also when preparation fails: the append that follows says why.
            if (failure != null || waiter.isReady().getAsBoolean()) {
                ready.add(waiter);
            }
        }
        waiters.removeAll(ready);
        int _ = notTold.addAndGet(-ready.size());
        for (RoomWaiter waiter : ready) {
            try {
                waiter.callback().run();
            } catch (RuntimeException e) {
                Syncer.reportUncaught(e);
            }
        }
    }

    /// Unmaps and closes all. Any thread, once, after the sync agent is closed.
    synchronized void close(@Nullable Segment last, @Nullable Segment unused) {
        if (log().failure() == null) {
            boolean _ = retire(last, Long.MAX_VALUE);
        }
        closed = true;
        IOException failed = null;
        for (Segment segment : log().segments()) {
            failed = closeAll(segment, failed);
        }
        if (unused != null) {
            failed = closeAll(unused, failed);
            failed = deleteUnused(unused, failed);
        }
        if (last != null
                && last.tail == SegmentFormat.RECORDS_AT
                && log().segments().length > 1
                && !log().isRetained(last)) {
            failed = deleteUnused(last, failed); // the ones before it keep the ids going
        }
        tellWaiters();
        if (failed != null) {
            throw new CommitLogException(
                    "Cannot close the commit log: " + failed.getMessage(), failed);
        }
    }

    private static @Nullable IOException closeAll(Segment segment, @Nullable IOException before) {
        try {
            segment.unmap();
            segment.closeFile();
            return before;
        } catch (IOException e) {
            return before == null ? e : before;
        }
    }

    private @Nullable IOException deleteUnused(Segment segment, @Nullable IOException before) {
        try {
            listed.remove(segment.id);
            files.delete(segment.path);
            return before;
        } catch (IOException e) {
            return before == null ? e : before;
        }
    }
}
