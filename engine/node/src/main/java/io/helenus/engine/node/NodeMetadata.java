package io.helenus.engine.node;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.MembershipChange;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.barrier.WriteBarrier;
import io.helenus.engine.cluster.health.ReplicaHealth;
import io.helenus.engine.cluster.identity.AddressAnnouncer;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.messaging.Timing;
import io.helenus.engine.cluster.metadata.MemberBalancer;
import io.helenus.engine.cluster.metadata.MetadataEnvironment;
import io.helenus.engine.cluster.metadata.MetadataService;
import io.helenus.engine.cluster.metadata.QuorumRecovery;
import io.helenus.engine.cluster.metadata.RestoreGuard;
import io.helenus.engine.cluster.placement.NodeTimeouts;
import io.helenus.engine.maintenance.topology.Membership;
import io.helenus.engine.maintenance.topology.OperationResumer;
import io.helenus.engine.maintenance.topology.Rebuild;
import io.helenus.engine.maintenance.topology.TopologyChangeDriver;
import io.helenus.engine.maintenance.topology.TopologyOperator;
import io.helenus.engine.node.environment.NodeEnvironment;
import io.helenus.engine.node.options.ClusterOptions;
import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.node.service.ServingStop;
import io.helenus.engine.node.threads.NodeThreads;
import io.helenus.engine.node.upgrade.UpgradeHold;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.server.admin.routes.RebuildRoutes;
import io.helenus.engine.server.admin.routes.TopologyRoutes;
import io.helenus.engine.server.schema.LocalMetadata;
import io.helenus.engine.server.tables.NodeVirtualTables;
import io.helenus.engine.storage.metadatalog.JoinMarker;
import io.helenus.engine.storage.metadatalog.MetadataFiles;
import io.helenus.engine.storage.metadatalog.MetadataHistory;
import io.helenus.engine.storage.metadatalog.MetadataLog;
import io.helenus.engine.storage.metadatalog.MetadataRecord;
import io.helenus.engine.storage.metadatalog.NodeIdentity;
import io.helenus.engine.storage.metadatalog.RestoreDetector;
import io.helenus.engine.storage.metadatalog.SchemaStore;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.threads.ExecutorFactory;
import io.helenus.gossip.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Wires the cluster metadata: the metadata log with its threads, and the topology operations on top of it. Any thread.
final class NodeMetadata implements LocalMetadata, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeMetadata.class);

    private static final long END_SECONDS = 10;

    private final NodeOptions options;
    private final MetadataLog log;
    private final JoinMarker joinMarker;
    private final MetadataHistory history;
    private final NodeIdentity identity;
    private final ScheduledExecutorService owner;
    private final Timer timer;
    private final BackgroundTasks tasks;
    private final ExecutorService applier;
    private final MetadataService service;
    private final LocalMember member;
    private final WriteBarrier writeBarrier;
    private final TopologyChangeDriver steps;
    private final Membership membership;
    private final Rebuild rebuild;
    private final ServingStop servingStop;
    private final RestoreGuard restoreGuard;
    private final AddressAnnouncer announcer;
    private final ClusterEntry entry;
    private final CompletableFuture<@Nullable ClusterState> stopped = new CompletableFuture<>();
    private volatile @Nullable String dataRefusal;

    private NodeMetadata(
            NodeOptions options,
            MetadataFiles files,
            MetadataLog log,
            MetadataHistory history,
            NodeIdentity identity,
            List<TableSchema> views,
            NodeEnvironment machine,
            Timing timing,
            BackgroundTasks tasks) {
        this.options = options;
        this.log = log;
        this.history = history;
        this.identity = identity;
        ExecutorFactory executors = machine.executors();
        joinMarker = new JoinMarker(files);
        owner = executors.scheduler("helenus-metadata");
        timer = Timer.on(owner);
        this.tasks = tasks.withTimer(timer);
        applier = executors.bounded("helenus-metadata-apply", 1, Integer.MAX_VALUE, 0);
        Consumer<String> prepare = new DirectoryParts(options, machine.files())::addKeyspace;
        service =
                new MetadataService(
                        log,
                        identity,
                        self(),
                        views,
                        options.cluster().agreement(),
                        new MetadataEnvironment(
                                owner, applier, timing.withTimer(timer), this.tasks, prepare));
        member = new LocalMember(options, identity, service, timing.random());
        servingStop = new ServingStop(files, this::leaveLog, options.death());
        service.whenForked(servingStop::stopAndBlockRestart);
        restoreGuard =
                new RestoreGuard(new RestoreDetector(options.metadataDirectory(), files), service);
        announcer = new AddressAnnouncer(service, member::joining, this.tasks, servingStop::stop);
        entry = new ClusterEntry(options, service, member, joinMarker, announcer, timer, stopped);
        writeBarrier =
                new WriteBarrier(
                        new NodeTimeouts(options.cluster().timeouts(), timing.nanoTime()),
                        this::peers,
                        service::isUp,
                        timer,
                        timing.nanoTime());
        steps =
                new TopologyChangeDriver(
                        service,
                        service.fence,
                        writeBarrier,
                        service::isUp,
                        timer,
                        timing.nanoTime());
        membership =
                new Membership(
                        service,
                        MembershipChange.join(identity.hostId(), entry::registration),
                        steps,
                        timer,
                        executors.virtualThreadPerTask("helenus-membership"),
                        service::isUp);
        rebuild =
                new Rebuild(
                        service,
                        membership::openFetch,
                        files,
                        service::isUp,
                        executors.virtualThreadPerTask("helenus-rebuild"));
    }

    WriteBarrier writeBarrier() {
        return writeBarrier;
    }

    private List<ClusterNode> peers() {
        ClusterState state = service.current();
        return state == null
                ? List.of()
                : state.nodes().values().stream()
                        .filter(node -> !node.hostId().equals(identity.hostId()))
                        .toList();
    }

    private void leaveLog() {
        boolean _ = stopped.complete(service.current());
        var _ = service.close();
    }

    /// Runs something on the thread that applies what was agreed on, and waits for it.
    @Override
    public void apply(Runnable change) {
        try {
            applier.submit(change).get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The node is shutting down", e);
        }
    }

    /// Reads the log. A node that has to ask nobody is a cluster when this returns; one with seeds is, if
    /// it was part of one before.
    ///
    /// @throws IOException if the directory cannot be read or is of another cluster
    static NodeMetadata open(
            NodeOptions options, NodeEnvironment machine, Timing timing, BackgroundTasks tasks)
            throws IOException {
        List<TableSchema> views = NodeVirtualTables.systemViews();
        RandomGenerator random = machine.random();
        MetadataFiles files = machine.files().metadata().in(options.metadataDirectory());
        ServingStop.requireUnblocked(files);
        MetadataLog log = MetadataLog.open(files, random);
        NodeMetadata made = null;
        try {
            MetadataHistory history = new MetadataHistory(log, views);
            NodeIdentity identity = LocalMember.identity(history.identity(), options, random);
            made =
                    new NodeMetadata(
                            options, files, log, history, identity, views, machine, timing, tasks);
            made.member.recordFirstStart(files, history, timing.wallMicros().getAsLong());
            made.begin();
            return made;
        } catch (IOException | RuntimeException e) {
            if (made == null) {
                log.close();
            } else {
                made.close();
            }
            throw e;
        }
    }

    private void begin() throws IOException {
        boolean wasAlone = !identity.tokens().isEmpty(); // of a release in which all nodes were
        if (!history.agreed().isEmpty()) {
            service.restore(history);
            requireNode();
            UpgradeHold.requireNoOldHold(options.settings(), service.state(), identity.hostId());
            member.requireSameLocation();
            restoreGuard.check();
            if (!joinMarker.isSet() && service.state().nodes().size() == 1) {
                entry.resumeAlone();
            }
        } else if (wasAlone || !hasOthers()) {
            create();
        } else if (history.identity() == null) {
            log.append(new MetadataRecord.Identity(identity));
        }
        service.addListener(restoreGuard);
        service.addListener(this::keepUp);
        dataRefusal = member.dataRefusal(service.current());
    }

    void balanceMembers(ReplicaHealth health) {
        MemberBalancer balancer =
                new MemberBalancer(
                        service,
                        health,
                        tasks,
                        service::isUp,
                        options.cluster().membership().replaceMemberAfter());
        follow(balancer::changed);
    }

    /// Passes on the present state, if there is one, and each later one.
    void follow(Consumer<ClusterState> follower) {
        service.addListener((_, after) -> follower.accept(after));
        ClusterState present = service.current();
        if (present != null) {
            follower.accept(present);
        }
    }

    /// Why tables of users are not served; null if they are.
    @Nullable String dataRefusal() {
        String stopped = servingStop.reason();
        return stopped == null ? dataRefusal : "This node has stopped serving: " + stopped;
    }

    RestoreGuard restoreGuard() {
        return restoreGuard;
    }

    /// Takes the node out of service.
    ServingStop servingStop() {
        return servingStop;
    }

    private void requireNode() throws IOException {
        if (service.state().node(identity.hostId()) != null) {
            joinMarker.clear();
        } else if (!joinMarker.isSet()) {
            throw new IOException(
                    ("Data directory %s belongs to node %s, which is not in cluster '%s' (any more). Keep a copy of it; a new"
                                    + " node needs an empty directory")
                            .formatted(
                                    options.dataDirectory(),
                                    identity.hostId(),
                                    options.settings().clusterName()));
        }
    }

    /// Makes a cluster of this node alone.
    void create() throws IOException {
        entry.found(history.schema());
    }

    ClusterEntry entry() {
        return entry;
    }

    // ---- who the node is

    @Override
    public MetadataService service() {
        return service;
    }

    Endpoint self() {
        return Endpoint.of(options.addressForNodes());
    }

    /// Tokens that this node owns, or will own.
    @Override
    public List<Long> tokens() {
        ClusterState state = service.current();
        ClusterNode node = state == null ? null : state.node(identity.hostId());
        return node == null ? List.of() : node.tokens();
    }

    /// A store with the schema that the log led to.
    @Override
    public SchemaStore newSchemaStore() {
        ClusterState state = service.current();
        return new SchemaStore(state == null ? history.schema() : state.schema());
    }

    @Override
    public List<MetadataHistory.Dropped> dropped(SchemaStore store) {
        return history.dropped(store.schema());
    }

    /// See [MetadataHistory#altered].
    List<MetadataHistory.Altered> altered() {
        return history.altered();
    }

    /// Whether there is another node, or may be. A new node that is its own only seed cannot be sure:
    /// it may have lost its data directory.
    @Override
    public boolean hasOthers() {
        ClusterState state = service.current();
        ClusterOptions cluster = options.cluster();
        return !cluster.seedNames().isEmpty()
                || cluster.seeds().stream().anyMatch(seed -> state == null || !seed.equals(self()))
                || (state != null && (state.nodes().size() > 1 || joinMarker.isSet()));
    }

    /// Clients are served at this address.
    void serving(@Nullable InetSocketAddress address) {
        member.serving(address);
        ClusterState state = service.current();
        if (state != null && state.nodes().size() > 1) {
            announcer.announce();
            membership.keepUp(state);
        }
    }

    /// For what moves rows.
    TopologyChangeDriver steps() {
        return steps;
    }

    @Override
    public Timer timer() {
        return timer;
    }

    /// Who comes and goes.
    Membership membership() {
        return membership;
    }

    /// From now on, resumes the topology operations that have lost their driver.
    void resumeOperations(ReplicaHealth health, LongFunction<CompletionStage<?>> decommission)
            throws IOException {
        rebuild.resume();
        follow(new OperationResumer(service, membership, tasks, health, decommission)::changed);
    }

    List<AdminRoute> routes(NodeControl node) {
        TopologyOperator operator = new TopologyOperator(service, membership, service::isUp);
        List<AdminRoute> routes = new ArrayList<>(new RebuildRoutes(node, rebuild).routes());
        routes.addAll(new TopologyRoutes(node, operator, new QuorumRecovery(service)).routes());
        return routes;
    }

    // ---- from then on

    private void keepUp(@Nullable ClusterState before, ClusterState after) {
        dataRefusal = member.dataRefusal(after);
        UUID hostId = identity.hostId();
        if (after.node(hostId) == null) {
            ClusterNode last = before == null ? null : before.node(hostId);
            if (last != null && membership.isDecommissioning()) {
                LOG.info("This node, {}, has left {}", hostId, after);
            } else if (last != null) {
                servingStop.stop(
                        ("Node %s was removed from cluster '%s'%s; to add it again, keep a copy of its data and start it with an"
                                        + " empty directory")
                                .formatted(
                                        hostId,
                                        after.name(),
                                        last.state() == NodeState.JOINING
                                                ? ": its bootstrap was aborted"
                                                : ""));
            }
            return;
        }
        try {
            joinMarker.clear();
        } catch (IOException e) {
            LOG.warn("Cannot delete the join marker; retrying at the next metadata change", e);
        }
        if (after.nodes().size() > 1) {
            announcer.announce();
        }
        membership.keepUp(after);
    }

    // ---- threads

    /// Agrees on nothing more, and carries out nothing more.
    void end() {
        NodeThreads.awaitStop(
                service.close(),
                END_SECONDS,
                e -> LOG.warn("Abandoning pending metadata proposals at shutdown", e));
        owner.shutdown();
        ExecutorFactory.awaitEnd(owner, END_SECONDS);
        applier.shutdown();
        ExecutorFactory.awaitEnd(applier, END_SECONDS);
    }

    boolean isShuttingDown() {
        return applier.isShutdown();
    }

    @Override
    public void close() throws IOException {
        end();
        log.close();
    }
}
