package io.helenus.commitlog.memory;

import io.helenus.commitlog.files.LogSpace;
import io.helenus.commitlog.files.NioLogFiles;
import io.helenus.commitlog.files.SegmentFormat;
import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.Field;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Stores to a mapped segment from native code.
///
/// A store to a mapping can wait for the disk in a page fault. A thread that does so in Java code cannot reach a
/// safepoint, so the next garbage collection would stop the whole process until the disk responds. The JVM does not wait
/// for a thread in native code. There, however, a failed fault is fatal, which is why a read of the file precedes each record.
///
/// Long runs of bytes are written through the file instead, which shares its pages with the mapping: one system call costs
/// less than a fault for each page.
final class NativeStores {
    private static final int STAGING_BYTES = 8 << 10;

    /// Bounds the native copy that the JDK makes for a write.
    private static final int WRITE_BYTES_MAX = 120 << 10;

    /// Linux reads at most its read-ahead size for one `madvise`.
    private static final int ADVICE_BYTES = 128 << 10;

    /// On these a store needs free space once the file shares its blocks with a copy, which a plain `cp` can make at any time.
    /// The check costs a system call and takes the process's memory map lock, so it runs only on a nearly full volume.
    private static final Set<String> REFLINKING = Set.of("xfs", "ocfs2");

    private final long address;
    private final LogSpace space;
    private final RandomAccessFile file; // unlike a channel, it survives an interrupt
    private final int descriptor;
    private final MemorySegment staging = Arena.ofAuto().allocate(STAGING_BYTES, Long.BYTES);
    private int unprobedEnd; // of the current record, or 0
    private int writablePage; // the last that the current record has made writable, or -1

    private NativeStores(Path path, long address, LogSpace space) throws IOException {
        this.space = space;
        this.address = address;
        file = new RandomAccessFile(path.toFile(), "rw");
        descriptor = numberOf(file.getFD());
    }

    /// Chronicle Bytes needs `java.io` to be open too.
    private static int numberOf(FileDescriptor descriptor) {
        try {
            Field number = FileDescriptor.class.getDeclaredField("fd");
            return number.trySetAccessible() ? number.getInt(descriptor) : -1;
        } catch (ReflectiveOperationException _) {
            return -1; // calls with it fail, and the fsync writes all pages
        }
    }

    /// @param address of the file's mapping
    /// @return null except on Linux with `--enable-native-access`, and on a copy-on-write file system
    static @Nullable NativeStores open(Path path, long address, LogSpace space) throws IOException {
        if (!SegmentMemory.FORCE_COVERS_MAPPINGS
                || !NativeStores.class.getModule().isNativeAccessEnabled()) {
            return null;
        }
        FileStore volume;
        try {
            volume = Files.getFileStore(path);
        } catch (IOException _) {
            return null; // its mount is not listed, as in a chroot
        }
        if (REFLINKING.contains(volume.type())) {
            space.watch(path.resolveSibling(".").toFile()::getUsableSpace);
        }
        // There a store always needs free space, and no read shows that there is none.
        return NioLogFiles.isCopyOnWrite(volume) ? null : new NativeStores(path, address, space);
    }

    /// The record's first store to the mapping reads the byte before `end` through the file. That turns a
    /// truncated file, an unreadable page and a file system that has shut down into an exception.
    void beginRecord(int end) {
        unprobedEnd = end;
        writablePage = -1;
    }

    /// One thread at a time.
    void put(int at, byte[] source, int offset, int length) {
        try {
            if (length > STAGING_BYTES || (space.isNearlyFull() && !makeWritable(at, length))) {
                write(at, source, offset, length);
            } else {
                store(at, source, offset, length);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /// If this fails, a write through the file succeeds or reports the cause.
    private boolean makeWritable(int at, int length) {
        int first = at & -SegmentFormat.PAGE_BYTES;
        int last = (at + length - 1) & -SegmentFormat.PAGE_BYTES;
        if (first != writablePage || last != writablePage) {
            writablePage =
                    MemoryCalls.makeWritable(address + first, at + length - first) ? last : -1;
        }
        return writablePage >= 0;
    }

    private void store(int at, byte[] source, int offset, int length) throws IOException {
        if (unprobedEnd > 0
                && !MemoryCalls.readByte(descriptor, unprobedEnd - 1L, staging.address())) {
            file.seek(unprobedEnd - 1L); // one more system call, but the JDK reports the cause
            if (file.read() < 0) {
                throw truncated();
            }
        }
        unprobedEnd = 0;
        MemorySegment.copy(source, offset, staging, ValueLayout.JAVA_BYTE, 0, length);
        MemoryCalls.copy(address + at, staging.address(), length);
    }

    private void write(int at, byte[] source, int offset, int length) throws IOException {
        if (file.length() < at + length) {
            throw truncated(); // the write would hide it
        }
        file.seek(at);
        for (int done = 0; done < length; done += WRITE_BYTES_MAX) {
            file.write(source, offset + done, Math.min(WRITE_BYTES_MAX, length - done));
        }
    }

    private static EOFException truncated() {
        return new EOFException("the segment has been truncated");
    }

    /// Starts reading the pages that a recycled segment no longer has in the page cache.
    void readAhead(int from, int to) {
        for (int at = from & -ADVICE_BYTES; at < to; at += ADVICE_BYTES) {
            MemoryCalls.willNeed(address + at, Math.min(ADVICE_BYTES, to - at));
        }
    }

    void startWriteback(int from, int to) {
        MemoryCalls.startWriteback(descriptor, from, to - from);
    }

    void close() {
        try {
            file.close();
        } catch (IOException _) {
            // The segment's fsync reports what could not be written.
        }
    }
}
