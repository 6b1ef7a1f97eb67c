package io.helenus.engine.server.admin.service;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.MoveChange;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.OperationChecks;
import io.helenus.engine.cluster.ReplicationChecks;
import io.helenus.engine.cluster.gossip.GossipNode;
import io.helenus.engine.cluster.messaging.PeerStatistics;
import io.helenus.engine.cluster.messaging.VerbStatistics;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.maintenance.topology.Membership;
import io.helenus.engine.schema.system.NodeInfo;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.ClusterView;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.server.transport.ClientInfo;
import io.helenus.engine.server.transport.NativeServer;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.util.clock.WallClock;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries out operator commands on a running node: status, enabling and disabling the native protocol, drain,
/// decommission and node removal. Any thread.
public final class AdminService implements NodeControl {
    private static final Logger LOG = LoggerFactory.getLogger(AdminService.class);
    private static final long ASK_NANOS = TimeUnit.MILLISECONDS.toNanos(900);
    private static final long MICROS_PER_SECOND = 1_000_000;
    private static final String STILL_JOINING =
            "The node is still joining the cluster; 'helenus node abortbootstrap' aborts that";

    /// Of the node, as operators know it from Cassandra. It is `NORMAL` from the end of its start on, which may precede the end of its join.
    private enum Mode {
        JOINING,
        NORMAL,
        LEAVING,
        DECOMMISSIONED,
        DRAINING,
        DRAINED
    }

    private final StorageEngine storage;
    private final Supplier<NodeInfo> info;
    private final ClusterViewSource cluster;
    private final WallClock wallMicros;
    private final long startedMicros;
    private final Executor workers;
    private final @Nullable ClientPort clients;
    private final ClusterMetadata metadata;
    private final Membership membership;
    private final @Nullable Internode internode;
    private volatile Mode mode = Mode.JOINING;
    private volatile boolean isGossipPaused;
    private volatile Runnable dismissal = () -> {};
    private @Nullable CompletionStage<Void> leaving; // the latest decommission; guarded by this

    /// @param workers the threads of the admin server
    public AdminService(
            StorageEngine storage,
            Supplier<NodeInfo> info,
            ClusterViewSource cluster,
            @Nullable ClientPort clients,
            ClusterMetadata metadata,
            Membership membership,
            @Nullable Internode internode,
            Executor workers,
            WallClock wallMicros) {
        this.storage = storage;
        this.info = info;
        this.cluster = cluster;
        this.clients = clients;
        this.metadata = metadata;
        this.membership = membership;
        this.internode = internode;
        this.wallMicros = wallMicros;
        startedMicros = wallMicros.getAsLong();
        this.workers = workers;
    }

    /// @param dismissDrivers blocks until drivers have moved to other nodes, at the end of a decommission
    public void beforeLeaving(Runnable dismissDrivers) {
        dismissal = dismissDrivers;
    }

    /// Marks the end of the node's start. Until then, commands that need a member of the cluster are refused.
    public void started() {
        mode = Mode.NORMAL;
    }

    @Override
    public void requireStarted() {
        if (!hasStarted()) {
            throw AdminException.conflict(STILL_JOINING);
        }
    }

    @Override
    public void requireMetadata() {
        if (metadata.current() == null) {
            throw AdminException.conflict(
                    "The node is starting, and has not received the cluster metadata from a seed yet");
        }
    }

    @Override
    public NodeInfo info() {
        return info.get();
    }

    @Override
    public ClusterView cluster() {
        requireMetadata();
        return cluster.view();
    }

    @Override
    public CompletionStage<ClusterView> askedCluster() {
        requireMetadata();
        // What a node answers says how far it is.
        return metadata.agreed(metadata.epoch(), ASK_NANOS).thenApply(_ -> cluster.view());
    }

    @Override
    public String mode() {
        Mode now = mode;
        if (now != Mode.NORMAL) {
            return now.name();
        }
        ClusterState state = metadata.state();
        ClusterNode self = state.node(metadata.hostId());
        if (self != null && self.state().shown() == NodeState.JOINING) {
            return Mode.JOINING.name();
        }
        return MoveChange.targetOf(state, metadata.hostId()) != null ? "MOVING" : now.name();
    }

