package io.helenus.engine.node;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.cluster.metadata.MetadataService;
import io.helenus.engine.cluster.placement.ClusterEpochs;
import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.PlacementUpdater;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.node.threads.RequestThreads;
import io.helenus.engine.schema.Schema;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.Location;
import io.helenus.gossip.exchange.GossipEffect.DownReason;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Keeps the replica placement of requests up to date with the metadata log and with gossip. Any thread.
final class NodeReplicas implements GossipListener, ClusterEpochs {
    /// No request waits longer.
    private static final long EPOCH_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    private final ClusterReplicas replicas;
    private final PlacementUpdater agreed;
    private final MetadataService cluster;
    private final RequestThreads threads;

    private NodeReplicas(NodeMetadata metadata, NodeOptions options, RequestThreads threads) {
        cluster = metadata.service();
        this.threads = threads;
        replicas =
                new ClusterReplicas(
                        cluster.hostId(),
                        new Location(options.settings().dataCenter(), options.settings().rack()),
                        metadata::dataRefusal);
        agreed = new PlacementUpdater(replicas);
    }

    static NodeReplicas follow(NodeMetadata agreed, NodeOptions options, RequestThreads threads) {
        NodeReplicas made = new NodeReplicas(agreed, options, threads);
        made.cluster.follow(made::changed);
        return made;
    }

    private void changed(ClusterState now) {
        if (now.nodes().size() > 1
                || !now.roles().serviceLevels().isEmpty()
                || now.schema().hasTransactionalTables()) {
            threads.useVirtualThreads();
        }
        agreed.changed(now);
    }

    ClusterReplicas replicas() {
        return replicas;
    }

    @Override
    public void up(Endpoint endpoint) {
        replicas.setUp(endpoint, true);
    }

    @Override
    public void down(Endpoint endpoint, DownReason reason, double phi) {
        replicas.setUp(endpoint, false);
    }

    @Override
    public long epoch() {
        return cluster.epoch();
    }

    @Override
    public int featureLevel() {
        ClusterState state = cluster.current();
        return state == null ? FeatureLevel.OLDEST_SERVED : state.featureLevel();
    }

    /// It may not be applied yet. Null while the node is in no cluster.
    @Nullable Schema committedSchema() {
        ClusterState state = cluster.current();
        return state == null ? null : state.schema();
    }

    @Override
    public boolean isUnchangedAt(long epoch, UUID table) {
        return cluster.pendingSchemaChanges.leaveAlone(table, cluster.epoch(), epoch);
    }

    @Override
    public void onPendingChange(Runnable listener) {
        cluster.pendingSchemaChanges.listen(listener);
    }

    @Override
    public long oldestServed() {
        return agreed.oldestServed();
    }

    @Override
    public long oldestAcknowledged() {
        return cluster.fence.oldestAcknowledged();
    }

    @Override
    public void requireUnfenced() {
        cluster.fence.requireLowered();
    }

    @Override
    public void whenAt(long epoch, Runnable then) {
        after(cluster.reached(epoch, EPOCH_NANOS_MAX), threads, then);
    }

    /// Runs a task when a stage has ended in any way. A dependent stage would swallow both a rejection by the executor,
    /// so that requests wait for their timeout, and what the task throws.
    static void after(CompletionStage<?> stage, Executor executor, Runnable task) {
        Runnable logged = Callbacks.logged(task);
        Callbacks.whenComplete(
                stage,
                (_, _) -> {
                    try {
                        executor.execute(logged);
                    } catch (RejectedExecutionException _) {
                        logged.run(); // it is a message handler, which does not block
                    }
                });
    }
}
