package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.maintenance.streaming.RangeFetch.Part;
import io.helenus.engine.replication.view.update.IncomingBaseRows;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.AttachedViews;
import io.helenus.engine.storage.Ingestion;
import io.helenus.engine.storage.TableStore;
import io.helenus.gossip.ring.RangeSet;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Adds one segment's files to a table that has materialized views, without computing the view updates of their rows again.
/// The package documentation says when that is right. Create it before the source pins the files. Blocks; one thread.
final class BaseTableFiles {
    private final Transfers transfers;
    private final Transfer transfer;
    private final TableStore table;
    private final List<ColumnSchema> columns;

    private BaseTableFiles(Transfers transfers, Transfer transfer, TableStore table) {
        this.transfers = transfers;
        this.transfer = transfer;
        this.table = table;
        columns = columns();
    }

    /// @return null if the ranges have to be streamed as rows
    static @Nullable BaseTableFiles of(
            Transfers transfers, Transfer transfer, TableStore table, List<Part> parts) {
        ClusterState state = transfers.environment().cluster().state();
        return parts.stream().allMatch(Part::isPending)
                        && !state.relocations().containsKey(parts.getFirst().group().id())
                ? new BaseTableFiles(transfers, transfer, table)
                : null;
    }

    private List<ColumnSchema> columns() {
        TableSchema schema =
                transfers.environment().cluster().state().schema().table(table.name().id());
        return schema == null ? List.of() : List.copyOf(schema.columns());
    }

    /// Whether the source has computed the updates of all views. A column that is added again restarts their builds.
    ///
    /// @param built the views that the source had built when it pinned the files
    boolean areViewsCovered(List<UUID> built) {
        AttachedViews views = table.followers();
        return (views == null || built.containsAll(views.tables())) && columns.equals(columns());
    }

    /// @return false if the segment has to be streamed as rows after all
    boolean publish(IncomingSSTables incoming, RangeSet ranges, List<UUID> built)
            throws IOException, TransferException {
        if (incoming.files().isEmpty()) {
            return true;
        }
        try (IncomingBaseRows rows =
                transfers
                        .sync()
                        .incomingBaseRows(
                                table,
                                ranges,
                                incoming.files(),
                                () -> transfer.isCancelled() || incoming.isOutdated())) {
            // The gate also delays the build of a new view, which would miss these files.
            if (!rows.mergeAndCloseGate() || !areViewsCovered(built)) {
                return false;
            }
            transfer.requireCurrentPlan();
            transfer.wrote(incoming.publish(Ingestion.Origin.HANDOVER));
            return true;
        }
    }
}
