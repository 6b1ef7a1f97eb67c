package io.helenus.engine.server.admin;

import io.helenus.engine.cluster.gossip.GossipNode;
import io.helenus.engine.cluster.messaging.PeerStatistics;
import io.helenus.engine.cluster.messaging.VerbStatistics;
import io.helenus.engine.schema.system.NodeInfo;
import io.helenus.engine.server.transport.ClientInfo;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/// The node's state and operations, as the admin routes use them. Any thread.
public interface NodeControl {
    /// Who it is.
    NodeInfo info();

    /// The cluster as the node knows it now.
    ClusterView cluster();

    /// The cluster as its nodes say that it is: those that are up are asked. Complete within a second.
    CompletionStage<ClusterView> askedCluster();

    /// Where it is in its life, as Cassandra names it: `JOINING`, `NORMAL`, `MOVING`, `LEAVING`,
    /// `DECOMMISSIONED`, `DRAINING`, `DRAINED`. It is `JOINING` until it has all its token ranges.
    String mode();

    /// Whether its start has ended, so that it serves requests. In a bootstrap that takes steps, that is after the first one.
    boolean hasStarted();

    /// Whether it has started, and is not moving, leaving or draining.
    default boolean isInService() {
        return hasStarted() && Set.of("NORMAL", "JOINING").contains(mode());
    }

    /// How long it has been up.
    long uptimeMillis();

    /// When it started, in seconds since 1970.
    int generation();

    /// @throws AdminException unless the node [has started][#hasStarted]
    void requireStarted();

    /// @throws AdminException while a new node waits for its seeds
    void requireMetadata();

    boolean isServingClients();

    /// Whether it tells other nodes that it is there.
    boolean isGossiping();

    /// Stops gossip, so that the other nodes mark this one as down, or resumes it.
    ///
    /// @throws AdminException if the node's mode does not allow that
    CompletionStage<Void> setGossiping(boolean wanted);

    /// Who is connected, in no particular order.
    List<ClientInfo> clients();

    /// Listens for clients again, or goes on doing so. May take a while.
    void serveClients() throws IOException;

    /// Answers what clients have asked, and listens no more. May take a while.
    void stopServingClients();

    /// All nodes that gossip knows, the node itself included, by address.
    ///
    /// @throws AdminException if the node has nothing to do with others
    CompletionStage<List<GossipNode>> gossip();

    /// What went between this node and each other one, by address; empty if there is none.
    List<PeerStatistics> messages();

    /// The same by verb, of all nodes together; empty if there is none.
    List<VerbStatistics> verbs();

    /// Takes the node out of its cluster for good. It serves nobody then.
    ///
    /// @param isForced also if fewer nodes are left than a keyspace wants replicas
    /// @throws AdminException if it cannot go
    CompletionStage<Void> decommission(boolean isForced);

    /// Takes another node out of the cluster, which is down for good.
    ///
    /// @param acceptsDataLoss whether it may have the last copy of some rows
    /// @throws AdminException if that is none, or is up
    CompletionStage<Void> removeNode(UUID hostId, boolean acceptsDataLoss);

    /// Stops serving clients, flushes everything and takes no writes until the node is started anew.
    CompletionStage<Void> drain();
}
