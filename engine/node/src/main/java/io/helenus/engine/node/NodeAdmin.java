package io.helenus.engine.node;

import static io.helenus.engine.node.service.ShutdownPhase.JOBS;

import io.helenus.engine.config.LiveSettings;
import io.helenus.engine.maintenance.streaming.Transfers;
import io.helenus.engine.node.access.ConsoleSettings;
import io.helenus.engine.node.environment.NodeEncryption;
import io.helenus.engine.node.monitoring.NodeStatistics;
import io.helenus.engine.node.options.ClusterOptions;
import io.helenus.engine.node.service.ClientService;
import io.helenus.engine.node.service.LocalNode;
import io.helenus.engine.node.service.NodeContext;
import io.helenus.engine.node.service.NodeParts;
import io.helenus.engine.node.service.NodeServices;
import io.helenus.engine.node.threads.NodeThreads;
import io.helenus.engine.node.threads.RequestThreads;
import io.helenus.engine.replication.followup.FollowUps;
import io.helenus.engine.server.NodeService;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.AdminServer;
import io.helenus.engine.server.admin.ConsoleSessions;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.server.admin.PartitionKeyGuard;
import io.helenus.engine.server.admin.TableSelection;
import io.helenus.engine.server.admin.routes.CompactionRoutes;
import io.helenus.engine.server.admin.routes.DamageRoutes;
import io.helenus.engine.server.admin.routes.GcStatistics;
import io.helenus.engine.server.admin.routes.GossipRoutes;
import io.helenus.engine.server.admin.routes.HintRoutes;
import io.helenus.engine.server.admin.routes.ImportRoutes;
import io.helenus.engine.server.admin.routes.IndexRoutes;
import io.helenus.engine.server.admin.routes.LimitRoutes;
import io.helenus.engine.server.admin.routes.LoggingRoutes;
import io.helenus.engine.server.admin.routes.MembershipRoutes;
import io.helenus.engine.server.admin.routes.MetricsRoutes;
import io.helenus.engine.server.admin.routes.NodeRoutes;
import io.helenus.engine.server.admin.routes.ProcessRoutes;
import io.helenus.engine.server.admin.routes.RangeRoutes;
import io.helenus.engine.server.admin.routes.RingRoutes;
import io.helenus.engine.server.admin.routes.RouteIndex;
import io.helenus.engine.server.admin.routes.SSTableRoutes;
import io.helenus.engine.server.admin.routes.SettingComparison;
import io.helenus.engine.server.admin.routes.SnapshotRoutes;
import io.helenus.engine.server.admin.routes.TableRoutes;
import io.helenus.engine.server.admin.routes.TracingRoutes;
import io.helenus.engine.server.admin.service.AdminService;
import io.helenus.engine.server.console.ClusterCollector;
import io.helenus.engine.server.console.ManualSite;
import io.helenus.engine.server.console.WebConsole;
import io.helenus.engine.server.monitoring.sources.ClusterSource;
import io.helenus.engine.util.metrics.NodeMetrics;
import io.helenus.engine.util.statements.StatementStatistics;
import io.helenus.engine.util.threads.ExecutorFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The admin server with its worker threads, and the routes that belong to no other service. Used by the thread that
/// starts and closes the node.
final class NodeAdmin implements NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAdmin.class);
    private static final int WORKERS = 4;
    private static final int QUEUE = 256;
    private static final long IDLE_SECONDS = 10;
    private static final long END_SECONDS = 10;

    private final OpenedNode opened;
    private final NodeContext node;
    private final NodeParts parts;
    private final NodePeers peers;
    private final NodeStatistics statistics;
    private final NodeQueries queries;
    private final NodeAccess access;
    private final PartitionKeyGuard keys;
    private final Supplier<List<String>> notices;
    private final ExecutorService workers;
    private final ClusterCollector collector;
    private @Nullable AdminServer server;

    NodeAdmin(
            OpenedNode opened,
            NodeContext node,
            NodeParts parts,
            NodePeers peers,
            NodeStatistics statistics,
            NodeQueries queries,
            NodeAccess access,
            Supplier<List<String>> notices) {
        this.notices = notices;
        this.opened = opened;
        this.node = node;
        this.parts = parts;
        this.peers = peers;
        this.statistics = statistics;
        this.queries = queries;
        this.access = access;
        keys = new PartitionKeyGuard(node.schemas()::current, access.roles().authorizer());
        workers = node.executors().bounded("helenus-admin", WORKERS, QUEUE, IDLE_SECONDS);
        collector = new ClusterCollector(workers, node.peers());
    }

    /// Creates what carries out drain, decommission and the other commands for the whole node; after [NodePeers#wire].
    AdminService newControl(LocalNode local, @Nullable ClientService clients) {
        AdminService control =
                new AdminService(
                        node.storage(),
                        local::info,
                        local.cluster(),
                        clients,
                        node.cluster(),
                        opened.agreed().membership(),
                        peers.internode(),
                        workers,
                        node.wallMicros());
        statistics.metrics().registry().register(new ClusterSource(control, node.cluster()));
        statistics.metrics().registry().register(node.messenger().traffic());
        return control;
    }

    @Override
    public List<AdminRoute> routes(NodeControl control) {
        TableSelection tables = new TableSelection(node.schemas()::current, node.storage());
        NodeMetrics metrics = statistics.metrics();
        LongSupplier wallMillis = () -> node.wallMicros().getAsLong() / 1_000;
        ClusterOptions cluster = opened.options().cluster();
        FollowUps work = node.followUps();
        Transfers transfers = peers.transfers();
        LiveSettings settings = node.liveSettings();
        return Stream.of(
                        new NodeRoutes(
                                        control,
                                        node.storage(),
                                        tables,
                                        opened.stored().events()::failures,
                                        peers.movements())
                                .routes(),
                        new RingRoutes(control, notices).routes(),
                        new GossipRoutes(control, node.replication().calls.readRepairs()::sum)
                                .routes(),
                        new MembershipRoutes(control).routes(),
                        new SnapshotRoutes(node.storage(), tables, wallMillis, settings).routes(),
                        new ImportRoutes(control, node.storage(), tables, work).routes(),
                        new TableRoutes(
                                        node.storage(),
                                        node.compactions(),
                                        tables,
                                        metrics,
                                        wallMillis)
                                .routes(),
                        new MetricsRoutes(tables, metrics, statistics.views()::pools, node.timer())
                                .routes(),
                        new HintRoutes(control, node.hints(), settings).routes(),
                        new TracingRoutes(queries.sampling()).routes(),
                        new LoggingRoutes().routes(),
                        new DamageRoutes(node.storage(), tables).routes(),
                        new IndexRoutes(tables).routes(),
                        new CompactionRoutes(node.compactions(), tables, settings).routes(),
                        NodeEncryption.routes(
                                opened.environment(), opened.options(), node.storage()),
                        opened.agreed().routes(control),
                        new SSTableRoutes(tables, node.compactions(), keys).routes(),
                        new LimitRoutes(
                                        node.replication().calls,
                                        transfers == null ? null : transfers.throttle(),
                                        settings)
                                .routes(),
                        new RangeRoutes(control).routes(),
                        new ProcessRoutes(
                                        parts.add(JOBS, "GC statistics", new GcStatistics()),
                                        cluster.seedsOtherThan(opened.agreed().self()))
                                .routes())
                .flatMap(Collection::stream)
                .toList();
    }

    /// Opens the admin port with the routes of all services, if the node has one.
    void listen(
            NodeControl control,
            NodeServices services,
            @Nullable ClientService clients,
            StatementStatistics statements)
            throws IOException {
        InetSocketAddress address = opened.options().settings().adminAddress().orElse(null);
        if (address == null) {
            return;
        }
        RequestThreads requests = opened.threads().requests();
        WebConsole console =
                new WebConsole(
                        clients == null ? () -> null : clients::handler,
                        requests,
                        requests.budget(),
                        statements.recorder("console"),
                        node.nanoTime(),
                        queries.clients().console(),
                        ManualSite.ofInstallation());
        List<AdminRoute> routes = services.routes(control);
        List<AdminRoute> all = new ArrayList<>(routes);
        AdminRoute nodes = collector.share(routes, control);
        all.add(nodes);
        all.add(SettingComparison.route(nodes));
        all.add(new RouteIndex(all).route());
        all.replaceAll(keys::protect);
        AdminServer started =
                AdminServer.start(
                        address,
                        opened.options().transport().transport(),
                        NodeThreads.factory("helenus-admin-loop"),
                        workers,
                        all,
                        console,
                        access.adminGuard(),
                        new ConsoleSessions(
                                opened.options().settings().get(ConsoleSettings.IDLE_TIMEOUT),
                                node.nanoTime(),
                                opened.environment().random()),
                        node.nanoTime());
        server = started;

        if (clients != null) {
            clients.announceAdminPort(started.address().getPort());
            clients.cqlAddress().ifPresent(started::announceCqlAddress);
        }
        LOG.info("Listening for administration on {}", started.address());
    }

    @Nullable InetSocketAddress address() {
        return server == null ? null : server.address();
    }

    @Override
    public void close() {
        if (workers.isShutdown()) {
            return; // in the first phase of the shutdown
        }
        if (server != null) {
            server.close();
        }
        workers.shutdown();
        ExecutorFactory.awaitEnd(workers, END_SECONDS);
    }
}
