package io.helenus.engine.query.select;

import io.helenus.engine.coordinator.read.ReadCommand;
import io.helenus.engine.coordinator.read.RowAccess;
import io.helenus.engine.query.Request;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowReader;
import org.jspecify.annotations.Nullable;

/// Goes through partitions that a statement gives by their keys, one after the other, in each at the positions of the
/// command. Reused; one thread.
final class PartitionsRead {
    /// More rows than may be looked at here.
    private static final int TOO_MANY = -1;

    private final OfferedRows rows;
    private final RowReader reader;
    private final ReadBudget budget;
    private final ReadGuard guard;
    private final PageWriter page;

    PartitionsRead(
            OfferedRows rows,
            RowReader reader,
            ReadBudget budget,
            ReadGuard guard,
            PageWriter page) {
        this.rows = rows;
        this.reader = reader;
        this.budget = budget;
        this.guard = guard;
        this.page = page;
    }

    /// @param firstKey which of the statement's keys the command begins with
    /// @return false if it became too much for here
    boolean run(
            SelectPlan plan,
            Request request,
            ReadCommand command,
            int firstKey,
            SelectValues values,
            RowAccess access) {
        for (int i = 0; i < command.partitions() && !page.isDone(); i++) {
            rows.keyIndex(firstKey + i);
            if (i > 0) {
                guard.endCommand(plan, request, rows.partition());
                guard.startCommand();
            }
            PagingState resumed = i == 0 ? values.resumed() : null;
            ByteWriter prefix = command.prefix(i);
            rows.enterPartition(
                    prefix.array(),
                    0,
                    prefix.length(),
                    resumed == null ? values.perPartitionLimit() : resumed.leftInPartition);
            if (!readPartition(plan, command, i, resumed, access)) {
                return false;
            }
            page.endPartition();
            if (i == command.partitions() - 1) {
                page.endPartitions();
            }
        }
        return true;
    }

    private boolean readPartition(
            SelectPlan plan,
            ReadCommand command,
            int index,
            @Nullable PagingState resumed,
            RowAccess access) {
        if (page.isPartitionDone() || resumed != null && resumed.isPartitionDone(plan.reversed())) {
            return true;
        }
        if (plan.needsStatic() && !rows.readStatic(access.statics(index))) {
            return false;
        }
        StoredRow row = rows.row();
        if (plan.distinct() && row.hasStatic()) {
            rows.offerPartition();
            return true;
        }
        boolean any = resumed != null;
        int ranges = command.positions(index).size();
        for (int i = 0; i < ranges; i++) {
            int range = plan.reversed() ? ranges - 1 - i : i;
            int found = readRange(plan, access, index, range);
            if (found == TOO_MANY) {
                return false;
            }
            any |= found > 0;
            if (isDone() || plan.distinct() && found > 0) {
                return true;
            }
        }
        if (!any && row.hasStatic() && plan.returnsStaticOnly()) {
            rows.offerPartition();
        }
        return true;
    }

    /// @return how many rows are there and live, or [#TOO_MANY]
    private int readRange(SelectPlan plan, RowAccess access, int index, int range) {
        if (!budget.take()) { // where nothing is, many ranges cost time, too
            return TOO_MANY;
        }
        int found = 0;
        try (RowCursor cursor = access.range(index, range)) {
            rows.open(cursor, plan.reversed());
            while (true) {
                found += rows.copyRun(cursor);
                if (isDone() || !reader.next()) {
                    return found;
                }
                if (!budget.take()) {
                    return TOO_MANY;
                }
                if (!reader.isLive()) {
                    continue;
                }
                found++;
                if (plan.distinct()) {
                    rows.offerPartition();
                    return found;
                }
                rows.offerRow();
                if (isDone()) {
                    return found;
                }
            }
        }
    }

    private boolean isDone() {
        return page.isDone() || page.isPartitionDone();
    }
}
