package io.helenus.sstable.os;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/// Deletes files. Freeing or discarding gigabytes at once holds up all other I/O of a file system, so a large file is
/// unlinked and then shortened in steps. That is done only if nothing else can read it: a snapshot's hard link, or an open
/// descriptor of any process, keeps the whole file. Stateless.
public final class GradualDeletion {
    private static final long STEP_BYTES = 16 << 20;
    private static final long FILE_BYTES_MIN = 4 * STEP_BYTES;

    private static final int SET_SIGNAL = 10;
    private static final int SIGURG = 23;
    private static final int SET_LEASE = 1024;
    private static final int WRITE_LEASE = 1;
    private static final int NO_LEASE = 2;

    /// Linked when the first large file is deleted.
    private static final class Calls {
        static final @Nullable MethodHandle FCNTL =
                LibC.function(
                        "fcntl",
                        FunctionDescriptor.of(
                                ValueLayout.JAVA_INT,
                                ValueLayout.JAVA_INT,
                                ValueLayout.JAVA_INT,
                                ValueLayout.JAVA_INT),
                        Linker.Option.firstVariadicArg(2));
        static final @Nullable MethodHandle FTRUNCATE =
                LibC.function(
                        "ftruncate",
                        FunctionDescriptor.of(
                                ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG));
    }

    private GradualDeletion() {}

    /// As [Files#deleteIfExists].
    ///
    /// @return whether the file was shortened in steps
    public static boolean delete(Path path) throws IOException {
        long bytes = regularBytes(path);
        int descriptor = bytes < FILE_BYTES_MIN ? LibC.NO_FILE : LibC.open(path, LibC.WRITE_ONLY);
        try {
            // After the unlink, a file without another name can get neither a link nor a reader.
            return Files.deleteIfExists(path)
                    && descriptor != LibC.NO_FILE
                    && hasNoName(descriptor)
                    && isOnlyDescriptor(descriptor)
                    && shorten(descriptor, bytes);
        } finally {
            LibC.close(descriptor);
        }
    }

    private static long regularBytes(Path path) throws IOException {
        try {
            BasicFileAttributes file =
                    Files.readAttributes(
                            path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return file.isRegularFile() ? file.size() : 0;
        } catch (NoSuchFileException _) {
            return 0;
        }
    }

    private static boolean hasNoName(int descriptor) {
        try {
            return Files.getAttribute(Path.of("/proc/self/fd/" + descriptor), "unix:nlink")
                    .equals(0);
        } catch (IOException _) {
            return false;
        }
    }

    /// Linux grants a write lease only while no other descriptor or mapping of the file exists. An open during the lease
    /// sends a signal to this process: by default `SIGIO`, which would end it, so an ignored one is chosen.
    private static boolean isOnlyDescriptor(int descriptor) {
        try {
            return Calls.FCNTL != null
                    && (int) Calls.FCNTL.invokeExact(descriptor, SET_SIGNAL, SIGURG) == 0
                    && (int) Calls.FCNTL.invokeExact(descriptor, SET_LEASE, WRITE_LEASE) == 0
                    && (int) Calls.FCNTL.invokeExact(descriptor, SET_LEASE, NO_LEASE) == 0;
        } catch (Throwable e) {
            throw LibC.unexpected(e);
        }
    }

    private static boolean shorten(int descriptor, long bytes) {
        try {
            for (long left = bytes - STEP_BYTES; left > 0; left -= STEP_BYTES) {
                if (Calls.FTRUNCATE == null
                        || (int) Calls.FTRUNCATE.invokeExact(descriptor, left) != 0) {
                    return false;
                }
            }
            return true;
        } catch (Throwable e) {
            throw LibC.unexpected(e);
        }
    }
}
