package io.helenus.engine.query.select;

import io.helenus.engine.replication.read.PositionRange;
import io.helenus.engine.replication.read.RowAccess;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Scans all partitions of a token range. Restrictions on clustering columns are checked row by row. Reusable; not
/// thread-safe.
final class TokensRead {
    private final RowScanner rows;
    private final RowReader reader;
    private final ReadBudget budget;
    private final PageWriter page;
    private final ByteWriter key = new ByteWriter(256);

    TokensRead(RowScanner rows, RowReader reader, ReadBudget budget, PageWriter page) {
        this.rows = rows;
        this.reader = reader;
        this.budget = budget;
        this.page = page;
    }

    /// @param ranges of positions in every partition that rows are wanted of; null if all are
    /// @return false if it became too much for here
    boolean run(
            SelectPlan plan,
            @Nullable List<PositionRange> ranges,
            SelectValues values,
            RowAccess access) {
        boolean resumes = false;
        PagingState state = values.resumed();
        if (state != null) {
            rows.enterPartition(
                    state.lastKey(), 0, state.partitionLength(), state.leftInPartition());
            resumes = state.leftInPartition() != 0 && !state.isPartitionDone(plan.reversed());
            if (resumes && plan.needsStatic() && !rows.readStatic(access.statics(0))) {
                return false;
            }
        }
        try (RowCursor cursor = access.scan()) {
            return scan(plan, cursor, ranges, values.perPartitionLimit(), resumes);
        }
    }

    /// @param resumes whether it begins within a partition of which rows have been returned
    private boolean scan(
            SelectPlan plan,
            RowCursor cursor,
            @Nullable List<PositionRange> ranges,
            int perPartitionLimit,
            boolean resumes) {
        rows.open(cursor, false);
        StoredRow row = rows.row();
        boolean inside = resumes;
        boolean found = resumes;
        // Runs cross partitions, so nothing may depend on where one begins.
        boolean copies =
                ranges == null
                        && perPartitionLimit == Integer.MAX_VALUE
                        && !plan.needsStatic()
                        && !rows.watchesPartitions();
        while (true) {
            if (copies && copyRun(cursor)) {
                return true;
            }
            if (!reader.next()) {
                break;
            }
            if (!budget.take()) {
                return false;
            }
            if (!inside || !isInPartition()) {
                if (inside && !found) {
                    offerStaticOnly(plan);
                }
                page.endPartition();
                if (page.isDone()) {
                    return true;
                }
                byte[] array = reader.keyArray();
                int offset = reader.keyOffset();
                int length = RowKeys.partitionLength(array, offset);
                rows.endPartitionCost(reader.isLive() ? 1 : 0);
                rows.enterPartition(array, offset, length, perPartitionLimit);
                inside = true;
                found = false;
            }
            if (!reader.isLive()) {
                continue;
            }
            if (reader.isStatic()) {
                row.takeStatic();
                if (!plan.distinct()) {
                    continue;
                }
            }
            found = true;
            if (plan.distinct()) {
                rows.offerPartition();
                skipPartition();
            } else if (ranges == null || rows.searchRow(ranges) >= 0) {
                rows.offerRow();
                if (page.isPartitionDone()) {
                    skipPartition();
                } else if (!page.isDone()
                        && !rows.skipGroup()
                        && ranges == null
                        && !rows.watchesPartitions()) {
                    rows.skipRun(cursor, null);
                }
            }
            if (page.isDone()) {
                return true;
            }
        }
        if (inside && !found) {
            offerStaticOnly(plan);
        }
        return true;
    }

    /// @return whether the page is done
    private boolean copyRun(RowCursor cursor) {
        if (rows.copyRun(cursor) == 0) {
            return false;
        }
        byte[] last = page.lastKey().array();
        ByteWriter entered = rows.partition();
        if (entered.length() == 0 || !RowKeys.samePartition(last, 0, entered.array(), 0)) {
            rows.enterPartition(last, 0, RowKeys.partitionLength(last, 0), Integer.MAX_VALUE);
            page.notePosition(0);
        }
        return page.isDone();
    }

    private boolean isInPartition() {
        return RowKeys.startsWith(
                reader.keyArray(), reader.keyOffset(), reader.keyLength(), rows.partition());
    }

    private void offerStaticOnly(SelectPlan plan) {
        if (rows.row().hasStatic() && plan.returnsStaticOnly()) {
            rows.offerPartition();
        }
    }

    private void skipPartition() {
        key.clear().writeBytes(rows.partition().array(), 0, rows.partition().length());
        key.writeByte(RowKeys.BOUND_AFTER + 1);
        reader.skipTo(key.array(), 0, key.length());
    }
}
