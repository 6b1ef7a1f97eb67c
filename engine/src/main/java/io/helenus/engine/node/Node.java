package io.helenus.engine.node;

import io.helenus.engine.activation.ActivationService;
import io.helenus.engine.admin.AdminRoute;
import io.helenus.engine.admin.AdminRoutes;
import io.helenus.engine.admin.GuardrailRoutes;
import io.helenus.engine.admin.RepairRoutes;
import io.helenus.engine.admin.StreamRoutes;
import io.helenus.engine.admin.TableSelection;
import io.helenus.engine.admin.ViewCheckRoutes;
import io.helenus.engine.admin.maintenance.GcStatistics;
import io.helenus.engine.admin.maintenance.LimitRoutes;
import io.helenus.engine.admin.maintenance.ProcessRoutes;
import io.helenus.engine.admin.maintenance.RangeRoutes;
import io.helenus.engine.admin.maintenance.SSTableRoutes;
import io.helenus.engine.admin.service.AdminService;
import io.helenus.engine.admin.service.ClusterViewSource;
import io.helenus.engine.admin.service.HotPartitionReport;
import io.helenus.engine.admin.service.PeerFacts;
import io.helenus.engine.admin.service.ViewBuildStatus;
import io.helenus.engine.admin.service.ViewCheckService;
import io.helenus.engine.auth.AuthTables;
import io.helenus.engine.budget.RequestBudget;
import io.helenus.engine.clock.ClockGuard;
import io.helenus.engine.clock.ClockWatch;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.gossip.GossipService;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.compaction.Compactions;
import io.helenus.engine.config.GuardrailSettings;
import io.helenus.engine.console.SlowQueryRoutes;
import io.helenus.engine.console.WebConsole;
import io.helenus.engine.coordinator.ChangeEvents;
import io.helenus.engine.coordinator.Coordinator;
import io.helenus.engine.guardrails.Guardrails;
import io.helenus.engine.hints.HintsOptions;
import io.helenus.engine.metadatalog.ViewBuildStore;
import io.helenus.engine.metrics.NodeMetrics;
import io.helenus.engine.monitoring.MetricsRoute;
import io.helenus.engine.monitoring.Readiness;
import io.helenus.engine.monitoring.sources.NodeSources;
import io.helenus.engine.node.backup.BackupWiring;
import io.helenus.engine.node.backup.NodeArchive;
import io.helenus.engine.node.backup.NodeColdStorage;
import io.helenus.engine.node.backup.NodeRestore;
import io.helenus.engine.node.backup.RestoreLocations;
import io.helenus.engine.node.monitoring.NodeMonitoring;
import io.helenus.engine.node.tables.IndexTableSource;
import io.helenus.engine.node.tables.MetricRows;
import io.helenus.engine.node.tables.NodeVirtualTables;
import io.helenus.engine.node.tables.PeerTableSource;
import io.helenus.engine.node.tables.RepairTableSource;
import io.helenus.engine.node.tables.SystemViewsSource;
import io.helenus.engine.node.tables.TableEstimates;
import io.helenus.engine.node.tables.TableMetricRows;
import io.helenus.engine.query.QueryProcessor;
import io.helenus.engine.query.RequestHandler;
import io.helenus.engine.query.TraceTables;
import io.helenus.engine.query.TracedRequests;
import io.helenus.engine.query.value.TimeUuids;
import io.helenus.engine.repair.service.RepairService;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.describe.DescribeAnswer;
import io.helenus.engine.schema.system.NodeInfo;
import io.helenus.engine.schema.system.NodeTables;
import io.helenus.engine.schema.system.PendingHintsTable;
import io.helenus.engine.schema.system.VirtualTables;
import io.helenus.engine.schemaservice.SchemaService;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.tracing.TraceSampling;
import io.helenus.engine.transaction.Transactions;
import io.helenus.engine.transfer.Transfers;
import io.helenus.engine.transport.NativeServer;
import io.helenus.engine.transport.ServerEvent;
import io.helenus.engine.view.build.LocalBaseRows;
import io.helenus.engine.view.build.ViewBuilds;
import io.helenus.gossip.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One node: everything between its data directory and its port. Several may live in one JVM.
///
/// Made, started and closed by one thread; the parts look after their own threads. Closing ends the
/// parts in the reverse order of their start, and goes on if one of them fails.
public final class Node implements AutoCloseable {
    /// For which the answer to a traced request waits until all replicas have the trace.
    private static final long TRACE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Logger LOG = LoggerFactory.getLogger(Node.class);
    static final String RELEASE_VERSION = "5.0.6";
    private static final String PARTITIONER = "org.apache.cassandra.dht.Murmur3Partitioner";
    private static final String CQL_VERSION = "3.4.7";
    private static final int PROTOCOL_VERSION = 5;

