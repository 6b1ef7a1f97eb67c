package io.helenus.sstable.file;

import com.sun.management.OperatingSystemMXBean;
import io.helenus.sstable.os.LibC;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Non-blocking reads that succeed only from the operating system's page cache: `preadv2` with `RWF_NOWAIT` on Linux.
/// They let a thread that must not wait for the disk read data that is in memory. Also blocking reads that add nothing to
/// that cache: `RWF_DONTCACHE`, which ext4 and XFS support in recent kernels.
///
/// `RWF_NOWAIT` does not wait for a missing page, but it starts reading it, and that waits for the disk's queue. So a read
/// first asks `cachestat` (Linux 6.5) whether all its pages are present.
///
/// No method fails. If the operating system, the C library, the file system or the JVM's flags
/// (`--enable-native-access`) do not support the call, every read is a miss. Stateless.
final class PageCache {
    /// What one read needs beside its target: a `struct iovec`, address and length.
    static final int VECTOR_BYTES = 2 * Long.BYTES;

    static final int NO_FILE = LibC.NO_FILE;

    private static final int NO_ACCESS_TIME = 0x40000;
    private static final long SYS_CACHESTAT = 451;
    private static final int UNCACHED_BYTES_MAX = 1 << 20;
    private static final int RWF_NOWAIT = 8;
    private static final int RWF_DONTCACHE = 0x80;
    private static final ValueLayout.OfLong LONG =
            ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.nativeOrder());

    private static final @Nullable MethodHandle PREADV2 =
            LibC.function(
                    "preadv2",
                    FunctionDescriptor.of(
                            ValueLayout.JAVA_LONG,
                            ValueLayout.JAVA_INT,
                            ValueLayout.ADDRESS,
                            ValueLayout.JAVA_INT,
                            ValueLayout.JAVA_LONG,
                            ValueLayout.JAVA_INT));

    private static final @Nullable MethodHandle SYSCALL =
            LibC.function(
                    "syscall",
                    FunctionDescriptor.of(
                            ValueLayout.JAVA_LONG,
                            ValueLayout.JAVA_LONG,
                            ValueLayout.JAVA_LONG,
                            ValueLayout.JAVA_LONG,
                            ValueLayout.JAVA_LONG,
                            ValueLayout.JAVA_LONG),
                    Linker.Option.firstVariadicArg(1));
    private static final int PAGE_SHIFT = pageShift();

    /// Linked when the first large file is written.
    private static final class Eviction {
        static final int DONT_NEED = 4;
        static final long FREE_BYTES_MIN = 128 << 20;
        static final @Nullable MethodHandle ADVISE =
                LibC.function(
                        "posix_fadvise",
                        FunctionDescriptor.of(
                                ValueLayout.JAVA_INT,
                                ValueLayout.JAVA_INT,
                                ValueLayout.JAVA_LONG,
                                ValueLayout.JAVA_LONG,
                                ValueLayout.JAVA_INT));

        /// Of the container, or else the host. Cached pages do not count as free.
        static boolean isMemoryFull() {
            return ManagementFactory.getOperatingSystemMXBean()
                            instanceof OperatingSystemMXBean system
                    && system.getFreeMemorySize()
                            < Math.max(FREE_BYTES_MIN, system.getTotalMemorySize() / 16);
        }
    }

    private PageCache() {}

    /// Drops the synced pages of a file, unless there is memory to spare.
    static void evictIfFull(Path path) {
        MethodHandle advise = Eviction.ADVISE;
        if (advise == null || !Eviction.isMemoryFull()) {
            return;
        }
        int descriptor = open(path);
        try {
            int _ = (int) advise.invokeExact(descriptor, 0L, 0L, Eviction.DONT_NEED);
        } catch (Throwable e) {
            throw LibC.unexpected(e);
        } finally {
            close(descriptor);
        }
    }

    private static int pageShift() {
        MethodHandle size =
                LibC.function("getpagesize", FunctionDescriptor.of(ValueLayout.JAVA_INT));
        try {
            return size == null ? 0 : Integer.numberOfTrailingZeros((int) size.invokeExact());
        } catch (Throwable e) {
            throw LibC.unexpected(e);
        }
    }

    /// Opens a file once more, for this.
    ///
    /// @return its descriptor, or [#NO_FILE]
    static int open(Path path) {
        if (PREADV2 == null) {
            return NO_FILE;
        }
        // Updating the access time can wait for the file system's journal. Only the file's owner
        // may use that flag.
        int descriptor = LibC.open(path, LibC.READ_ONLY | NO_ACCESS_TIME);
        return descriptor == NO_FILE ? LibC.open(path, LibC.READ_ONLY) : descriptor;
    }

    static void close(int descriptor) {
        LibC.close(descriptor);
    }

    /// The bytes of a file that are cached; 0 if the system does not tell.
    static long cachedBytes(Path path) {
        int descriptor = open(path);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment memory = arena.allocate(VECTOR_BYTES + 5 * Long.BYTES, Long.BYTES);
            return Math.max(0, cachedPages(descriptor, memory, 0, 0))
                    << PAGE_SHIFT; // a length of 0 means all
        } finally {
            close(descriptor);
        }
    }

    /// False if a page of the range is known to be missing.
    static boolean mayHold(int descriptor, MemorySegment memory, int bytes, long position) {
        long pages = ((position + bytes - 1) >> PAGE_SHIFT) - (position >> PAGE_SHIFT) + 1;
        long cached = cachedPages(descriptor, memory, bytes, position);
        return cached < 0 || cached >= pages;
    }

    /// Reads into `memory` after its first [#VECTOR_BYTES]. Ask [#mayHold] first.
    ///
    /// @return whether all of it was in memory
    static boolean read(int descriptor, MemorySegment memory, int bytes, long position) {
        return preadv2(descriptor, memory, bytes, position, RWF_NOWAIT) == bytes;
    }

    /// @param memory for a `struct cachestat_range` of 16 bytes and a `struct cachestat` of 40
    /// @return negative if the system does not tell
    static long cachedPages(int descriptor, MemorySegment memory, int bytes, long position) {
        MethodHandle syscall = SYSCALL;
        if (syscall == null || PAGE_SHIFT == 0) {
            return -1;
        }
        memory.set(LONG, 0, position);
        memory.set(LONG, Long.BYTES, bytes);
        long range = memory.address();
        long counts = memory.asSlice(VECTOR_BYTES, 5 * Long.BYTES).address();
        try {
            long result =
                    (long) syscall.invokeExact(SYS_CACHESTAT, (long) descriptor, range, counts, 0L);
            return result < 0 ? -1 : memory.get(LONG, VECTOR_BYTES);
        } catch (Throwable e) {
            throw LibC.unexpected(e);
        }
    }

    /// Reads as `FileChannel` does. Pages that were cached stay, and the others are dropped again.
    ///
    /// @return negative after any error
    static int readUncached(int descriptor, ByteBuffer target, long position) {
        int bytes = Math.min(target.remaining(), UNCACHED_BYTES_MAX);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment memory = arena.allocate(VECTOR_BYTES + bytes, Long.BYTES);
            int got = (int) preadv2(descriptor, memory, bytes, position, RWF_DONTCACHE);
            target.put(memory.asSlice(VECTOR_BYTES, Math.max(0, got)).asByteBuffer());
            return got;
        }
    }

    private static long preadv2(
            int descriptor, MemorySegment memory, int bytes, long position, int flags) {
        MethodHandle read = PREADV2;
        if (descriptor == NO_FILE || read == null) {
            return -1;
        }
        memory.set(LONG, 0, memory.address() + VECTOR_BYTES);
        memory.set(LONG, Long.BYTES, bytes);
        try {
            return (long) read.invokeExact(descriptor, memory, 1, position, flags);
        } catch (Throwable e) {
            throw LibC.unexpected(e);
        }
    }
}
