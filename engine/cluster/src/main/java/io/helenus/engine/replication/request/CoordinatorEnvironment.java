package io.helenus.engine.replication.request;

import io.helenus.engine.cluster.barrier.WriteBarrier;
import io.helenus.engine.cluster.barrier.WritesInFlight;
import io.helenus.engine.cluster.clock.ClockGuard;
import io.helenus.engine.cluster.fairness.ServiceLevelScheduler;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Timing;
import io.helenus.engine.cluster.placement.ClusterEpochs;
import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.NodeTimeouts;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.RequestTimeouts;
import io.helenus.engine.cluster.placement.TableCatalog;
import io.helenus.engine.replication.replica.HintSink;
import io.helenus.engine.replication.replica.PartitionLocks;
import io.helenus.engine.replication.replica.ShardSelector;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.gossip.Endpoint;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;

/// The dependencies of a coordinator, apart from storage.
///
/// @param self this node's internode address, which failure responses name
/// @param hostId of this node
/// @param counterShards selects the counter shards that this node adds to
/// @param clock checks the wall clock against those of the peers
/// @param replicas the replica placement of all keyspaces
/// @param epochs the metadata epoch that this node has reached
/// @param missed stores hints
/// @param writeBarrier counts the writes in flight, and has their timeouts
/// @param queued runs writes that had to wait for others; it may wait for disks and other
///     nodes
/// @param readers runs replica reads that need the disk
/// @param scheduler divides the node between service levels
public record CoordinatorEnvironment(
        InetSocketAddress self,
        UUID hostId,
        ShardSelector counterShards,
        ClockGuard clock,
        Timing timing,
        Messenger messenger,
        ClusterReplicas replicas,
        TableCatalog tables,
        ClusterEpochs epochs,
        HintSink missed,
        WriteBarrier writeBarrier,
        Executor queued,
        Executor readers,
        ServiceLevelScheduler scheduler,
        BackgroundTasks tasks)
        implements Timing.Source {

    public NodeTimeouts timeouts() {
        return writeBarrier.timeouts();
    }

    public WritesInFlight writesInFlight() {
        return writeBarrier.writes();
    }

    public RequestDeadline.Factory deadlines() {
        return (nanos, error) ->
                new RequestDeadline(nanoTime().getAsLong() + nanos, nanoTime(), timer(), error);
    }

    /// Selects the tables whose Paxos state and holds another node may copy from this one. Across data centres, that omits the
    /// tables that are decided in each region or exclude the other one. Their state has keys and writes of such tables.
    public Predicate<UUID> decisionsSharedWith(Endpoint peer) {
        for (ReplicaNode node : replicas.others()) {
            if (node.endpoint().equals(peer) && !node.isInLocalDatacenter()) {
                return id ->
                        replicas.find(id) != null
                                && !replicas.excludes(id, node.datacenter())
                                && !isRegional(id);
            }
        }
        return _ -> true;
    }

    private boolean isRegional(UUID id) {
        return switch (tables.lookup(id)) {
            case Lookup.Open(ReplicatedTable table) -> table.scope().isRegional();
            case Lookup.Ended(_), Lookup.NotYetKnown(_), Lookup.Unavailable(_) -> false;
        };
    }

    /// @param timeout selects the longest wait for one of them from the timeouts in force
    public PartitionLocks newLocks(Function<RequestTimeouts, Duration> timeout) {
        return new PartitionLocks(
                queued, timer(), nanoTime(), () -> timeout.apply(timeouts().current()).toNanos());
    }
}