    private final NodeOptions options;
    private final NodeFiles files;
    private final LongSupplier nanoTime = System::nanoTime;
    private final ClockGuard clockGuard;
    private final LongSupplier wallMicros;
    private final NodeParts parts = new NodeParts();
    private final NodeLoops loops;
    private final NodeMonitoring monitoring;
    private final NodeTls tls;
    private final NodePeers peers;
    private final Guardrails guardrails;
    private final NodeRestore restore;
    private final PeerFacts peerFacts = new PeerFacts();
    private @Nullable QueryProcessor processor;
    private @Nullable StorageEngine storage;
    private @Nullable Transactions transactions;
    private @Nullable RequestBudget requestBudget;
    private @Nullable NodeCompaction compaction;
    private volatile @Nullable ClientService clients;
    private @Nullable NodeAccess access;
    private @Nullable NodeAdmin admin;
    private @Nullable BackupWiring backups;
    private @Nullable NodeColdStorage cold;
    private @Nullable NodeMetadata metadata;
    private @Nullable NodeArchive archive;
    private volatile @Nullable RepairService repairs;

    private Node(NodeOptions options, Clock clock, NodeFiles files) throws IOException {
        this.options = options;
        this.files = files;
        loops = new NodeLoops(options.transport());
        peers = new NodePeers(options, files, parts, nanoTime);
        monitoring = new NodeMonitoring(options);
        restore = new NodeRestore(files.storage(), options.dataDirectory());
        guardrails =
                new Guardrails(GuardrailSettings.parse(options.operations().settings()), nanoTime);
        tls = parts.add("TLS", new NodeTls(options.clientTls(), options.internodeTls(), nanoTime));
        LongSupplier given = () -> micros(clock.instant());
        // A clock that an application supplies, such as a test clock, is meant to differ.
        clockGuard =
                clock.equals(Clock.systemUTC())
                        ? ClockGuard.of(given, nanoTime)
                        : ClockGuard.trusting(given);
        wallMicros = clockGuard::micros;
    }

    private static long micros(Instant instant) {
        return Math.addExact(
                Math.multiplyExact(instant.getEpochSecond(), 1_000_000L),
                instant.getNano() / 1_000);
    }

    /// Starts a node; returns when it answers.
    ///
    /// @param clock tells the time of writes, and when things expire
    /// @throws IOException if its files or addresses cannot be used; what was started has been ended
    public static Node start(NodeOptions options, Clock clock) throws IOException {
        return start(options, clock, NodeFiles.nio());
    }

    /// The same, over the given file systems.
    public static Node start(NodeOptions options, Clock clock, NodeFiles files) throws IOException {
        Node node = new Node(options, clock, files);
        try {
            node.start();
        } catch (IOException | RuntimeException | Error e) {
            node.close();
            if (node.metadata != null) {
                node.metadata.servingStop().requireServing(); // the cause, not its consequence
            }
            throw e;
        }
        return node;
    }

