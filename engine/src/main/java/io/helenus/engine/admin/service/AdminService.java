package io.helenus.engine.admin.service;

import io.helenus.engine.admin.AdminException;
import io.helenus.engine.admin.AdminRoute;
import io.helenus.engine.admin.AdminServer;
import io.helenus.engine.admin.ClusterView;
import io.helenus.engine.admin.NodeControl;
import io.helenus.engine.admin.RepairReport;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlans;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.ReplicaShortage;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.gossip.GossipNode;
import io.helenus.engine.messaging.PeerStatistics;
import io.helenus.engine.messaging.VerbStatistics;
import io.helenus.engine.node.ClientService;
import io.helenus.engine.node.NodeInternode;
import io.helenus.engine.node.NodeMetadata;
import io.helenus.engine.node.NodeThreads;
import io.helenus.engine.node.log.StorageLog;
import io.helenus.engine.repair.AntiEntropyRepair;
import io.helenus.engine.repair.ReplicaSyncException;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.NodeInfo;
import io.helenus.engine.schema.system.ViewBuildTables;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.topology.TopologyChangeDriver;
import io.helenus.engine.transport.ClientInfo;
import io.helenus.engine.transport.IoTransport;
import io.helenus.engine.transport.NativeServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The node's operator side: answers what it is, closes and opens its port for clients, drains it.
public final class AdminService implements NodeControl, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AdminService.class);
    private static final int WORKERS = 4;
    private static final int QUEUE = 256;
    private static final long IDLE_SECONDS = 10;
    private static final long END_SECONDS = 10;
    private static final long ASK_NANOS = TimeUnit.MILLISECONDS.toNanos(900);
    private static final long MICROS_PER_SECOND = 1_000_000;
    private static final String NO_MAJORITY =
            ". Nodes come and go only while a majority of the metadata members is up: start those that"
                    + " are down again, with their data";
    private static final String MAY_HAPPEN = "; what was begun here may happen then";

    /// Of the node, as operators know it from Cassandra.
    private enum Mode {
        NORMAL,
        LEAVING,
        DECOMMISSIONED,
        DRAINING,
        DRAINED
    }

    private final String clusterName;
    private final StorageEngine storage;
    private final StorageLog log;
    private final Supplier<NodeInfo> info;
    private final ClusterViewSource cluster;
    private final Supplier<List<ViewBuildTables.Status>> viewBuilds;
    private final LongSupplier wallMicros;
    private final long startedMicros;
    private final ThreadPoolExecutor workers;
    private final @Nullable ClientService clients;
    private final NodeMetadata metadata;
    private final @Nullable AntiEntropyRepair repair;
    private final @Nullable NodeInternode internode;
    private @Nullable AdminServer server; // of the thread that starts and closes
    private volatile Mode mode = Mode.NORMAL;

    public AdminService(
            String clusterName,
            StorageEngine storage,
            StorageLog log,
            Supplier<NodeInfo> info,
            ClusterViewSource cluster,
            @Nullable ClientService clients,
            NodeMetadata metadata,
            @Nullable AntiEntropyRepair repair,
            @Nullable NodeInternode internode,
            Supplier<List<ViewBuildTables.Status>> viewBuilds,
            LongSupplier wallMicros) {
        this.viewBuilds = viewBuilds;
        this.clusterName = clusterName;
        this.storage = storage;
        this.log = log;
        this.info = info;
        this.cluster = cluster;
        this.clients = clients;
        this.metadata = metadata;
        this.repair = repair;
        this.internode = internode;
        this.wallMicros = wallMicros;
        startedMicros = wallMicros.getAsLong();
        workers =
                new ThreadPoolExecutor(
                        WORKERS,
                        WORKERS,
                        IDLE_SECONDS,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(QUEUE),
                        NodeThreads.factory("helenus-admin"));
        workers.allowCoreThreadTimeOut(true);
    }

    public void listen(
            InetSocketAddress address, IoTransport transport, Collection<AdminRoute> routes)
            throws IOException {
        AdminServer started =
                AdminServer.start(
                        address,
                        transport,
                        NodeThreads.factory("helenus-admin-loop"),
                        workers,
                        routes,
                        System::nanoTime);
        server = started;
        LOG.info("Listening for administration on {}", started.address());
    }

    public @Nullable InetSocketAddress address() {
        return server == null ? null : server.address();
    }

    @Override
    public NodeInfo info() {
        return info.get();
    }

    @Override
    public String clusterName() {
        return clusterName;
    }

    @Override
    public ClusterView cluster() {
        return cluster.view();
    }

    @Override
    public CompletionStage<ClusterView> askedCluster() {
        // What a node answers says how far it is.
        return metadata.service()
                .agreed(metadata.service().epoch(), ASK_NANOS)
                .thenApply(_ -> cluster.view());
    }

    @Override
    public String mode() {
        return mode.name();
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
    public long exceptions() {
        return log.failures();
    }

    @Override
    public boolean isServingClients() {
        return clients != null && clients.server() != null;
    }

    @Override
    public boolean isGossiping() {
        return internode != null && (mode == Mode.NORMAL || mode == Mode.LEAVING);
    }

    @Override
    public List<ClientInfo> clients() {
        NativeServer listening = clients == null ? null : clients.server();
        return listening == null ? List.of() : listening.clients();
    }

    private ClientService requireClients() {
        if (clients == null) {
            throw AdminException.conflict(
                    "The node was started without a native protocol server"
                            + " (start_native_transport)");
        }
        return clients;
    }

    @Override
    public void serveClients() throws IOException {
        if (mode != Mode.NORMAL) {
            throw AdminException.conflict(
                    mode == Mode.DRAINED || mode == Mode.DRAINING
                            ? "The node has been drained: start it anew"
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
    public @Nullable String streamingError() {
        return repair == null ? null : repair.relocationError();
    }

    @Override
    public CompletionStage<Void> drain() {
        mode = Mode.DRAINING;
        LOG.info("Draining: no more clients and writes");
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
        if (mode != Mode.NORMAL && mode != Mode.DRAINED) {
            throw AdminException.conflict("The node is " + mode);
        }
        ClusterState state = metadata.service().state();
        if (state.nodes().size() == 1) {
            throw AdminException.conflict("The node is the only one of its cluster");
        }
        ClusterNode self = state.node(metadata.service().hostId());
        if (!isForced && self != null && self.state() == NodeState.NORMAL) {
            ReplicaShortage shortage = ReplicaShortage.without(self, state);
            if (shortage != null) {
                throw AdminException.conflict(shortage.toString());
            }
            requireAllUp(state);
        }
        Mode before = mode;
        boolean hadClients = isServingClients();
        mode = Mode.LEAVING;
        LOG.info("Leaving the cluster");
        return metadata.membership()
                .leave(this::endRequests)
                .thenApply(outcome -> requireDone("The node did not leave", outcome))
                .whenComplete((_, failure) -> {
                    mode = failure == null ? Mode.DECOMMISSIONED : before;
                    if (failure != null && hadClients) {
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
            LOG.error("Clients are not served again", e);
        }
    }

    private void endRequests() {
        if (clients != null) {
            stopServingClients();
        }
    }

    /// A node that is down may be one that has to take rows.
    private void requireAllUp(ClusterState state) {
        for (ClusterNode node : state.nodes().values()) {
            boolean isDown =
                    !node.hostId().equals(metadata.service().hostId())
                            && internode != null
                            && !internode.isUp(node.endpoint());
            if (isDown && !state.userTables().isEmpty()) {
                throw AdminException.conflict(
                        "Node %s is down and may have to take rows of this one: start it, or remove it with 'helenus node removenode %s'; with --force this node waits for it"
                                .formatted(node, node.hostId()));
            }
        }
    }

    private static boolean requireDone(String failure, Outcome outcome) {
        if (!(outcome instanceof Outcome.Unchanged)) {
            throw new AdminException(
                    AdminException.Reason.FAILED, outcome.told(failure) + advice(outcome));
        }
        return true;
    }

    /// What an operator can do where there is no majority.
    private static String advice(Outcome outcome) {
        List<ClusterNode> silent =
                switch (outcome) {
                    case Outcome.Unavailable unavailable -> unavailable.silent();
                    case Outcome.Unknown unknown -> unknown.silent();
                    case Outcome.Committed _, Outcome.Unchanged _, Outcome.Refused _ -> List.of();
                };
        if (silent.isEmpty()) {
            return "";
        }
        return outcome instanceof Outcome.Unknown ? NO_MAJORITY + MAY_HAPPEN : NO_MAJORITY;
    }

    @Override
    public CompletionStage<Void> removeNode(UUID hostId) {
        ClusterNode node = metadata.service().state().node(hostId);
        if (node == null) {
            throw AdminException.invalid("The cluster has no node " + hostId);
        }
        if (hostId.equals(metadata.service().hostId())) {
            throw AdminException.conflict("That is this node itself: see decommission");
        }
        if (internode != null && internode.isUp(node.endpoint())) {
            throw AdminException.conflict("Node %s is up: decommission it there".formatted(node));
        }
        LOG.info("Removing node {}", node);
        return metadata.membership()
                .remove(hostId)
                .thenApply(outcome -> requireDone("The node was not removed", outcome))
                .thenAccept(_ -> LOG.info("Removed node {}", node));
    }

    @Override
    public CompletionStage<RepairReport> repair(
            Collection<TableSchema> tables, boolean isPrimaryOnly) {
        ClusterState state = metadata.service().state();
        if (repair == null || state.nodes().size() == 1) {
            return CompletableFuture.completedStage(new RepairReport(0, 0, 0));
        }
        CompletableFuture<RepairReport> end = new CompletableFuture<>();
        AntiEntropyRepair.Ranges ranges =
                isPrimaryOnly ? AntiEntropyRepair.Ranges.PRIMARY : AntiEntropyRepair.Ranges.OF_NODE;
        Runnable work =
                () -> {
                    try {
                        AntiEntropyRepair.Report done =
                                state.hasRowsPlaced()
                                        ? repair.run(state, tables, ranges)
                                        : placeRows(repair, state);
                        boolean _ =
                                end.complete(
                                        new RepairReport(
                                                done.tables(), done.bytes(), done.partitions()));
                    } catch (ReplicaSyncException e) {
                        boolean _ =
                                end.completeExceptionally(
                                        new AdminException(
                                                AdminException.Reason.FAILED,
                                                "The replicas are not all the same: "
                                                        + e.getMessage()));
                    } catch (IOException | RuntimeException e) {
                        boolean _ = end.completeExceptionally(e);
                    }
                };
        var _ = Thread.ofVirtual().name("helenus-repair").start(work);
        return end;
    }

    /// Rows of a cluster that an earlier release has made are given to those who are asked for them.
    private AntiEntropyRepair.Report placeRows(AntiEntropyRepair by, ClusterState state)
            throws ReplicaSyncException, IOException {
        List<TableSchema> all = new ArrayList<>();
        for (KeyspaceSchema keyspace : state.schema().keyspaces().values()) {
            if (!SchemaNames.isSystem(keyspace.name())) {
                all.addAll(keyspace.tables().values());
            }
        }
        AntiEntropyRepair.Report report = by.run(state, all, AntiEntropyRepair.Ranges.ALL);
        Outcome outcome =
                TopologyChangeDriver.await(
                        metadata.service().propose(ClusterPlans.rowsWerePlaced()));
        if (!(outcome instanceof Outcome.Committed) && !(outcome instanceof Outcome.Unchanged)) {
            throw new AdminException(
                    AdminException.Reason.FAILED,
                    outcome.told("The tables stay closed") + advice(outcome));
        }
        LOG.info("All rows are where they belong: tables can be read and written");
        return report;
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
    public List<ViewBuildTables.Status> viewBuilds() {
        return viewBuilds.get();
    }

    @Override
    public List<PeerStatistics> messages() {
        return internode == null ? List.of() : internode.statistics();
    }

    @Override
    public List<VerbStatistics> verbs() {
        return internode == null ? List.of() : internode.verbs();
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
        workers.shutdown();
        NodeThreads.awaitEnd(workers, END_SECONDS);
    }
}
