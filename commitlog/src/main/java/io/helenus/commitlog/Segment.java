package io.helenus.commitlog;

import io.helenus.commitlog.files.LogFile;
import io.helenus.commitlog.files.SegmentFormat;
import io.helenus.commitlog.memory.SegmentMemory;
import io.helenus.commitlog.memory.StagedRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/// One segment of the log: the active one, the spare that follows it, a full one, or one from before this start, which
/// has neither a mapping nor an open file.
final class Segment {
    private static final List<String> OPENED_FOR_CHRONICLE =
            List.of("java.lang", "java.lang.reflect", "java.nio", "java.io", "sun.nio.ch");

    /// The most written bytes that stay in the process's resident memory while the prepare agent is busy.
    static final int RESIDENT_BYTES_MAX = 4 << 20;

    /// A multiple of every page size.
    private static final int UNLOAD_STEP_BYTES = 256 << 10;

    /// Larger records are encrypted in pieces under the lock, which needs no buffer of their size.
    private static final int STAGED_BYTES_MAX = 255 << 10;

    final long id;
    final Path path;
    final int capacity;
    private final @Nullable SegmentMemory memory;
    private final @Nullable LogFile file;
    private final @Nullable ByteBuffer headerPage;

    // Guarded by the log's lock; the tail never changes again once `sealed` is seen.
    @Nullable RecordCipher cipher; // null if it is not encrypted
    int tail = SegmentFormat.RECORDS_AT;
    int reservedTo = SegmentFormat.RECORDS_AT; // beyond the tail while records are being encrypted
    private final Deque<RecordCipher> idleCiphers = new ArrayDeque<>();
    private boolean isBroken; // the tail will never reach `reservedTo`
    final DirtyTables dirty = new DirtyTables();
    boolean awaitsReplay; // from before this start, and not replayed yet
    boolean damaged; // and replay was told to ignore it
    boolean hasUnknown; // records that the visitor of the replay wants to be kept
    int prepareAt; // an append that ends beyond wakes the prepare agent, once

    // Written under the log's lock, read by any thread.
    volatile boolean sealed;

    // Written by the prepare agent, read by any thread: before it there are real blocks.
    volatile int readyTo;

    // Written by the prepare agent or an appender. A lost update only unloads pages twice.
    private volatile int unloadedTo;

    // Written by the sync agent, read by any thread.
    volatile int durableTo = SegmentFormat.RECORDS_AT;

    // Guarded by the monitor.
    private boolean unmapped;

    // The prepare agent's.
    long markSequence;
    boolean complete; // sealed, synced and marked so
    boolean recyclable = true; // false if it holds plain text, or records of a previous key
    int touchedTo = SegmentFormat.RECORDS_AT;
    private int writtenBackTo;
    private boolean fileClosed;

    Segment(
            long id,
            Path path,
            int capacity,
            SegmentMemory memory,
            LogFile file,
            ByteBuffer headerPage) {
        this.id = id;
        this.path = path;
        this.capacity = capacity;
        this.memory = memory;
        this.file = file;
        this.headerPage = headerPage;
    }

    /// One from before this start.
    Segment(long id, Path path, int capacity) {
        this.id = id;
        this.path = path;
        this.capacity = capacity;
        memory = null;
        file = null;
        headerPage = null;
        awaitsReplay = true;
        sealed = true;
        complete = true;
        unmapped = true;
        fileClosed = true;
    }

    SegmentMemory memory() {
        if (memory == null) {
            throw new IllegalStateException(path + " is not open for append");
        }
        return memory;
    }

    LogFile file() {
        if (file == null) {
            throw new IllegalStateException(path + " is not open for append");
        }
        return file;
    }

    /// The first page as it was last written. Prepare agent only.
    ByteBuffer headerPage() {
        return Objects.requireNonNull(headerPage);
    }

    /// Makes everything before `end` durable. Sync agent only.
    void sync(int end) throws IOException {
        assert end > durableTo : "the durable offset only grows";
        memory().flush(end);
        file().force();
        durableTo = end;
    }

    /// Whether the sync agent is done with this segment.
    boolean isFullySynced() {
        return sealed && durableTo == tail;
    }

    /// Prepares pages for appends, unless the memory is closed. Either agent.
    synchronized void touch(int from, int to) {
        if (!unmapped) {
            memory().touch(from, Math.min(to, readyTo));
        }
    }