    private void start() throws IOException {
        OpenedNode opened =
                OpenedNode.open(
                        options,
                        files,
                        parts,
                        loops,
                        monitoring,
                        nanoTime,
                        wallMicros,
                        this::publish);
        storage = opened.stored().engine();
        requestBudget = opened.threads().requests().budget();
        compaction = opened.compacting();
        metadata = opened.agreed();
        archive = opened.archive();
        access =
                parts.add(
                        "logins and audit log",
                        new NodeAccess(options, opened, tls, nanoTime, wallMicros));
        serve(opened);
        access().awaitLogins(opened.agreed().servingStop());
        opened.agreed().servingStop().started(this::closePorts);
    }

    /// For a node that stops serving. The admin port stays open, so an embedded node can be examined.
    private void closePorts() {
        ClientService service = clients;
        if (service != null) {
            service.close();
        }
        NodeInternode others = peers.internode();
        if (others != null) {
            others.close();
        }
    }

    private void serve(OpenedNode opened) throws IOException {
        NodeThreads threads = opened.threads();
        StorageEngine engine = opened.stored().engine();
        NodeCompaction compacting = opened.compacting();
        NodeMetadata agreed = opened.agreed();
        SchemaService definitions = opened.definitions();
        TimeUuids timeUuids = opened.timeUuids();
        ClusterViewSource cluster = newCluster(definitions, agreed, opened.stored());
        NodeMetrics metrics = newMetrics(engine, definitions);
        NodeHints handoff = openHints(threads, agreed, opened.random());
        SystemViewsSource views = newViews(threads, compacting, engine, metrics, handoff);
        ViewBuildStatus viewBuilds = newViewBuilds(opened, cluster);
        VirtualTables computed =
                newComputed(opened, cluster, metrics, handoff::rows, views, viewBuilds);
        NodeReplicas placed = NodeReplicas.follow(agreed, options, threads.requests());
        NodeCatalog tables =
                new NodeCatalog(
                        engine,
                        computed,
                        placed.replicas(),
                        definitions::current,
                        opened.functions());
        Coordinator coordinator =
                opened.stored()
                        .coordinator(
                                options.addressForNodes(),
                                definitions.hostId(),
                                clockGuard,
                                loops.timer(NodeThreads.timer(threads.ticks())),
                                placed.replicas(),
                                tables::stored,
                                placed,
                                handoff,
                                opened.scheduler());
        ViewCheckService checks = newViewChecks(coordinator, tables, definitions);
        QueryProcessor queries = newProcessor(opened, tables, coordinator, cluster, metrics);
        processor = queries;
        transactions = parts.add("transactions", coordinator.transactions());
        opened.prepared().restore(queries);
        opened.timestamps().continueIn(queries);
        parts.add("timestamps", () -> opened.timestamps().save(queries));
        parts.add("unlogged tables", opened.stored()::flushUnlogged);
        NodeUpkeep upkeep = new NodeUpkeep(threads);
        upkeep.watch(metrics, new ClockWatch(clockGuard::systemMicros, nanoTime, LOG::warn));
        upkeep.begin(engine, compacting, opened.guard(), () -> opened.timestamps().save(queries));
        parts.add("agreement", agreed::end);
        NodeRepair repairing = newRepair(opened, coordinator);
        NodeAdmin server = newAdmin(opened);
        ActivationService activation =
                new ActivationService(
                        agreed.service(),
                        coordinator,
                        handoff.hints(),
                        NodeThreads.virtualThreadPerTask("helenus-activation"));
        boolean alone =
                startInternode(opened, placed, handoff, coordinator, viewBuilds, activation);
        upkeep.finishBatches(coordinator);
        upkeep.moveColdSSTables(newColdStorage(opened, metrics));
        startViewBuilds(opened, coordinator, viewBuilds, checks);
        TraceSampling sampling = new TraceSampling(opened.random());
        newClients(opened, newTraced(queries, definitions, threads, timeUuids, sampling));
        AdminService control = newAdminService(server, opened, cluster, viewBuilds, coordinator);
        monitor(opened, control, metrics, views, handoff, coordinator);
        Supplier<List<AdminRoute>> routes =
                () ->
                        Stream.concat(
                                        adminRoutes(
                                                control, opened, metrics, handoff, views, sampling,
                                                checks)
                                                .stream(),
                                        maintenanceRoutes(control, opened, coordinator))
                                .toList();
        boolean isJoining = agreed.isJoining();
        if (isJoining) { // a bootstrap may take hours, and operators watch or abort it
            listenForAdmin(server, routes, control, threads);
        }
        if (!alone) {
            listenForNodes(opened, coordinator); // and serve nobody before it is clear who is there
        }
        agreed.servingStop().requireServing();
        serveClients(opened.guard());
        agreed.serving(nativeAddress());
        if (alone) {
            listenForNodes(opened, coordinator);
        }
        repairing.start(handoff.hints(), parts);
        parts.add("restores", restore).begin();
        activation.start();
        control.started();
        agreed.resumeOperations(control::resumeDecommission);
        if (!isJoining) {
            listenForAdmin(server, routes, control, threads);
        }
        parts.moveLast(server);
    }

