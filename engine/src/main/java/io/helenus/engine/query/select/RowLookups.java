package io.helenus.engine.query.select;

import io.helenus.engine.query.plan.WhereClause;
import io.helenus.engine.replication.read.LocalSnapshot;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.replication.read.RowAccess;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.PartitionBatch;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads one row of each of several local partitions by point lookups, which open no cursors and can be prefetched
/// together. Reused; one thread.
final class RowLookups {
    private static final int PREFETCHED_MIN = 4;

    private final ByteWriter key = new ByteWriter(64);
    private @Nullable LocalSnapshot view;
    private boolean mayWait;

    /// @param local null unless the command reads this view
    void start(
            SelectPlan plan, ReadCommand command, @Nullable LocalSnapshot local, boolean isOnLoop) {
        WhereClause where = plan.where();
        // A lookup has a snapshot of its own, so it has to be the only access to its partition.
        boolean applies =
                command.partitions() > 1
                        && !command.isNarrowed()
                        && where.extended() == null
                        && where.clustering().isOneRow()
                        && !plan.distinct()
                        && !plan.sorted()
                        && !plan.fetched().mayHaveElements()
                        && !plan.table().hasStatic()
                        && !plan.table().keepsSiblings()
                        && !plan.table().isCompact()
                        && !plan.table().droppedCells().hidesFromReads();
        view = applies ? local : null;
        mayWait = !isOnLoop;
    }

    boolean applies() {
        return view != null;
    }

    /// Makes a row of the scanner's partition its current row.
    ///
    /// @return whether that row is live
    boolean find(
            RowScanner rows,
            RowAccess access,
            ReadCommand command,
            int partition,
            byte[] position) {
        LocalSnapshot local = Objects.requireNonNull(view);
        if (partition % PartitionBatch.CAPACITY == 0
                && command.partitions() - partition >= PREFETCHED_MIN) {
            local.prefetch(command, partition);
        }
        key.clear()
                .writeBytes(rows.partition().array(), 0, rows.partition().length())
                .writeBytes(position);
        return local.lookUp(command, key, mayWait)
                && rows.openRow(key, access.rowArray(), access.rowOffset(), access.rowLength());
    }
}
