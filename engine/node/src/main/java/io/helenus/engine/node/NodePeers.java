package io.helenus.engine.node;

import static io.helenus.engine.node.service.ShutdownPhase.INBOUND;
import static io.helenus.engine.node.service.ShutdownPhase.JOBS;
import static io.helenus.engine.node.service.ShutdownPhase.MESSAGING;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.barrier.PeerTimeouts;
import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.cluster.gossip.GossipService;
import io.helenus.engine.cluster.gossip.LocalState;
import io.helenus.engine.cluster.health.HintBacklogs;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.messaging.Timing;
import io.helenus.engine.cluster.messaging.connection.InternodeTls;
import io.helenus.engine.cluster.metadata.MetadataService;
import io.helenus.engine.maintenance.failover.FailoverFence;
import io.helenus.engine.maintenance.repair.RepairService;
import io.helenus.engine.maintenance.streaming.StreamLimits;
import io.helenus.engine.maintenance.streaming.TransferEnvironment;
import io.helenus.engine.maintenance.streaming.Transfers;
import io.helenus.engine.maintenance.topology.AutomaticReplicationDriver;
import io.helenus.engine.maintenance.topology.RangeMovements;
import io.helenus.engine.maintenance.topology.ReplicationChangeDriver;
import io.helenus.engine.maintenance.topology.StreamingServices;
import io.helenus.engine.node.maintenance.NodeFollowUps;
import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.node.service.LocalNode;
import io.helenus.engine.node.service.NodeContext;
import io.helenus.engine.node.service.NodeParts;
import io.helenus.engine.replication.hints.BackloggedHosts;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.server.NodeService;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.server.admin.routes.StreamRoutes;
import io.helenus.engine.server.admin.service.ViewBuildStatus;
import io.helenus.engine.server.automation.DriverEvents;
import io.helenus.engine.server.automation.LeaderDrain;
import io.helenus.engine.server.bulkload.NodeStreams;
import io.helenus.engine.server.bulkload.StreamSecurity;
import io.helenus.engine.server.monitoring.sources.StreamingSource;
import io.helenus.engine.server.tables.GossipTable;
import io.helenus.engine.server.tables.InternodeTables;
import io.helenus.engine.util.metrics.registry.MetricSnapshot;
import io.helenus.engine.util.threads.ExecutorFactory;
import io.helenus.engine.util.throttle.LatencyPacer;
import io.helenus.gossip.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Wires what connects a node with other nodes: internode messaging, streaming and the storage port. If that port is
/// disabled, only the messenger exists, and never starts. Wired by the thread that starts the node; the accessors are
/// for any thread.
final class NodePeers implements NodeService {
    private static final long STREAMING_IDLE_SECONDS = 60;
    private static final long STREAMING_END_SECONDS = 5;

    private final OpenedNode opened;
    private final NodeOptions options;
    private final NodeParts parts;
    private final NodePorts ports;
    private final ScheduledExecutorService gossipThread;
    private final Timing timing;
    private final Messenger messenger;
    private boolean isAlone = true;
    private volatile @Nullable RangeMovements movements;
    private volatile @Nullable NodeInternode internode;

    NodePeers(OpenedNode opened, NodeParts parts, NodePorts ports) {
        this.opened = opened;
        this.parts = parts;
        this.ports = ports;
        options = opened.options();
        gossipThread = opened.environment().executors().scheduler("helenus-gossip");
        timing =
                opened.timing()
                        .withTimer(Timer.on(gossipThread))
                        .withWallClock(opened.clock()::systemMicros);
        MetadataService metadata = opened.agreed().service();
        messenger =
                new Messenger(
                        opened.agreed().self(), timing, metadata::messageEpoch, this::isMember);
        messenger.onStart(() -> metadata.connect(messenger, this::isUp));
        messenger.onStart(() -> opened.agreed().writeBarrier().connect(messenger));
    }

