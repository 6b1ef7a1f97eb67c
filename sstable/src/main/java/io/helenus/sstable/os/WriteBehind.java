package io.helenus.sstable.os;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Sends a growing file to the disk in small pieces, so that no fsync floods the disk's queue while reads wait behind it.
/// This makes nothing durable. One thread at a time.
public final class WriteBehind implements AutoCloseable {
    /// Cloud volumes count up to this size as one operation.
    private static final int STEP_BYTES = 256 << 10;

    /// The most that is queued at the disk: 8 ms at 125 MB/s, and enough for 1 GB/s at a latency of 1 ms.
    private static final int QUEUED_BYTES_MAX = 1 << 20;

    /// Between fsyncs, where `sync_file_range` is missing.
    private static final int FSYNC_BYTES = 8 << 20;

    private static final int START = 2;
    private static final int START_AND_WAIT = 7;

    /// Linked when the first large file is written.
    private static final class Call {
        static final @Nullable MethodHandle SYNC_FILE_RANGE =
                LibC.function(
                        "sync_file_range",
                        FunctionDescriptor.of(
                                ValueLayout.JAVA_INT,
                                ValueLayout.JAVA_INT,
                                ValueLayout.JAVA_LONG,
                                ValueLayout.JAVA_LONG,
                                ValueLayout.JAVA_INT));
    }

    private final Path path;
    private final FileChannel channel;

    /// Not the channel's: Linux reports a write error once to each descriptor, and the channel's fsync must still see it.
    private int descriptor = LibC.NO_FILE;

    private boolean usesFsync;
    private long size;
    private long startedTo;
    private long finishedTo;

    /// @param channel of a new file
    public WriteBehind(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /// To be called after each write. Blocks while the disk is behind.
    public void appended(long bytes) throws IOException {
        size += bytes;
        while (!usesFsync && size - startedTo >= STEP_BYTES) {
            usesFsync = !step();
        }
        if (usesFsync && size - finishedTo >= FSYNC_BYTES) {
            channel.force(false);
            finishedTo = size;
        }
    }

    private boolean step() {
        if (startedTo == 0) {
            descriptor = LibC.open(path, LibC.READ_ONLY);
        }
        if (startedTo - finishedTo >= QUEUED_BYTES_MAX) {
            if (!sync(finishedTo, START_AND_WAIT)) {
                return false;
            }
            finishedTo += STEP_BYTES;
        }
        startedTo += STEP_BYTES;
        return sync(startedTo - STEP_BYTES, START);
    }

    private boolean sync(long from, int flags) {
        try {
            return descriptor != LibC.NO_FILE
                    && Call.SYNC_FILE_RANGE != null
                    && (int)
                                    Call.SYNC_FILE_RANGE.invokeExact(
                                            descriptor, from, (long) STEP_BYTES, flags)
                            == 0;
        } catch (Throwable e) {
            throw LibC.unexpected(e);
        }
    }

    /// Idempotent.
    @Override
    public void close() {
        LibC.close(descriptor);
        descriptor = LibC.NO_FILE;
    }
}