    private NodeAdmin newAdmin(OpenedNode opened) {
        backups =
                parts.add(
                        "backups",
                        new BackupWiring(
                                files.location(),
                                opened.archive(),
                                opened.agreed().service(),
                                opened.stored().engine(),
                                peers::isUp,
                                NodeThreads.timer(opened.threads().ticks())));
        NodeAdmin server = parts.add("administration", new NodeAdmin());
        admin = server;
        return server;
    }

    private void monitor(
            OpenedNode opened,
            AdminService control,
            NodeMetrics metrics,
            SystemViewsSource views,
            NodeHints handoff,
            Coordinator coordinator) {
        StorageEngine engine = opened.stored().engine();
        metrics.registry().register(opened.events());
        if (archive != null) {
            metrics.registry().register(archive.archiver()::collect);
        }
        Objects.requireNonNull(backups).start(metrics.registry());
        metrics.registry().register(opened.scheduler()::collect);
        monitoring.attach(
                new NodeSources.Components(
                        control,
                        opened.agreed().service(),
                        engine,
                        options.dataDirectory(),
                        options.commitLog().directory(),
                        opened.compacting().compactions(),
                        metrics,
                        views,
                        clients,
                        handoff.hints(),
                        peers.transfers(),
                        Objects.requireNonNull(repairs),
                        coordinator.paxosStatistics(),
                        coordinator.transactions().statistics(),
                        coordinator.changeOrder(),
                        wallMicros),
                new Readiness(
                        control,
                        clients != null,
                        engine,
                        clockGuard,
                        opened.agreed().servingStop()::reason));
    }

    private static void startViewBuilds(
            OpenedNode opened,
            Coordinator coordinator,
            ViewBuildStatus viewBuilds,
            ViewCheckService checks)
            throws IOException {
        StorageEngine engine = opened.stored().engine();
        viewBuilds.begin(
                opened.agreed().service(),
                opened.definitions()::current,
                new LocalBaseRows(engine, coordinator));
        viewBuilds.finishTruncations(engine.tables());
        opened.events()
                .whenImported(table -> {
                    viewBuilds.imported(table);
                    checks.imported(table);
                });
    }

    private NodeColdStorage newColdStorage(OpenedNode opened, NodeMetrics metrics) {
        NodeColdStorage made =
                new NodeColdStorage(
                        files,
                        opened.stored().engine(),
                        opened.agreed().service(),
                        opened.compacting().compactions(),
                        nanoTime,
                        wallMicros);
        cold = parts.add("cold storage", made);
        metrics.registry().register(made::collect);
        return made;
    }

    private NodeRepair newRepair(OpenedNode opened, Coordinator coordinator) throws IOException {
        NodeRepair made =
                new NodeRepair(
                        opened,
                        options.cluster(),
                        files.metadata().in(OpenedNode.metadataDirectory(options)),
                        coordinator,
                        nanoTime);
        repairs = made.service();
        return parts.add("repair", made);
    }