    /// Creates gossip and streaming. Nothing runs before [#listen].
    ///
    /// @param states what other services gossip
    /// @param listeners are notified when gossip finds a node up or down
    void wire(
            NodeContext node,
            LocalNode local,
            ViewBuildStatus viewBuilds,
            RepairService repairs,
            List<LocalState> states,
            List<GossipListener> listeners,
            LatencyPacer pacer,
            FailoverFence fence)
            throws IOException {
        NodeMetadata agreed = opened.agreed();
        node.hints().rules().paceWith(pacer::delayNanos);
        replayHints(node);
        if (options.settings().storagePort() == 0) {
            if (agreed.hasOthers()) {
                throw new IOException("A node in a cluster needs a storage_port, but it is 0");
            }
            return;
        }
        List<GossipListener> allListeners =
                new ArrayList<>(List.of(local.peerFacts(), newClusterEvents(node), node.health()));
        allListeners.addAll(listeners);
        HintBacklogs backlogs = newHintBacklogs(node);
        PeerTimeouts timeouts = agreed.writeBarrier().peerTimeouts();
        allListeners.addAll(List.of(backlogs, timeouts, ports.clockOffsets));
        ports.clockOffsets.onChange(() -> withGossip(GossipService::publish));
        viewBuilds.gossipWith(this::withGossip);
        List<LocalState> allStates = new ArrayList<>(states);
        allStates.addAll(List.of(node.health(), backlogs, timeouts, ports.clockOffsets));
        NodeInternode.Identity identity = newIdentity(node, local, viewBuilds, allStates);
        RangeMovements moves = newMovements(node, pacer);
        agreed.membership().movesRowsWith(moves, () -> NodeFollowUps.handOver(node));
        internode =
                new NodeInternode(
                        identity,
                        options.cluster(),
                        agreed,
                        opened.environment(),
                        options.metadataDirectory(),
                        gossipThread,
                        timing,
                        messenger,
                        fence,
                        List.copyOf(allListeners));
        moves.fetcher().compareWith(repairs::pull);
        moves.fetcher().reportBuiltViewsWith(viewBuilds::builtHere);
        moves.fetcher().checkVerificationWith(repairs::compareVerification);
        driveReplicationChanges(node, moves);
        isAlone = !agreed.hasOthers();
    }

    /// Messaging never starts on the last node of a cluster, which may still have hints for those that have left.
    private void replayHints(NodeContext node) {
        Runnable start = () -> node.hints().deliverWith(node.coordinator()::deliver);
        if (opened.agreed().hasOthers() || node.hints().isEmpty()) {
            messenger.onStart(start);
        } else {
            start.run();
        }
    }

    /// Does nothing on a node that does not gossip yet.
    private void withGossip(Consumer<GossipService> action) {
        NodeInternode others = internode;
        if (others != null && messenger.isStarted()) {
            var _ = others.gossip().thenAccept(action);
        }
    }

    private HintBacklogs newHintBacklogs(NodeContext node) {
        BackloggedHosts hosts = node.hints().backlogged();
        hosts.onChange(() -> withGossip(GossipService::publish));
        return new HintBacklogs(
                hosts::snapshot,
                node.coordinator().environment().replicas()::all,
                node.health(),
                node.nanoTime());
    }

    private DriverEvents newClusterEvents(NodeContext node) {
        DriverEvents events = new DriverEvents(node.schemas().hostId(), ports::publish);
        node.cluster().follow(events::changed);
        return events;
    }

    private NodeInternode.Identity newIdentity(
            NodeContext node,
            LocalNode local,
            ViewBuildStatus viewBuilds,
            List<LocalState> states) {
        return new NodeInternode.Identity(
                options.settings().clusterName(),
                LocalNode.PARTITIONER,
                Endpoint.of(options.addressForNodes()),
                node.schemas().hostId(),
                new NodeGossip(
                        local::info,
                        node.cluster()::epoch,
                        local::fileBytes,
                        node.disks(),
                        ports::acceptsClients,
                        viewBuilds::gossipState,
                        states,
                        node.nanoTime()));
    }

