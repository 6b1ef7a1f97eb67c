package io.helenus.commitlog;

import io.helenus.commitlog.files.LogFiles;
import java.util.function.LongSupplier;

/// The injected dependencies of a commit log.
///
/// @param nanoClock monotonic nanoseconds
/// @param wallMicros microseconds since 1970
public record CommitLogEnvironment(
        LogFiles files,
        LongSupplier nanoClock,
        LongSupplier wallMicros,
        CommitLogListener listener) {}