    private VirtualTables newComputed(
            OpenedNode opened,
            ClusterViewSource cluster,
            NodeMetrics metrics,
            Supplier<List<PendingHintsTable.Row>> hints,
            SystemViewsSource views,
            ViewBuildStatus viewBuilds) {
        StorageEngine engine = opened.stored().engine();
        SchemaService definitions = opened.definitions();
        IndexTableSource indexes = new IndexTableSource(definitions::current, engine);
        return NodeVirtualTables.of(
                definitions::current,
                clusterInfo(),
                () -> local(definitions),
                cluster::peers,
                opened.prepared()::rows,
                opened.compacting().virtualTables(indexes::tasks),
                views,
                () -> TableMetricRows.all(engine, metrics),
                engine.snapshots(),
                hints,
                new TableEstimates(
                                engine,
                                definitions::current,
                                opened.agreed().service()::current,
                                definitions.hostId(),
                                options.datacenter())
                        ::rows,
                Stream.of(
                                indexes.virtualTables(),
                                new RepairTableSource(() -> repairs).tables(),
                                restore.virtualTables(),
                                new MetricRows(metrics.registry()).tables(),
                                new HotPartitionReport(
                                                metrics.topPartitions(), definitions::current)
                                        .virtualTables(),
                                AuthTables.of(
                                        access().roles().authorizer().roles()::catalog,
                                        definitions::current),
                                viewBuilds.virtualTables(definitions.current()),
                                new PeerTableSource(
                                                peers::internode, opened.agreed().service()::state)
                                        .tables())
                        .flatMap(List::stream)
                        .toList());
    }

    private ViewBuildStatus newViewBuilds(OpenedNode opened, ClusterViewSource cluster)
            throws IOException {
        NodeThreads threads = opened.threads();
        ViewBuildStore store =
                new ViewBuildStore(
                        files.metadata().in(OpenedNode.metadataDirectory(options)),
                        opened.random());
        ViewBuilds builds =
                new ViewBuilds(
                        store,
                        threads.queuedWrites(),
                        NodeThreads.timer(threads.ticks()),
                        nanoTime);
        return new ViewBuildStatus(
                parts.add("materialized view builds", builds),
                opened.definitions().hostId(),
                cluster::view,
                peerFacts,
                seen -> peers.epochOf(seen.node().endpoint()));
    }

    private ViewCheckService newViewChecks(
            Coordinator coordinator, NodeCatalog tables, SchemaService definitions) {
        return new ViewCheckService(
                coordinator,
                tables::stored,
                definitions::current,
                NodeThreads.virtualThreadPerTask("helenus-view-check"),
                wallMicros);
    }

    private TracedRequests newTraced(
            QueryProcessor queries,
            SchemaService definitions,
            NodeThreads threads,
            TimeUuids timeUuids,
            TraceSampling sampling) {
        TraceTables tables =
                new TraceTables(
                        queries,
                        timeUuids,
                        options.addressForNodes(),
                        definitions::requireTraces,
                        threads.requests().orElse(threads.queuedWrites()),
                        answer ->
                                NodeThreads.timer(threads.ticks()).after(TRACE_NANOS_MAX, answer));
        return new TracedRequests(queries, tables, timeUuids, nanoTime, wallMicros, sampling);
    }

    private NodeHints openHints(NodeThreads threads, NodeMetadata agreed, SecureRandom random)
            throws IOException {
        HintsOptions wanted = options.cluster().hints();
        Path directory = options.dataDirectory().resolve(wanted.directory()).normalize();
        boolean isTaken =
                directory.startsWith(options.dataDirectory().normalize())
                        || directory.equals(options.commitLog().directory().normalize());
        if (!isTaken) {
            DataDirectory.requireNotWithinAnother(directory, options.dataDirectory());
            parts.add("hints directory", DataDirectory.open(directory));
        }
        return parts.add(
                "hints",
                NodeHints.open(
                        wanted.in(directory),
                        files.storage(),
                        NodeThreads.timer(threads.ticks()),
                        nanoTime,
                        wallMicros,
                        random,
                        agreed.service()));
    }

