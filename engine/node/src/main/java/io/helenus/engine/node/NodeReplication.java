package io.helenus.engine.node;

import io.helenus.engine.cluster.disk.DiskUsage;
import io.helenus.engine.cluster.disk.Disks;
import io.helenus.engine.cluster.fairness.SchedulerEnvironment;
import io.helenus.engine.cluster.fairness.ServiceLevelScheduler;
import io.helenus.engine.cluster.fairness.SystemCpuLoad;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.cluster.health.MetadataLag;
import io.helenus.engine.cluster.health.ReplicaHealth;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.metadata.MetadataService;
import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.node.service.FailureGuard;
import io.helenus.engine.node.service.NodeContext;
import io.helenus.engine.node.threads.NodeLoops;
import io.helenus.engine.node.threads.NodeThreads;
import io.helenus.engine.replication.CoordinatorComponents;
import io.helenus.engine.replication.followup.FollowUps;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.server.NodeService;
import io.helenus.engine.server.monitoring.sources.CoordinatorSource;
import io.helenus.engine.server.tables.NodeCatalog;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.metadatalog.ObligationStore;
import io.helenus.engine.util.metrics.registry.MetricSnapshot;
import io.helenus.engine.util.threads.ExecutorFactory;
import io.helenus.gossip.Endpoint;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;

/// Wires the [io.helenus.engine.replication.Coordinator] with its service level scheduler, and the health of the replicas.
final class NodeReplication implements NodeService {
    private static final long SAVER_SECONDS = 10;

    private final ServiceLevelScheduler scheduler;
    private final NodeContext context;
    private final ExecutorService saver;

    NodeReplication(
            OpenedNode opened,
            NodeLoops loops,
            NodePeers peers,
            NodeReplicas replicas,
            NodeCatalog catalog,
            NodeHints hints,
            DiskUsage disk) {
        NodeOptions options = opened.options();
        NodeThreads threads = opened.threads();
        MetadataService metadata = opened.agreed().service();
        StorageEngine storage = opened.stored().engine();
        ExecutorFactory executors = opened.environment().executors();
        Timer timer = loops.timer(opened.timer());
        scheduler =
                new ServiceLevelScheduler(
                        new SchedulerEnvironment(
                                metadata::roles,
                                opened.nanoTime(),
                                timer,
                                new SystemCpuLoad(),
                                opened.environment().processors(),
                                options.settings().concurrentReads()));
        CoordinatorEnvironment requests =
                new CoordinatorEnvironment(
                        options.addressForNodes(),
                        metadata.hostId(),
                        opened.counterShards().selector(replicas.replicas()),
                        opened.clock(),
                        opened.timing()
                                .withTimer(timer)
                                .withRandom(new Random(opened.random().nextLong())),
                        peers.messenger(),
                        replicas.replicas(),
                        catalog,
                        replicas,
                        hints,
                        opened.agreed().writeBarrier(),
                        threads.requests().orElse(threads.queuedWrites()),
                        scheduler.replicaReads(
                                threads.readers(),
                                executors.virtualThreadPerTask("helenus-replica-read")),
                        scheduler,
                        opened.tasks());
        Endpoint self = opened.agreed().self();
        Disks disks = new Disks(self, disk);
        ReplicaHealth health = new ReplicaHealth(self, metadata.hostId(), peers::isUp, disks);
        FailureGuard guard = opened.stored().guard();
        health.watch(
                Impairment.REJECTS_WRITES,
                () -> storage.writeRefusal() != null || guard.hasLogFailed());
        MetadataLag lag = new MetadataLag(metadata::epoch, health::peerEpoch, opened.nanoTime());
        health.watch(
                Impairment.BEHIND,
                () -> lag.isOverLimit() || metadata.fence.isRaised() || metadata.halted() != null);
        saver = executors.onDemand("helenus-follow-up", SAVER_SECONDS);
        opened.agreed().balanceMembers(health);
        context =
                new NodeContext(
                        options.settings(),
                        opened.liveSettings(),
                        opened.timing(),
                        peers.messenger(),
                        opened.tasks(),
                        executors,
                        opened.metadataFiles(),
                        metadata,
                        opened.schema().service(),
                        storage,
                        opened.compacting().compactions(),
                        new CoordinatorComponents(storage, requests),
                        hints.hints(),
                        new FollowUps(
                                metadata,
                                new ObligationStore(opened.metadataFiles()),
                                opened.tasks(),
                                opened.nanoTime(),
                                saver),
                        disks,
                        health,
                        peers::isUp);
    }

    /// The coordinator completes the context of all later services.
    NodeContext context() {
        return context;
    }

    @Override
    public void collect(MetricSnapshot out) {
        out.include(new CoordinatorSource(context.replication()));
        context.replication().calls.slowReplicas().collect(out);
        scheduler.collect(out);
    }

    @Override
    public List<String> notices() {
        return context.replication().calls.slowReplicas().notices();
    }

    @Override
    public void close() {
        context.followUps().stop();
        saver.shutdown();
        ExecutorFactory.awaitEnd(saver, SAVER_SECONDS);
    }
}
