package io.helenus.engine.node.monitoring;

import io.helenus.engine.config.Setting;
import io.helenus.engine.config.Settings;
import io.helenus.engine.node.service.ClientService;
import io.helenus.engine.node.service.NodeContext;
import io.helenus.engine.node.threads.NodeThreads;
import io.helenus.engine.schema.system.NodeViews;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.server.NodeService;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.server.admin.service.HotPartitionReport;
import io.helenus.engine.server.console.SlowQueryRoutes;
import io.helenus.engine.server.monitoring.MetricsRoute;
import io.helenus.engine.server.monitoring.sources.RequestSource;
import io.helenus.engine.server.monitoring.sources.ServerSource;
import io.helenus.engine.server.monitoring.sources.TableSeries;
import io.helenus.engine.server.monitoring.sources.TableSource;
import io.helenus.engine.server.tables.MetricsTable;
import io.helenus.engine.server.tables.QueriesTable;
import io.helenus.engine.server.tables.SystemViewsSource;
import io.helenus.engine.server.tables.TableMetricViews;
import io.helenus.engine.server.transport.NativeServer;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.util.metrics.JvmPauses;
import io.helenus.engine.util.metrics.NodeMetrics;
import io.helenus.engine.util.metrics.registry.MetricSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The request and table statistics of a node, with the virtual tables and admin routes that show them.
public final class NodeStatistics implements NodeService {
    private final NodeContext node;
    private final NodeMetrics metrics;
    private final SystemViewsSource views;
    private final HotPartitionReport hotPartitions;
    private final Supplier<@Nullable ClientService> clients;
    private final TableSeries series;
    private final RequestSource requests;

    /// @param clients returns null without a native protocol server
    public NodeStatistics(
            NodeContext node, NodeThreads threads, Supplier<@Nullable ClientService> clients) {
        this.node = node;
        this.clients = clients;
        Duration slowQueryTimeout = node.settings().get(Setting.SLOW_QUERY_LOG_TIMEOUT);
        metrics =
                new NodeMetrics(
                        () -> node.storage().tables().stream().map(TableStore::metrics),
                        TimeUnit.NANOSECONDS.toMicros(slowQueryTimeout.toNanos()),
                        new JvmPauses(node.nanoTime()),
                        node.nanoTime());
        views =
                new SystemViewsSource(
                        node,
                        this::settingRows,
                        threads.storage(),
                        threads.readers(),
                        metrics,
                        this::nativeServer);
        hotPartitions = new HotPartitionReport(metrics.topPartitions(), node.schemas()::current);
        series = new TableSeries(node.settings().get(Setting.METRICS_MAX_TABLES));
        requests = new RequestSource(node.storage(), series, threads.requests().budget());
    }

    private List<NodeViews.SettingRow> settingRows() {
        Settings now = node.liveSettings().current();
        Map<String, String> sources = now.sources();
        return now.texts().entrySet().stream()
                .map(each ->
                        new NodeViews.SettingRow(
                                each.getKey(),
                                each.getValue(),
                                Objects.requireNonNull(sources.get(each.getKey()))))
                .toList();
    }

    private @Nullable NativeServer nativeServer() {
        ClientService service = clients.get();
        return service == null ? null : service.server();
    }

    public NodeMetrics metrics() {
        return metrics;
    }

    public SystemViewsSource views() {
        return views;
    }

    /// The tables that have metric series of their own, as of the last [#collect].
    public TableSeries series() {
        return series;
    }

    @Override
    public List<AdminRoute> routes(NodeControl control) {
        List<AdminRoute> routes = new ArrayList<>(new MetricsRoute(metrics.registry()).routes());
        routes.addAll(SlowQueryRoutes.of(metrics.slowQueries()));
        routes.addAll(hotPartitions.routes());
        return routes;
    }

    @Override
    public List<VirtualTable> virtualTables() {
        List<VirtualTable> tables = new ArrayList<>(NodeViews.tables(views));
        tables.add(QueriesTable.of(this::nativeServer));
        tables.addAll(TableMetricViews.tables(node.schemas()::current, node.storage(), metrics));
        tables.add(MetricsTable.of(metrics.registry()));
        tables.addAll(hotPartitions.virtualTables());
        return tables;
    }

    @Override
    public void collect(MetricSnapshot out) {
        out.include(requests); // updates the series
        out.include(new TableSource(node.storage(), node.compactions(), metrics, series));
        out.include(new ServerSource(clients.get(), views));
        hotPartitions.collect(out);
    }
}