    private NodeMetrics newMetrics(StorageEngine engine, SchemaService definitions) {
        NodeMetrics metrics =
                new NodeMetrics(
                        () -> engine.tables().stream().map(TableStore::metrics),
                        TimeUnit.NANOSECONDS.toMicros(
                                options.operations().slowQueryTimeout().toNanos()),
                        nanoTime);
        metrics.registry()
                .register(new HotPartitionReport(metrics.topPartitions(), definitions::current));
        return metrics;
    }

    private SystemViewsSource newViews(
            NodeThreads threads,
            NodeCompaction compacting,
            StorageEngine engine,
            NodeMetrics metrics,
            NodeHints handoff) {
        return new SystemViewsSource(
                options.operations().settings(),
                threads,
                compacting,
                engine,
                metrics,
                handoff.hints(),
                () -> clients);
    }

    private void newClients(OpenedNode opened, TracedRequests requests) {
        InetSocketAddress address = options.nativeAddress();
        if (address != null) {
            clients =
                    new ClientService(
                            options.transport(),
                            tls.clientPort("native_transport_port"),
                            loops,
                            opened.threads().requests(),
                            access().audited(requests),
                            access().authenticator(),
                            opened.scheduler(),
                            address);
        }
    }

    private void serveClients(FailureGuard guard) throws IOException {
        access().prepareLogins();
        ClientService service = clients;
        if (service != null) {
            guard.serving(parts.add("native protocol server", service));
            service.start();
        }
    }

    private QueryProcessor newProcessor(
            OpenedNode opened,
            NodeCatalog tables,
            Coordinator coordinator,
            ClusterViewSource cluster,
            NodeMetrics metrics) {
        return new QueryProcessor(
                opened.definitions(),
                tables,
                access().roles(),
                restore.open(
                        new RestoreLocations(
                                files.location(), files.encryption(), opened.stored().engine()),
                        opened.archive(),
                        opened.agreed().service(),
                        opened.definitions(),
                        coordinator),
                coordinator,
                opened.prepared(),
                new DescribeAnswer.Cluster(
                        options.clusterName(),
                        "Murmur3Partitioner",
                        options.cluster().snitch(),
                        cluster::replicasByToken),
                opened.timeUuids(),
                wallMicros,
                options.preparedMax(),
                options.operations().readLimits(),
                options.operations().batchLimits(),
                guardrails,
                options.addressForNodes(),
                metrics);
    }

    /// Nothing runs yet.
    ///
    /// @return whether it looks for no other nodes
    private boolean startInternode(
            OpenedNode opened,
            NodeReplicas placed,
            NodeHints handoff,
            Coordinator coordinator,
            ViewBuildStatus viewBuilds,
            ActivationService activation)
            throws IOException {
        NodeMetadata agreed = opened.agreed();
        SchemaService definitions = opened.definitions();
        if (options.storagePort() == 0) {
            if (agreed.hasOthers()) {
                throw new IOException("A node in a cluster needs a storage_port, but it is 0");
            }
            return true;
        }
        ClusterEvents clusterEvents = new ClusterEvents(definitions.hostId(), this::publish);
        ClusterState known = agreed.service().current();
        if (known != null) {
            clusterEvents.changed(known);
        }
        agreed.service().addListener((_, after) -> clusterEvents.changed(after));
        NodeInternode.Identity identity =
                new NodeInternode.Identity(
                        options.clusterName(),
                        PARTITIONER,
                        Endpoint.of(options.addressForNodes()),
                        definitions.hostId(),
                        new NodeGossip(
                                () -> local(definitions),
                                agreed.service()::epoch,
                                opened.stored().engine(),
                                () -> nativeAddress() != null,
                                viewBuilds::unbuilt,
                                nanoTime));
        peers.wire(
                opened,
                coordinator,
                handoff,
                Objects.requireNonNull(repairs),
                identity,
                clockGuard::systemMicros,
                List.of(peerFacts, clusterEvents, placed, handoff),
                messages -> {
                    Objects.requireNonNull(admin).connect(messages);
                    Objects.requireNonNull(backups).connect(messages);
                    activation.connect(
                            messages, Objects.requireNonNull(peers.transfers()).throttle());
                    restore.connect(messages, peers::isUp);
                });
        return !agreed.hasOthers();
    }