    @Override
    public boolean hasStarted() {
        return mode != Mode.JOINING;
    }

    @Override
    public long uptimeMillis() {
        return Math.max(0, (wallMicros.getAsLong() - startedMicros) / 1_000);
    }

    @Override
    public int generation() {
        return (int) (startedMicros / MICROS_PER_SECOND);
    }

    @Override
    public boolean isServingClients() {
        return clients != null && clients.isServing();
    }

    @Override
    public boolean isGossiping() {
        return internode != null
                && !isGossipPaused
                && (mode == Mode.JOINING || mode == Mode.NORMAL || mode == Mode.LEAVING);
    }

    @Override
    public synchronized CompletionStage<Void> setGossiping(boolean wanted) {
        if (wanted == isGossiping()) {
            return CompletableFuture.completedStage(null);
        }
        // Another node can start the decommission of this one, which cannot finish without gossip.
        boolean isAllowed = mode == Mode.NORMAL || (wanted && mode == Mode.LEAVING);
        if (internode == null || !isAllowed) {
            throw AdminException.conflict(
                    "Gossip can only be switched on a node with a storage port in mode NORMAL; the mode is "
                            + mode());
        }
        LOG.warn("Gossip is {} by an operator", wanted ? "enabled" : "disabled");
        isGossipPaused = !wanted;
        return internode.pauseGossip(!wanted);
    }

    @Override
    public List<ClientInfo> clients() {
        NativeServer listening = clients == null ? null : clients.server();
        return listening == null ? List.of() : listening.clients();
    }

    private ClientPort requireClients() {
        if (clients == null) {
            throw AdminException.conflict(
                    "The node was started without a native protocol server"
                            + " (start_native_transport)");
        }
        return clients;
    }

    @Override
    public void serveClients() throws IOException {
        requireStarted();
        if (mode != Mode.NORMAL || metadata.state().hasDepartedInGroup(metadata.hostId())) {
            throw AdminException.conflict(
                    mode == Mode.DRAINED || mode == Mode.DRAINING
                            ? "The node has been drained: restart it"
                            : "The node has left its cluster, or is about to");
        }
        requireClients().start();
    }

