package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.cluster.barrier.WriteBarrier;
import io.helenus.engine.cluster.disk.Disks;
import io.helenus.engine.cluster.health.ReplicaHealth;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Timing;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.compaction.ColdOffload;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.throttle.LatencyPacer;
import io.helenus.gossip.Endpoint;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/// What streaming needs from its node.
///
/// @param workers run each task on a thread of its own, which may block on the disk and on other nodes
/// @param bytesPerSecond that this node receives at most; 0 for no limit
/// @param reservedBytes of free disk space that streaming must leave: `min_free_space_per_drive`
public record TransferEnvironment(
        ClusterMetadata cluster,
        StorageEngine storage,
        Executor workers,
        Timing timing,
        Messenger messenger,
        Predicate<Endpoint> isUp,
        WriteBarrier writeBarrier,
        long bytesPerSecond,
        long reservedBytes,
        StreamLimits limits,
        Disks disks,
        ReplicaHealth health,
        ColdOffload coldOffload,
        LatencyPacer pacer,
        BackgroundTasks tasks)
        implements Timing.Source {}