    private void listenForNodes(OpenedNode opened, Coordinator coordinator) throws IOException {
        peers.listen(opened, coordinator, loops, tls, access().streamSecurity());
    }

    /// Gossip with other nodes, which begins now if it has not; for tests and tools in this process.
    public CompletionStage<GossipService> gossip() {
        NodeInternode others = peers.internode();
        if (others == null) {
            throw new IllegalStateException("Internode messaging is disabled (storage_port)");
        }
        return others.gossip();
    }

    /// Empty if the node does not archive; for tests and tools in this process.
    public Optional<NodeArchive> archive() {
        return Optional.ofNullable(archive);
    }

    /// What this node's cluster agrees on.
    public ClusterMetadata cluster() {
        if (metadata == null) {
            throw new IllegalStateException("The node is not started");
        }
        return metadata.service();
    }

    private AdminService newAdminService(
            NodeAdmin server,
            OpenedNode opened,
            ClusterViewSource cluster,
            ViewBuildStatus viewBuilds,
            Coordinator coordinator) {
        return new AdminService(
                options.clusterName(),
                opened.stored().engine(),
                opened.events()::failures,
                () -> local(opened.definitions()),
                cluster,
                clients,
                opened.agreed().service(),
                opened.agreed().membership(),
                peers.movements(),
                peers.internode(),
                viewBuilds::statuses,
                new ChangeEvents(coordinator),
                server.workers(),
                NodeThreads.virtualThreadPerTask("helenus-repair"),
                wallMicros);
    }

    private void listenForAdmin(
            NodeAdmin server,
            Supplier<List<AdminRoute>> routes,
            AdminService control,
            NodeThreads threads)
            throws IOException {
        InetSocketAddress address = options.operations().adminAddress();
        if (address != null) {
            ClientService service = clients;
            WebConsole console =
                    new WebConsole(
                            service == null ? () -> null : service::handler,
                            threads.requests(),
                            threads.requests().budget(),
                            nanoTime);
            server.listen(
                    address,
                    options.transport().transport(),
                    access().adminGuard(),
                    routes.get(),
                    control,
                    console);
        }
    }

    private List<AdminRoute> adminRoutes(
            AdminService control,
            OpenedNode opened,
            NodeMetrics metrics,
            NodeHints handoff,
            SystemViewsSource views,
            TraceSampling sampling,
            ViewCheckService checks) {
        Supplier<Schema> schema = opened.definitions()::current;
        StorageEngine engine = opened.stored().engine();
        return Stream.of(
                        AdminRoutes.of(
                                control,
                                schema,
                                engine,
                                opened.compacting().compactions(),
                                metrics,
                                handoff.hints(),
                                sampling,
                                views::pools,
                                NodeThreads.timer(opened.threads().ticks()),
                                () -> wallMicros.getAsLong() / 1_000),
                        NodeEncryption.routes(files, options, engine),
                        access().routes(),
                        Objects.requireNonNull(backups).routes(),
                        restore.routes(),
                        Objects.requireNonNull(cold).routes(),
                        new MetricsRoute(metrics.registry()).routes(),
                        SlowQueryRoutes.of(metrics.slowQueries()),
                        new GuardrailRoutes(guardrails, GuardrailSettings::parse).routes(),
                        new ViewCheckRoutes(schema, checks).routes(),
                        new HotPartitionReport(metrics.topPartitions(), schema).routes(),
                        opened.agreed().routes(control),
                        new StreamRoutes(peers.transfers()).routes(),
                        new RepairRoutes(control, schema, engine, Objects.requireNonNull(repairs))
                                .routes())
                .flatMap(Collection::stream)
                .toList();
    }

