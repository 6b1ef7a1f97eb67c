package io.helenus.commitlog;

import io.helenus.commitlog.files.LogFiles;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/// The injected dependencies of a commit log.
///
/// @param nanoClock monotonic nanoseconds
/// @param wallMicros microseconds since 1970
/// @param archiver called with each full segment
/// @param archiveExecutor runs the archiver, which may block indefinitely unless this is the prepare agent's thread
public record CommitLogEnvironment(
        LogFiles files,
        LongSupplier nanoClock,
        LongSupplier wallMicros,
        CommitLogListener listener,
        SegmentArchiver archiver,
        Executor archiveExecutor) {
    public CommitLogEnvironment {
        Objects.requireNonNull(files, "files");
        Objects.requireNonNull(nanoClock, "nanoClock");
        Objects.requireNonNull(wallMicros, "wallMicros");
        Objects.requireNonNull(listener, "listener");
        Objects.requireNonNull(archiver, "archiver");
        Objects.requireNonNull(archiveExecutor, "archiveExecutor");
    }

    /// Without an archive.
    public CommitLogEnvironment(
            LogFiles files,
            LongSupplier nanoClock,
            LongSupplier wallMicros,
            CommitLogListener listener) {
        this(files, nanoClock, wallMicros, listener, SegmentArchiver.NONE, Runnable::run);
    }
}
