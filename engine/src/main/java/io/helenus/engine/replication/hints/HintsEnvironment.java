package io.helenus.engine.replication.hints;

import io.helenus.engine.cluster.messaging.Timing;
import io.helenus.engine.storage.files.StorageFiles;
import java.util.concurrent.Executor;

/// The dependencies of [Hints].
///
/// @param owner a serial executor that may block on the disk
public record HintsEnvironment(StorageFiles files, Executor owner, Timing timing)
        implements Timing.Source {
    long wallMillis() {
        return wallMicros().getAsLong() / 1_000;
    }
}
