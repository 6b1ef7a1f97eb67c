package io.helenus.engine.replication.hints;

import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.storage.files.StorageFiles;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// The dependencies of [Hints].
///
/// @param owner a serial executor that may block on the disk
/// @param timer may run its actions on any thread; they only submit tasks to `owner`
/// @param random used only on `owner`
public record HintsEnvironment(
        StorageFiles files,
        Executor owner,
        Timer timer,
        LongSupplier nanoTime,
        LongSupplier wallMicros,
        RandomGenerator random) {
    long wallMillis() {
        return wallMicros.getAsLong() / 1_000;
    }
}