    private Stream<AdminRoute> maintenanceRoutes(
            AdminService control, OpenedNode opened, Coordinator coordinator) {
        Transfers transfers = peers.transfers();
        ClusterOptions cluster = options.cluster();
        TableSelection tables =
                new TableSelection(opened.definitions()::current, opened.stored().engine());
        return Stream.of(
                        new SSTableRoutes(tables, opened.compacting().compactions()).routes(),
                        new LimitRoutes(
                                        coordinator.replicaClient(),
                                        cluster.timeouts(),
                                        transfers == null ? null : transfers.throttle())
                                .routes(),
                        new RangeRoutes(control).routes(),
                        new ProcessRoutes(
                                        parts.add("GC statistics", new GcStatistics()),
                                        cluster.seedsOtherThan(opened.agreed().self()))
                                .routes())
                .flatMap(Collection::stream);
    }

    private ClusterViewSource newCluster(
            SchemaService definitions, NodeMetadata agreed, NodeStorage stored) {
        return new ClusterViewSource(
                agreed.service()::state,
                peerFacts,
                peers::epochOf,
                () -> local(definitions),
                () -> nativeAddress() != null,
                stored::fileBytes,
                options.cluster().snitch(),
                PARTITIONER);
    }

    private NodeTables.ClusterInfo clusterInfo() {
        return new NodeTables.ClusterInfo(
                options.clusterName(),
                PARTITIONER,
                CQL_VERSION,
                PROTOCOL_VERSION,
                (int) (wallMicros.getAsLong() / 1_000_000L));
    }

    private NodeInfo local(SchemaService definitions) {
        InetSocketAddress forNodes = options.addressForNodes();
        InetSocketAddress wanted = options.nativeAddress();
        InetSocketAddress listening = nativeAddress();
        int port = listening != null ? listening.getPort() : 0;
        return new NodeInfo(
                definitions.hostId(),
                options.datacenter(),
                options.rack(),
                forNodes.getAddress(),
                forNodes.getPort(),
                options.listenAddress(),
                options.storagePort(),
                wanted == null
                        ? forNodes.getAddress()
                        : options.addressForClients(wanted).getAddress(),
                port,
                definitions.tokens().stream().map(String::valueOf).toList(),
                RELEASE_VERSION,
                definitions.current().version());
    }

    private void publish(ServerEvent event) {
        ClientService service = clients;
        if (service != null) {
            service.publish(event);
        }
    }

    /// Where clients connect; null if there is no native protocol server.
    public @Nullable InetSocketAddress nativeAddress() {
        ClientService service = clients;
        NativeServer server = service == null ? null : service.server();
        return server == null ? null : server.address();
    }

    /// Where it is administered; null if it does not listen for that.
    public @Nullable InetSocketAddress adminAddress() {
        return admin == null ? null : admin.address();
    }

    /// Where it serves metrics and probes; null if it does not.
    public @Nullable InetSocketAddress metricsAddress() {
        return monitoring.address();
    }

    private NodeAccess access() {
        if (access == null) {
            throw new IllegalStateException("The node is not started");
        }
        return access;
    }

    /// Serves requests in this process.
    public RequestHandler requests() {
        if (processor == null) {
            throw new IllegalStateException("The node is not started");
        }

        return processor;
    }

    public RequestBudget requestBudget() {
        return Objects.requireNonNull(requestBudget);
    }

    public Transactions transactions() {
        return Objects.requireNonNull(transactions);
    }

    /// The node's compactions.
    public Compactions compactions() {
        if (compaction == null) {
            throw new IllegalStateException("The node is not started");
        }
        return compaction.compactions();
    }

    /// The node's storage, for tests and tools in this process.
    public StorageEngine storage() {
        if (storage == null) {
            throw new IllegalStateException("The node is not started");
        }
        return storage;
    }

    @Override
    public void close() {
        monitoring.beginShutdown();
        if (metadata != null) {
            metadata.servingStop().close();
        }
        parts.close();
    }
}
