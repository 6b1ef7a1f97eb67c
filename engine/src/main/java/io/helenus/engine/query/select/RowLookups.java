package io.helenus.engine.query.select;

import io.helenus.engine.query.plan.WhereClause;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.read.RowResult;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.file.SSTablePrefetcher;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.PartitionBatch;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads one row of each of several local partitions by point lookups, which open no cursors and can be prefetched
/// together. Reused; one thread.
final class RowLookups {
    private static final int PREFETCHED_MIN = 4;

    private final RowResult result = new RowResult();
    private final PartitionBatch batch = new PartitionBatch();
    private final ByteWriter key = new ByteWriter(64);
    private @Nullable ReadView view;
    private ReadMode mode = ReadMode.CACHED;

    /// @param local null unless the command reads this view
    void start(SelectPlan plan, ReadCommand command, @Nullable ReadView local, boolean isOnLoop) {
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
        mode = isOnLoop ? ReadMode.CACHED : ReadMode.FILL;
    }

    boolean applies() {
        return view != null;
    }

    /// Makes a row of the scanner's partition its current row.
    ///
    /// @return whether that row is live
    boolean find(RowScanner rows, ReadCommand command, int partition, byte[] position) {
        ReadView local = Objects.requireNonNull(view);
        if (partition % PartitionBatch.CAPACITY == 0
                && command.partitions() - partition >= PREFETCHED_MIN) {
            prefetch(local, command, partition);
        }
        key.clear()
                .writeBytes(rows.partition().array(), 0, rows.partition().length())
                .writeBytes(position);
        return local.readRow(
                        key.array(), 0, key.length(), rows.plan().wantedColumns(), mode, result)
                && rows.openRow(key, result.array(), result.offset(), result.length());
    }

    private void prefetch(ReadView local, ReadCommand command, int first) {
        batch.clear();
        for (int i = first;
                i < command.partitions() && batch.count() < PartitionBatch.CAPACITY;
                i++) {
            batch.addPrefix(command.prefix(i));
        }
        SSTablePrefetcher files = local.context().filePrefetcher();
        files.clear();
        if (local.prefetch(batch)) {
            files.run();
        }
    }

    /// The memory that its buffers retain.
    long bytes() {
        return result.retainedBytes() + batch.array().length;
    }
}
