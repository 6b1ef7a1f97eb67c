package io.helenus.engine.node.service;

import io.helenus.engine.compaction.ColdOffload;
import io.helenus.engine.cluster.health.ReplicaHealth;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.disk.Disks;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.compaction.Compactions;
import io.helenus.engine.config.Settings;
import io.helenus.engine.node.threads.ExecutorFactory;
import io.helenus.engine.replication.Coordinator;
import io.helenus.engine.replication.hints.Hints;
import io.helenus.engine.server.schema.SchemaService;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.metadatalog.MetadataFiles;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.throttle.LatencyPacer;
import io.helenus.gossip.Endpoint;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// What every [NodeService] may use. A service that takes its time, randomness and threads from here runs unchanged in
/// another environment. All components are for any thread.
///
/// @param nanoTime monotonic
/// @param wallMicros microseconds since 1970
/// @param timer runs its actions on the node's one tick thread, so they must not block
/// @param tasks schedules a service's background work, and shows it in `nodetool tasks`
/// @param executors a service shuts down the executors that it creates
/// @param storageThreads shared, for short file operations
/// @param metadataFiles the node's directory for small persistent state
/// @param pacer slows streaming and repair while they raise the latency of clients
/// @param isUp whether the failure detector considers another node up
public record NodeContext(
        Settings settings,
        LongSupplier nanoTime,
        LongSupplier wallMicros,
        RandomGenerator random,
        Timer timer,
        BackgroundTasks tasks,
        ExecutorFactory executors,
        Executor storageThreads,
        MetadataFiles metadataFiles,
        ClusterMetadata cluster,
        SchemaService schemas,
        StorageEngine storage,
        Compactions compactions,
        ColdOffload coldOffload,
        Coordinator coordinator,
        Hints hints,
        Disks disks,
        ReplicaHealth health,
        LatencyPacer pacer,
        Predicate<Endpoint> isUp) {

    /// Whether a node is up; this one is.
    public boolean isLive(ClusterNode node) {
        return node.hostId().equals(cluster.hostId()) || isUp.test(node.endpoint());
    }
}