    private RangeMovements newMovements(NodeContext node, LatencyPacer pacer) throws IOException {
        ExecutorService workers =
                node.executors().onDemand("helenus-transfer", STREAMING_IDLE_SECONDS);
        parts.add(
                JOBS,
                "streaming threads",
                () -> {
                    workers.shutdown();
                    ExecutorFactory.awaitEnd(workers, STREAMING_END_SECONDS);
                });
        StreamingServices streaming =
                new StreamingServices(
                        new TransferEnvironment(
                                node.cluster(),
                                node.storage(),
                                workers,
                                node.timing(),
                                messenger,
                                node.isUp(),
                                opened.agreed().writeBarrier(),
                                options.cluster().streamBytesPerSecond(),
                                options.settings().freeSpaceMin(),
                                new StreamLimits(
                                        opened.environment().processors(),
                                        node.storage().options().heapBytes()),
                                node.disks(),
                                node.health(),
                                opened.compacting().coldOffload(),
                                pacer,
                                node.tasks()),
                        node.coordinator().sync(),
                        node.compactions(),
                        node.hints(),
                        node.replication().changeOrder,
                        node.metadataFiles());
        node.cluster().addListener(parts.add(JOBS, "streaming", streaming));
        movements = streaming.movements();
        return streaming.movements();
    }

    private void driveReplicationChanges(NodeContext node, RangeMovements moves) {
        NodeMetadata agreed = opened.agreed();
        ReplicationChangeDriver relocations =
                new ReplicationChangeDriver(
                        agreed.service(),
                        agreed.steps(),
                        opened.threads().requests().orElse(opened.threads().queuedWrites()),
                        opened.tasks().withTimer(agreed.timer()),
                        moves,
                        node.health());
        agreed.follow(relocations::changed);
        AutomaticReplicationDriver factors =
                new AutomaticReplicationDriver(
                        agreed.service(), opened.tasks().withTimer(agreed.timer()), node.health());
        agreed.follow(factors::changed);
    }

    /// Whether the node had no others to look for when it was wired.
    boolean isAlone() {
        return isAlone;
    }

    /// Opens the storage port, if there is one, and looks for the seeds.
    void listen(NodeContext node, StreamSecurity security) throws IOException {
        NodeInternode others = internode;
        if (others != null) {
            NodeStreams streams =
                    new NodeStreams(
                            node,
                            Objects.requireNonNull(movements)::dropsStaleRows,
                            security,
                            opened.threads().requests().budget(),
                            options.settings().freeSpaceMin());
            parts.add(INBOUND, "streams", streams);
            parts.add(INBOUND, "replica request handlers", ports.loops()::await);
            parts.add(MESSAGING, "messages", others);
            parts.add(MESSAGING, "led writes", () -> LeaderDrain.run(node, others::goodbye));
            InternodeTls tls =
                    ports.tls()
                            .internode(
                                    options.addressForNodes().getAddress(),
                                    node.cluster()::current);
            others.listen(
                    new InetSocketAddress(
                            options.settings().listenAddress(), options.settings().storagePort()),
                    ports.loops().sockets(tls),
                    streams::accept);
            others.discover();
        }
    }

    @Override
    public List<AdminRoute> routes(NodeControl control) {
        return new StreamRoutes(transfers()).routes();
    }

    @Override
    public List<VirtualTable> virtualTables() {
        Supplier<ClusterState> state = opened.agreed().service()::state;
        List<VirtualTable> tables = new ArrayList<>(InternodeTables.tables(this::internode, state));
        tables.add(GossipTable.of(this::internode, state));
        return tables;
    }

    @Override
    public void collect(MetricSnapshot out) {
        Transfers transfers = transfers();
        if (transfers != null) {
            new StreamingSource(transfers).collect(out);
        }
    }

    Messenger messenger() {
        return messenger;
    }

    @Nullable NodeInternode internode() {
        return internode;
    }

    @Nullable RangeMovements movements() {
        return movements;
    }

    @Nullable Transfers transfers() {
        RangeMovements moves = movements;
        return moves == null ? null : moves.fetcher();
    }

    boolean isUp(Endpoint other) {
        NodeInternode others = internode;
        return others != null && others.isUp(other);
    }

    private boolean isMember(Endpoint other) {
        NodeInternode others = internode;
        return others != null && others.isMember(other);
    }

    /// [NodeInternode] ends the thread earlier, if the storage port was opened.
    @Override
    public void close() {
        if (!gossipThread.isShutdown()) {
            gossipThread.shutdown();
        }
    }
}
