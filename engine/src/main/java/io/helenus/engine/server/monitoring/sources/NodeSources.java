package io.helenus.engine.server.monitoring.sources;

import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.compaction.Compactions;
import io.helenus.engine.maintenance.repair.RepairService;
import io.helenus.engine.maintenance.streaming.Transfers;
import io.helenus.engine.replication.changefeed.horizon.ChangeOrder;
import io.helenus.engine.replication.hints.Hints;
import io.helenus.engine.replication.paxos.PaxosStatistics;
import io.helenus.engine.replication.transaction.TransactionStatistics;
import io.helenus.engine.schema.system.NodeViews;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.server.admin.service.ClientPort;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.util.metrics.NodeMetrics;
import io.helenus.engine.util.metrics.registry.MetricSnapshot;
import io.helenus.engine.util.metrics.registry.MetricSource;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Reads all built-in metrics of a node. Any thread; snapshots are taken one at a time.
public final class NodeSources implements MetricSource {
    /// The parts of a node that have metrics.
    ///
    /// @param clients null without a native protocol server
    /// @param transfers null without a storage port
    /// @param wallMicros microseconds since 1970
    public record Components(
            NodeControl node,
            ClusterMetadata metadata,
            StorageEngine storage,
            Path dataDirectory,
            Path commitLogDirectory,
            Compactions compactions,
            NodeMetrics metrics,
            NodeViews.Source views,
            @Nullable ClientPort clients,
            Hints hints,
            @Nullable Transfers transfers,
            RepairService repair,
            PaxosStatistics paxos,
            TransactionStatistics transactions,
            ChangeOrder changeOrder,
            LongSupplier wallMicros) {}

    private final Components components;
    private final int tablesMax;
    private @Nullable List<MetricSource> sources; // guarded by this

    /// @param tablesMax how many tables get series of their own
    public NodeSources(Components components, int tablesMax) {
        this.components = components;
        this.tablesMax = tablesMax;
    }

    @Override
    public synchronized void collect(MetricSnapshot out) {
        if (sources == null) {
            TableSeries tables = new TableSeries(tablesMax);
            sources =
                    List.of(
                            new RequestSource(components.storage(), tables), // updates `tables`
                            new TableSource(components, tables),
                            new StorageSource(components),
                            new ClusterSource(components),
                            new ServerSource(components));
        }
        sources.forEach(out::include);
    }
}
