package io.helenus.engine.maintenance.repair.merkle;

import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.RequestTimeouts;
import io.helenus.engine.replication.sync.RepairTopology;
import io.helenus.engine.replication.sync.ReplicaSync;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.throttle.LatencyPacer;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// The dependencies of repair.
///
/// @param threads gives each task its own thread, which may block for long
/// @param random for any thread
public record RepairEnvironment(
        StorageEngine storage,
        RepairTopology topology,
        ClusterReplicas replicas,
        ReplicaSync sync,
        RequestTimeouts timeouts,
        Executor threads,
        Timer timer,
        LongSupplier nanoTime,
        RandomGenerator random,
        LatencyPacer pacer,
        BackgroundTasks tasks) {

    /// Since 1970, by the clock that stamps verifications.
    public long nowMillis() {
        return storage.wallMicros() / 1_000;
    }
}