    @Override
    public void stopServingClients() {
        try {
            requireClients().stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public CompletionStage<Void> drain() {
        requireStarted();
        mode = Mode.DRAINING;
        LOG.info("Draining: closing client connections and rejecting writes");
        if (clients != null) {
            stopServingClients();
        }
        storage.refuseWrites("drained", "the node has been drained");
        CompletionStage<Void> told = goodbye();
        CompletionStage<Void> flushed = storage.flushAll();
        return told.thenCompose(_ -> flushed)
                .thenRun(() -> {
                    mode = Mode.DRAINED;
                    LOG.info("Drained");
                });
    }

    @Override
    public CompletionStage<Void> decommission(boolean isForced) {
        requireStarted();
        return decommission(isForced, metadata.state().epoch());
    }

    /// Resumes the decommission that is in progress at an epoch, unless the node has been drained. The log does not record
    /// `--force`, so one that has to begin again, after the removal of a dead node, is not forced.
    public CompletionStage<Void> resumeDecommission(long epoch) {
        return mode == Mode.NORMAL
                ? decommission(false, epoch)
                : CompletableFuture.completedStage(null);
    }

    private synchronized CompletionStage<Void> decommission(boolean isForced, long epoch) {
        if (mode == Mode.LEAVING && leaving != null) {
            return leaving;
        }
        if (mode != Mode.NORMAL && mode != Mode.DRAINED) {
            throw AdminException.conflict("The node is " + mode);
        }
        ClusterState state = metadata.state();
        if (state.nodes().size() == 1) {
            throw AdminException.conflict("The node is the only one of its cluster");
        }
        ClusterNode self = state.node(metadata.hostId());
        if (mode == Mode.DRAINED
                && state.hasUserTables()
                && state.ring().member(metadata.hostId()) != null) {
            throw AdminException.conflict(
                    "The node has been drained, and cannot stream its data: restart it first");
        }
        if (self != null && self.state() == NodeState.JOINING) {
            throw AdminException.conflict(STILL_JOINING);
        }
        if (self != null && self.state() == NodeState.NORMAL) {
            try {
                OperationChecks.requireIdle(state, self);
                ReplicationChecks.requireDispensable(state, self, isForced);
            } catch (InvalidTransformationException e) {
                throw AdminException.conflict(String.valueOf(e.getMessage()));
            }
            if (!isForced) {
                requireAllUp(state);
            }
        }
        leaving = leave(isForced, epoch);
        return leaving;
    }

    private CompletionStage<Void> leave(boolean isForced, long epoch) {
        Mode before = mode;
        boolean hadClients = isServingClients();
        mode = Mode.LEAVING;
        LOG.info("Leaving the cluster");
        return membership
                .leave(this::endRequests, isForced, epoch)
                .thenAccept(
                        outcome -> AdminException.requireDone("The node did not leave", outcome))
                .whenComplete((_, failure) -> {
                    if (failure != null && mode != Mode.LEAVING) {
                        return; // drained meanwhile
                    }
                    mode = failure == null ? Mode.DECOMMISSIONED : before;
                    if (failure != null
                            && hadClients
                            && !metadata.state().hasDepartedInGroup(metadata.hostId())) {
                        serveAgain();
                    }
                })
                .thenComposeAsync(
                        _ -> {
                            endRequests();
                            LOG.info("The node has left the cluster; it may be stopped");
                            return goodbye();
                        },
                        workers);
    }

    private void serveAgain() {
        try {
            requireClients().start();
        } catch (IOException e) {
            LOG.error("Could not restart the native transport after the failed decommission", e);
        }
    }

    private void endRequests() {
        if (clients != null) {
            dismissal.run();
            stopServingClients();
        }
    }

    /// A node that is down may be one that has to take rows.
    private void requireAllUp(ClusterState state) {
        for (ClusterNode node : state.nodes().values()) {
            boolean isDown =
                    !node.hostId().equals(metadata.hostId())
                            && internode != null
                            && !internode.isUp(node.endpoint());
            if (isDown && state.hasUserTables()) {
                throw AdminException.conflict(
                        "Node %s is down and may have to receive data from this node: start it, or remove it with 'helenus node removenode %s'; with --force this node waits for it"
                                .formatted(node, node.hostId()));
            }
        }
    }

    @Override
    public CompletionStage<Void> removeNode(UUID hostId, boolean acceptsDataLoss) {
        requireStarted();
        ClusterState state = metadata.state();
        ClusterNode node = state.node(hostId);
        if (node == null) {
            throw AdminException.invalid("The cluster has no node " + hostId);
        }
        if (hostId.equals(metadata.hostId())) {
            throw AdminException.conflict("A node cannot remove itself: use decommission");
        }
        if (internode != null && internode.isUp(node.endpoint())) {
            throw AdminException.conflict("Node %s is up: decommission it there".formatted(node));
        }
        LOG.info("Removing node {}", node);
        return membership
                .remove(hostId, state.epoch(), acceptsDataLoss)
                .thenAccept(
                        outcome -> AdminException.requireDone("The node was not removed", outcome))
                .thenAccept(_ -> LOG.info("Removed node {}", node));
    }

    private CompletionStage<Void> goodbye() {
        return internode == null ? CompletableFuture.completedStage(null) : internode.goodbye();
    }

    @Override
    public CompletionStage<List<GossipNode>> gossip() {
        if (internode == null) {
            throw AdminException.conflict(
                    "The node does not listen for other nodes (storage_port is 0)");
        }
        return internode.nodes();
    }

    @Override
    public List<PeerStatistics> messages() {
        return internode == null ? List.of() : internode.statistics();
    }

    @Override
    public List<VerbStatistics> verbs() {
        return internode == null ? List.of() : internode.verbs();
    }
}