    /// Writes a record after all reserved bytes, and moves the tail behind it. Called and returns under the log's lock.
    ///
    /// Encryption needs the record's offset for the nonce. An appender therefore reserves the offset, encrypts without the
    /// lock, and waits until the tail has reached the offset.
    ///
    /// @param checksum of a plain record
    /// @param tailMoved a condition of the lock
    void append(LogRecord parts, int recordBytes, int checksum, Lock lock, Condition tailMoved) {
        int at = reservedTo;
        int end = at + recordBytes;
        reservedTo = end;
        try {
            if (cipher == null) {
                int length = recordBytes - SegmentFormat.RECORD_HEADER_BYTES;
                parts.writeTo(
                        begin(at, end, tailMoved),
                        at,
                        checksum ^ SegmentFormat.salt(id, at, length));
            } else if (recordBytes > STAGED_BYTES_MAX || at == SegmentFormat.RECORDS_AT) {
                // The first record is published together with the switch to its segment.
                cipher.write(parts, begin(at, end, tailMoved), at);
            } else {
                RecordCipher own = idleCiphers.isEmpty() ? cipher.copy() : idleCiphers.pop();
                encryptUnlocked(own, parts, at, lock).copyTo(begin(at, end, tailMoved));
                idleCiphers.push(own);
            }
            parts.markTables(dirty, end);
            advanceTo(end);
        } finally {
            isBroken |= tail != end;
            tailMoved.signalAll();
        }
    }

    private static StagedRecord encryptUnlocked(
            RecordCipher own, LogRecord parts, int at, Lock lock) {
        lock.unlock();
        try {
            return own.stage(parts, at);
        } finally {
            lock.lock();
        }
    }

    private SegmentMemory begin(int at, int end, Condition tailMoved) {
        while (tail != at && !isBroken) {
            tailMoved.awaitUninterruptibly();
        }
        if (isBroken) {
            throw new IllegalStateException("an earlier append has failed");
        }
        memory().beginRecord(end);
        return memory();
    }

    /// Whether appenders have reserved bytes that they will still write. Under the log's lock.
    boolean hasPendingAppends() {
        return tail != reservedTo && !isBroken;
    }

    /// Under the log's lock, once no append is pending.
    void seal() {
        sealed = true;
        idleCiphers.clear();
    }

    private void advanceTo(int end) {
        assert end > tail && end <= readyTo : "the tail only grows, within prepared space";
        tail = end;
        if (end - unloadedTo > RESIDENT_BYTES_MAX) {
            unloadBefore(end);
        }
    }

    /// Removes written pages from the process's resident memory. For the prepare agent, and for an appender under the
    /// log's lock: neither can race with [#unmap].
    void unloadBefore(int offset) {
        int from = unloadedTo;
        int to = offset & -UNLOAD_STEP_BYTES;
        if (from < to) {
            unloadedTo = to;
            memory().unload(from, to);
        }
    }

    /// Sends the unloaded pages to the disk. Otherwise the next fsync would queue megabytes at once, ahead of reads. Prepare
    /// agent only.
    void startWriteback() {
        int to = unloadedTo;
        if (writtenBackTo < to) {
            memory().startWriteback(writtenBackTo, to);
            writtenBackTo = to;
        }
    }

    /// Gives the memory back, so that a full segment does not count as resident any more. Idempotent.
    /// Prepare agent only, after no appender can reach this segment.
    synchronized void unmap() {
        if (!unmapped) {
            unmapped = true;
            memory().close();
        }
    }

    /// Idempotent. Prepare agent only, after the sync agent is done with this segment.
    void closeFile() throws IOException {
        if (!fileClosed) {
            fileClosed = true;
            file().close();
        }
    }

    /// Refuses a JVM that Chronicle Bytes cannot run in, before any of its classes is loaded.
    static void requireChronicleFlags() {
        Module ours = Segment.class.getModule();
        for (String name : OPENED_FOR_CHRONICLE) {
            if (!Object.class.getModule().isOpen(name, ours)) {
                throw new CommitLogException(
                        "Segment kind MAPPED needs the JVM flags of conf/jvm.options (java.base does"
                                + " not open "
                                + name
                                + "); MEMORY_SEGMENT needs none",
                        null);
            }
        }
    }
}
