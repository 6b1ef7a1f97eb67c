package io.helenus.engine.node;

import static io.helenus.engine.node.service.ShutdownPhase.ADMIN;
import static io.helenus.engine.node.service.ShutdownPhase.CLIENTS;
import static io.helenus.engine.node.service.ShutdownPhase.CONSENSUS;
import static io.helenus.engine.node.service.ShutdownPhase.FLUSH;
import static io.helenus.engine.node.service.ShutdownPhase.JOBS;
import static io.helenus.engine.node.service.ShutdownPhase.REQUESTS;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.cluster.clock.ClockWatch;
import io.helenus.engine.cluster.disk.DiskMeter;
import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.cluster.gossip.GossipService;
import io.helenus.engine.cluster.gossip.LocalState;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.compaction.Compactions;
import io.helenus.engine.config.LiveSettings;
import io.helenus.engine.config.RedactedSettings;
import io.helenus.engine.config.Setting;
import io.helenus.engine.config.Settings;
import io.helenus.engine.maintenance.failover.FailoverFence;
import io.helenus.engine.maintenance.repair.RepairSettings;
import io.helenus.engine.maintenance.standby.StandbyNodes;
import io.helenus.engine.maintenance.topology.Membership;
import io.helenus.engine.maintenance.topology.RangeMovements;
import io.helenus.engine.node.access.NetworkAccess;
import io.helenus.engine.node.automation.AutomationSettings;
import io.helenus.engine.node.automation.NodeAutomation;
import io.helenus.engine.node.backup.BackupWiring;
import io.helenus.engine.node.backup.ClusterBackupSettings;
import io.helenus.engine.node.backup.NodeArchive;
import io.helenus.engine.node.backup.NodeAutoSnapshots;
import io.helenus.engine.node.backup.NodeColdStorage;
import io.helenus.engine.node.backup.NodeRestore;
import io.helenus.engine.node.clients.NodeClients;
import io.helenus.engine.node.dynamodb.NodeDynamo;
import io.helenus.engine.node.environment.NodeEnvironment;
import io.helenus.engine.node.environment.NodeFiles;
import io.helenus.engine.node.expiry.SnapshotExpiry;
import io.helenus.engine.node.maintenance.NodeActivation;
import io.helenus.engine.node.maintenance.NodeFollowUps;
import io.helenus.engine.node.maintenance.NodePacing;
import io.helenus.engine.node.maintenance.NodeRegions;
import io.helenus.engine.node.maintenance.NodeRepair;
import io.helenus.engine.node.maintenance.NodeViewBuilds;
import io.helenus.engine.node.monitoring.NodeHistory;
import io.helenus.engine.node.monitoring.NodeStatistics;
import io.helenus.engine.node.monitoring.StatementSettings;
import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.node.service.ClientService;
import io.helenus.engine.node.service.LocalNode;
import io.helenus.engine.node.service.NodeContext;
import io.helenus.engine.node.service.NodeParts;
import io.helenus.engine.node.service.NodeServices;
import io.helenus.engine.node.settings.NodeSettings;
import io.helenus.engine.node.threads.NodeThreads;
import io.helenus.engine.query.RequestHandler;
import io.helenus.engine.replication.changefeed.audit.ChangeAudit;
import io.helenus.engine.replication.changefeed.horizon.ChangeOrder;
import io.helenus.engine.replication.transaction.Transactions;
import io.helenus.engine.server.admin.service.AdminService;
import io.helenus.engine.server.admin.service.FailoverService;
import io.helenus.engine.server.admin.service.TaskStatusService;
import io.helenus.engine.server.admin.service.UpgradeService;
import io.helenus.engine.server.automation.DriverRingRefresh;
import io.helenus.engine.server.automation.HandoverStatus;
import io.helenus.engine.server.automation.RollbackRecovery;
import io.helenus.engine.server.automation.SafeStop;
import io.helenus.engine.server.diagnostics.DiagnosticsService;
import io.helenus.engine.server.history.HistoryService;
import io.helenus.engine.server.monitoring.DiskMonitor;
import io.helenus.engine.server.monitoring.Readiness;
import io.helenus.engine.server.monitoring.SafetyNotices;
import io.helenus.engine.server.monitoring.stalls.StallMetrics;
import io.helenus.engine.server.statements.StatementService;
import io.helenus.engine.server.tables.NodeCatalog;
import io.helenus.engine.server.tables.NodeVirtualTables;
import io.helenus.engine.server.tables.SystemTables;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.util.Preconditions;
import io.helenus.engine.util.budget.RequestBudget;
import io.helenus.engine.util.metrics.NodeMetrics;
import io.helenus.engine.util.metrics.registry.MetricRegistry;
import io.helenus.engine.util.metrics.registry.MetricSource;
import io.helenus.engine.util.statements.StatementStatistics;
import io.helenus.engine.util.throttle.LatencyPacer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One node: an ordered list of [NodeService]s on top of its storage and cluster metadata. Several may run in one JVM.
///
/// [OpenedNode] reads the disk, the constructor creates the services, and [#serve] opens the ports. Closing runs
/// each `ShutdownPhase`, and continues if a step fails. One thread starts and closes the node.
public final class Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    private final OpenedNode opened;
    private final NodeParts parts;
    private final NodePorts ports;
    private final NodeServices services;
    private final NodeContext node;
    private final NodeAccess access;
    private final NodePeers peers;
    private final LocalNode local;
    private final NodeStatistics statistics;
    private final StatementStatistics statements;
    private final NodeQueries queries;
    private final NodeRepair repair;
    private final RollbackRecovery rollback;
    private final NodeAdmin admin;
    private final SafeStop safeStop;
    private final NodeDynamo dynamo;
    private final ClusterBackupSettings backupSettings;
    private volatile @Nullable Readiness readiness;

    /// Starts a node on this machine's disks; returns when it serves requests.
    ///
    /// @param clock the time of writes and of expiry
    /// @throws RestartRequiredException if it has prepared its next start, and has to be started again
    /// @throws IOException if its files or addresses cannot be used; everything that was started has been closed
    public static Node start(NodeOptions options, Clock clock) throws IOException {
        return start(options, clock, NodeFiles.nio());
    }

    /// The same, on the given file systems.
    public static Node start(NodeOptions options, Clock clock, NodeFiles files) throws IOException {
        return start(options, NodeEnvironment.system(clock, files));
    }

    /// The same, in the given environment.
    public static Node start(NodeOptions configured, NodeEnvironment environment)
            throws IOException {
        var network = new NetworkAccess(configured.settings());
        network.requireAllowed();
        network.warnings().forEach(warning -> LOG.warn("{}", warning));
        NodeOptions options = new NodeFailover(configured, environment.files()).startOptions();
        NodeParts parts = new NodeParts();
        NodePorts ports = new NodePorts(options, environment, parts);
        OpenedNode opened = null;
        try {
            opened = OpenedNode.open(options, environment, parts, ports);
            new NodeFailover(options, environment.files())
                    .afterOpening(opened.agreed().service(), opened.stored().engine());
            Node started = new Node(opened, parts, ports, network.isOpen());
            started.serve();
            return started;
        } catch (IOException | RuntimeException | Error e) {
            shutDown(opened, parts, ports);
            if (opened != null) {
                opened.agreed().servingStop().requireServing(); // the cause, not its consequence
            }
            throw e;
        }
    }

    /// The list of services. They are prepared and started in this order, and stopped in the reverse.
    private Node(OpenedNode opened, NodeParts parts, NodePorts ports, boolean isOpen)
            throws IOException {
        this.opened = opened;
        this.parts = parts;
        this.ports = ports;
        NodeOptions options = opened.options();
        Settings settings = options.settings();
        NodeFiles files = opened.environment().files();
        NodeThreads threads = opened.threads();
        NodeStorage stored = opened.stored();
        services = new NodeServices(parts);

        // From a request to its replicas.
        access = services.add(REQUESTS, new NodeAccess(opened, ports.tls()));
        NodeHints hints = services.add(REQUESTS, NodeHints.open(opened, parts));
        NodeReplicas replicas = NodeReplicas.follow(opened.agreed(), options, threads.requests());
        NodeCatalog catalog = opened.schema().newCatalog(stored.engine(), replicas);
        peers = services.add(REQUESTS, new NodePeers(opened, parts, ports));
        DiskMeter disk = newDiskMeter();
        var replication =
                new NodeReplication(
                        opened, ports.loops(), peers, replicas, catalog, hints, disk.measure());
        node = services.add(REQUESTS, replication).context();
        services.add(REQUESTS, new DiskMonitor(node, disk));
        local = new LocalNode(options, node, ports::nativeAddress);
        services.add(REQUESTS, new SystemTables(node, local.virtualTables()));
        statistics = services.add(REQUESTS, new NodeStatistics(node, threads, ports::clients));
        services.add(REQUESTS, new StallMetrics(ports.loops().watchdog()));
        NodeMetrics metrics = statistics.metrics();
        statements =
                new StatementStatistics(
                        settings.get(StatementSettings.ENABLED), metrics.slowQueries());
        services.add(REQUESTS, new StatementService(node, statements, threads.storage()));
        var views = new NodeViewBuilds(node, catalog, local, threads.queuedWrites());
        services.add(REQUESTS, views);
        services.add(REQUESTS, new NodeFollowUps(node, views, stored.events()));
        var roles = access.roles().authorizer().roles();
        var restore =
                new NodeRestore(node, files, roles, options.dataDirectory(), stored.archive());
        parts.add(REQUESTS, "transactions", node.replication().transactions);
        var clients = new NodeClients(node, access.clientPermissions(), ports::clients);
        services.add(REQUESTS, clients);
        queries =
                new NodeQueries(
                        opened, node, catalog, access, clients, restore.service(), local, metrics);
        services.add(REQUESTS, queries);
        queries.guardrails().onChange(limits -> disk.setMaxBytes(limits.maxDiskBytes()));
        parts.add(FLUSH, "unlogged tables", stored::flushUnlogged);
        parts.add(CONSENSUS, "agreement", opened.agreed()::end);
        NodeUpkeep upkeep = new NodeUpkeep(threads, node.tasks());
        upkeep.watch(
                metrics, new ClockWatch(opened.clock()::systemMicros, node.nanoTime(), LOG::warn));
        upkeep.begin(node.storage(), opened.compacting(), stored.guard(), queries::saveTimestamp);

        // Background jobs and administration.
        LatencyPacer pacer = new LatencyPacer(node.nanoTime(), node.timer()::sleep);
        RepairSettings repairs = options.cluster().repair();
        repair = new NodeRepair(node, repairs, pacer, statistics.series(), peers::movements);
        services.add(JOBS, repair);
        rollback = services.add(JOBS, newRollbackRecovery());
        backupSettings = services.add(JOBS, new ClusterBackupSettings(node, files));
        var backups =
                services.add(JOBS, new BackupWiring(node, files.location(), stored.archive()));
        services.add(JOBS, restore);
        services.add(JOBS, new NodeAutoSnapshots(node));
        admin =
                new NodeAdmin(
                        opened, node, parts, peers, statistics, queries, access, services::notices);
        services.add(JOBS, admin);
        services.add(JOBS, new NodeActivation(node, peers::movements));
        services.add(JOBS, new NodeRegions(node, repair.service()));
        services.add(JOBS, new SnapshotExpiry(node, threads.storage()));
        services.add(JOBS, NodePacing.create(node, ports::clients, pacer));
        Membership membership = opened.agreed().membership();
        NodeAutomation automation = services.add(JOBS, new NodeAutomation(node, membership));
        services.add(JOBS, automation.newStatus());
        opened.agreed().entry().joinBy(automation.newAdmission(options.cluster()));
        FailoverFence fence = services.add(JOBS, newFailover(automation.standby())).fence();
        services.add(JOBS, automation.newBalancing(metrics.topPartitions()));
        if (settings.get(AutomationSettings.DRIVER_REFRESH)) {
            services.add(JOBS, new DriverRingRefresh(node, ports::server));
        }
        safeStop = services.add(JOBS, new SafeStop(node, automation.peers(), ports::server));
        addReports();
        StandbyNodes standby = automation.standby();
        var safety = services.add(JOBS, newSafetyNotices(isOpen));
        var handovers = services.add(JOBS, new HandoverStatus(node, this::freedByCleanup));
        List<LocalState> states = List.of(standby, safety, handovers);
        List<GossipListener> listeners =
                List.of(replicas, rollback, hints, node.disks(), standby, safety, handovers);
        peers.wire(node, local, views.status(), repair.service(), states, listeners, pacer, fence);
        services.add(JOBS, new NodeSettings(node, peers.transfers()));
        upkeep.finishBatches(node.coordinator(), transactions());
        services.add(JOBS, new NodeColdStorage(node, files, opened.compacting().coldOffload()));
        dynamo = services.add(JOBS, newDynamo(catalog, views, backups, restore));

        catalog.setVirtualTables(
                NodeVirtualTables.of(node.schemas()::current, services.virtualTables()));
        opened.prepared().restore(queries.processor()); // some read the virtual tables
    }

    /// The services that tell an operator about tasks, releases and the node's past.
    private void addReports() {
        services.add(JOBS, new TaskStatusService(node, () -> NodeFollowUps.rewinds(node)));
        services.add(JOBS, new UpgradeService(node));
        services.add(JOBS, newHistory());
        services.add(JOBS, newDiagnostics());
    }

    private long freedByCleanup() {
        RangeMovements movements = peers.movements();
        return movements == null ? 0 : movements.freedBytes();
    }

    private DiskMeter newDiskMeter() {
        Settings settings = opened.options().settings();
        return new DiskMeter(
                opened.stored().engine(),
                opened.compacting().compactions(),
                settings.dataDirectory(),
                opened.stored().budget(),
                settings.components().guardrails().maxDiskBytes(),
                settings.get(Setting.DISK_PROTECTION_ENABLED));
    }

    private NodeDynamo newDynamo(
            NodeCatalog catalog, NodeViewBuilds views, BackupWiring backups, NodeRestore restore) {
        var layer =
                new NodeDynamo.Queries(
                        catalog,
                        queries.processor(),
                        queries.guardrails(),
                        restore.service(),
                        backups::tableBackups,
                        requestBudget(),
                        views.status()::isComplete);
        return new NodeDynamo(node, layer, access.streamSecurity(), restore.service());
    }

    private FailoverService newFailover(StandbyNodes standby) {
        return new NodeFailover(opened.options(), opened.environment().files())
                .newService(node, opened.agreed(), standby);
    }

    private HistoryService newHistory() {
        MetricSource requests = out -> services.collectFrom(List.of(statistics, dynamo), out);
        return NodeHistory.create(node, requests, metrics().topPartitions());
    }

    private DiagnosticsService newDiagnostics() {
        return new DiagnosticsService(
                node, metrics().registry(), () -> RedactedSettings.text(liveSettings().current()));
    }

    private SafetyNotices newSafetyNotices(boolean isOpen) {
        boolean isPeriodic = node.settings().get(Setting.COMMITLOG_SYNC) == SyncMode.PERIODIC;
        return new SafetyNotices(node, isOpen, isPeriodic);
    }

    private RollbackRecovery newRollbackRecovery() throws IOException {
        return new RollbackRecovery(
                node,
                opened.counterShards(),
                opened.unsynced(),
                opened.agreed().restoreGuard(),
                peers::transfers);
    }

    /// Opens the ports, joins the cluster and starts the services.
    private void serve() throws IOException {
        NodeMetadata metadata = opened.agreed();
        services.prepare();
        ports.createClients(
                opened,
                access,
                queries.traced(),
                node.coordinator().environment().scheduler(),
                statements,
                dynamo.createServer(
                        ports.loops(),
                        statements,
                        ports.tls().clientPort("dynamodb_port"),
                        () -> Objects.requireNonNull(readiness).unreadyReason()));
        AdminService control = admin.newControl(local, ports.clients());
        exportMetrics(control);
        metadata.entry().beforeEntering(backupSettings::requireCurrent);
        boolean isJoining = metadata.entry().isJoining();
        if (isJoining) { // a bootstrap may take hours, and operators watch or abort it
            admin.listen(control, services, ports.clients(), statements);
        }
        if (!peers.isAlone()) { // serve no client before it is clear which nodes are there
            peers.listen(node, access.streamSecurity());
        }
        metadata.servingStop().requireServing();
        backupSettings.requireCurrent();
        rollback.awaitPeers();
        serveClients();
        metadata.serving(nativeAddress());
        if (peers.isAlone()) {
            peers.listen(node, access.streamSecurity());
        }
        services.start();
        control.beforeLeaving(safeStop::beforeLeaving);
        control.started();
        metadata.resumeOperations(node.health(), control::resumeDecommission);
        if (!isJoining) {
            admin.listen(control, services, ports.clients(), statements);
        }
        // A start that fails keeps the port open until JOBS, for the response to abortbootstrap.
        parts.add(ADMIN, "admin port", admin);
        access.awaitLogins(metadata.servingStop());
        metadata.servingStop().started(this::closePorts);
        safeStop.serving(control);
    }

    private void exportMetrics(AdminService control) {
        MetricRegistry registry = statistics.metrics().registry();
        registry.register(services::collect);
        registry.register(opened::collect);
        readiness =
                new Readiness(
                        control,
                        ports.clients() != null,
                        node.storage(),
                        opened.clock(),
                        opened.agreed().service().fence,
                        opened.agreed().servingStop()::reason);
        ports.monitoring().attach(registry, readiness, requestBudget());
    }

    private void serveClients() throws IOException {
        access.prepareLogins();
        ClientService clients = ports.clients();
        if (clients != null) {
            opened.stored().guard().serving(parts.add(CLIENTS, "native protocol server", clients));
            if (!cluster().state().hasDepartedInGroup(cluster().hostId())) {
                clients.start();
            }
        }
    }

    /// For a node that stops serving. The admin port stays open, so an embedded node can be examined.
    private void closePorts() {
        ClientService clients = ports.clients();
        if (clients != null) {
            clients.close();
        }
        NodeInternode internode = peers.internode();
        if (internode != null) {
            internode.close();
        }
    }

    /// Completes if the node has stopped serving because its data centre was failed over. Its owner then closes it and starts it
    /// again, on another thread.
    public CompletionStage<Void> restartDue() {
        return opened.agreed().servingStop().restartDue();
    }

    /// Gossip with other nodes, which begins now if it has not; for tests and tools in this process.
    public CompletionStage<GossipService> gossip() {
        NodeInternode internode =
                Preconditions.present(
                        peers.internode(), "Internode messaging is disabled (storage_port)");
        return internode.gossip();
    }

    /// For tests and tools in this process.
    public LiveSettings liveSettings() {
        return node.liveSettings();
    }

    /// For tests and tools in this process.
    public Messenger messenger() {
        return node.messenger();
    }

    /// Empty if the node does not archive; for tests and tools in this process.
    public Optional<NodeArchive> archive() {
        return Optional.ofNullable(opened.stored().archive());
    }

    public ClusterMetadata cluster() {
        return node.cluster();
    }

    /// Null if the native protocol server does not listen.
    public @Nullable InetSocketAddress nativeAddress() {
        return ports.nativeAddress();
    }

    /// Null if the node has no admin port.
    public @Nullable InetSocketAddress adminAddress() {
        return admin.address();
    }

    /// Null if the node has no metrics port.
    public @Nullable InetSocketAddress metricsAddress() {
        return ports.monitoring().address();
    }

    /// The DynamoDB API, which tests and tools in this process can call without its port.
    public NodeDynamo dynamo() {
        return dynamo;
    }

    /// Serves requests in this process.
    public RequestHandler requests() {
        return queries.processor();
    }

    /// For tests and tools in this process.
    public NodeClients clients() {
        return queries.clients();
    }

    public NodeMetrics metrics() {
        return statistics.metrics();
    }

    public RequestBudget requestBudget() {
        return opened.threads().requests().budget();
    }

    public ChangeOrder changeOrder() {
        return node.replication().changeOrder;
    }

    public ChangeAudit changeAudit() {
        return node.replication().changeAudit;
    }

    public Transactions transactions() {
        return node.replication().transactions;
    }

    public Compactions compactions() {
        return node.compactions();
    }

    /// For tests and tools in this process.
    public StorageEngine storage() {
        return node.storage();
    }

    @Override
    public void close() {
        try {
            if (opened.agreed().servingStop().reason() == null) {
                safeStop.beforeShutdown(
                        liveSettings().current().get(AutomationSettings.STOP_PERMIT_TIMEOUT));
            }
        } finally {
            shutDown(opened, parts, ports);
        }
    }

    /// @param opened null if the start failed while it read the disk
    private static void shutDown(@Nullable OpenedNode opened, NodeParts parts, NodePorts ports) {
        ports.monitoring().beginShutdown();
        if (opened != null) {
            opened.agreed().servingStop().close();
        }
        parts.close();
    }
}
