package io.helenus.commitlog.memory;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Calls Linux's `madvise`, which the JDK offers only for its own mappings, `sync_file_range`, `pread` and `memcpy`. Advice does nothing
/// without `--enable-native-access`. The prepare agent's first advice links the functions, while the node starts. Thread-safe.
final class MemoryCalls {
    private static final int MADV_WILLNEED = 3;
    private static final int MADV_DONTNEED = 4;
    private static final int MADV_POPULATE_WRITE = 23;

    private static final @Nullable MethodHandle MADVISE =
            link(
                    "madvise",
                    FunctionDescriptor.of(
                            ValueLayout.JAVA_INT,
                            ValueLayout.JAVA_LONG,
                            ValueLayout.JAVA_LONG,
                            ValueLayout.JAVA_INT));
    private static final @Nullable MethodHandle MEMCPY =
            link(
                    "memcpy",
                    FunctionDescriptor.ofVoid(
                            ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG));

    private static final @Nullable MethodHandle PREAD =
            link(
                    "pread",
                    FunctionDescriptor.of(
                            ValueLayout.JAVA_LONG,
                            ValueLayout.JAVA_INT,
                            ValueLayout.JAVA_LONG,
                            ValueLayout.JAVA_LONG,
                            ValueLayout.JAVA_LONG));

    /// Linked by the first segment that needs it.
    private static final class Writeback {
        static final int START = 2;
        static final @Nullable MethodHandle SYNC_FILE_RANGE =
                link(
                        "sync_file_range",
                        FunctionDescriptor.of(
                                ValueLayout.JAVA_INT,
                                ValueLayout.JAVA_INT,
                                ValueLayout.JAVA_LONG,
                                ValueLayout.JAVA_LONG,
                                ValueLayout.JAVA_INT));
    }

    private MemoryCalls() {}

    @SuppressWarnings("restricted") // only where native access is enabled
    private static @Nullable MethodHandle link(String name, FunctionDescriptor signature) {
        if (!MemoryCalls.class.getModule().isNativeAccessEnabled()) {
            return null;
        }
        Linker linker = Linker.nativeLinker();
        return linker.defaultLookup()
                .find(name)
                .map(address -> linker.downcallHandle(address, signature))
                .orElse(null);
    }

    /// Unloads pages of a shared file mapping. If the call fails, they stay resident.
    static void dontNeed(long address, long bytes) {
        boolean _ = advise(address, bytes, MADV_DONTNEED);
    }

    /// Starts reading pages of a file mapping into the page cache.
    static void willNeed(long address, long bytes) {
        boolean _ = advise(address, bytes, MADV_WILLNEED);
    }

    /// Takes the page faults of a store, without storing.
    ///
    /// @return false if a store would raise `SIGBUS`, and before Linux 5.14
    static boolean makeWritable(long address, long bytes) {
        return advise(address, bytes, MADV_POPULATE_WRITE);
    }

    private static boolean advise(long address, long bytes, int advice) {
        if (MADVISE == null) {
            return false;
        }
        try {
            return (int) MADVISE.invokeExact(address, bytes, advice) == 0;
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("Cannot call madvise", e);
        }
    }

    /// Starts writing a file's dirty pages. It does not wait for them, and so leaves any error to the next fsync.
    static void startWriteback(int descriptor, long from, long bytes) {
        if (Writeback.SYNC_FILE_RANGE == null) {
            return;
        }
        try {
            int _ =
                    (int)
                            Writeback.SYNC_FILE_RANGE.invokeExact(
                                    descriptor, from, bytes, Writeback.START);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("Cannot call sync_file_range", e);
        }
    }

    /// Reads one byte of a file to an address.
    ///
    /// @return false for any failure
    static boolean readByte(int descriptor, long position, long to) {
        if (PREAD == null || descriptor < 0) {
            return false;
        }
        try {
            return (long) PREAD.invokeExact(descriptor, to, 1L, position) == 1;
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("Cannot call pread", e);
        }
    }

    /// Needs native access.
    static void copy(long to, long from, long bytes) {
        try {
            Objects.requireNonNull(MEMCPY).invokeExact(to, from, bytes);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("Cannot call memcpy", e);
        }
    }
}
