package io.helenus.engine.server.admin.routes;

import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.compaction.Compactions;
import io.helenus.engine.replication.hints.Hints;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.system.NodeViews;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.server.admin.TableSelection;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.util.metrics.NodeMetrics;
import io.helenus.engine.util.tracing.TraceSampling;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Assembles all routes of the admin API. Stateless.
public final class AdminRoutes {
    private AdminRoutes() {}

    /// @param schema the current one
    /// @param compactions null where nothing is compacted: there are no such paths then
    /// @param pools threads and what they have to do
    /// @param timer for samples
    /// @param wallMillis milliseconds since 1970
    public static List<AdminRoute> of(
            NodeControl node,
            Supplier<Schema> schema,
            StorageEngine storage,
            @Nullable Compactions compactions,
            NodeMetrics metrics,
            Hints hints,
            TraceSampling traces,
            Supplier<List<NodeViews.PoolRow>> pools,
            Timer timer,
            LongSupplier wallMillis) {
        TableSelection tables = new TableSelection(schema, storage);
        List<AdminRoute> routes = new ArrayList<>();
        routes.addAll(new NodeRoutes(node, storage, tables).routes());
        routes.addAll(new RingRoutes(node).routes());
        routes.addAll(new GossipRoutes(node).routes());
        routes.addAll(new MembershipRoutes(node).routes());
        routes.addAll(new SnapshotRoutes(node, storage, tables, wallMillis).routes());
        routes.addAll(new TableRoutes(storage, tables, metrics, wallMillis).routes());
        routes.addAll(new MetricsRoutes(tables, metrics, pools, timer).routes());
        routes.addAll(new HintRoutes(node, hints).routes());
        routes.addAll(new TracingRoutes(traces).routes());
        routes.addAll(new LoggingRoutes().routes());
        routes.addAll(new DamageRoutes(storage, tables).routes());
        routes.addAll(new IndexRoutes(tables).routes());
        routes.addAll(new ViewRoutes(node, tables).routes());
        if (compactions != null) {
            routes.addAll(new CompactionRoutes(compactions, tables).routes());
        }
        return routes;
    }
}
