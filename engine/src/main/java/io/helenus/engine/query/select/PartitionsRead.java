package io.helenus.engine.query.select;

import io.helenus.engine.query.Request;
import io.helenus.engine.replication.read.PositionRange;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.replication.read.RowAccess;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the partitions that a statement selects by key, in sequence, each at the positions of the command. Reusable;
/// not thread-safe.
final class PartitionsRead {
    /// More rows than may be looked at here.
    private static final int TOO_MANY = -1;

    private final RowScanner rows;
    private final RowReader reader;
    private final ReadBudget budget;
    private final ReadGuard guard;
    private final PageWriter page;

    PartitionsRead(
            RowScanner rows,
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

    /// @return false if it became too much for here
    boolean run(
            SelectPlan plan,
            Request request,
            CommandWriter commands,
            SelectValues values,
            RowAccess access) {
        ReadCommand command = commands.command();
        for (int i = 0; i < command.partitions() && !page.isDone(); i++) {
            rows.keyIndex(commands.firstKey() + i);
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
            if (!readPartition(plan, commands, i, resumed, access)) {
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
            CommandWriter commands,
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
        int ranges = commands.command().positions(index).size();
        for (int i = 0; i < ranges; i++) {
            int range = plan.reversed() ? ranges - 1 - i : i;
            int found = readRange(plan, access, index, range, commands.positions());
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

    /// @param wanted the parts of the range that are asked for; null for all of it
    /// @return how many rows are there and live, or [#TOO_MANY]
    private int readRange(
            SelectPlan plan,
            RowAccess access,
            int index,
            int range,
            @Nullable List<PositionRange> wanted) {
        if (!budget.take()) { // where nothing is, many ranges cost time, too
            return TOO_MANY;
        }
        int found = 0;
        byte[] resumeAt =
                plan.sortedColumns() > 0 ? page.sorted().resumePosition(plan, index) : null;
        try (RowCursor cursor = access.range(index, range)) {
            rows.open(cursor, plan.reversed());
            while (true) {
                found += wanted == null ? rows.copyRun(cursor) : 0;
                if (isDone() || !reader.next()) {
                    return found;
                }
                if (!budget.take()) {
                    return TOO_MANY;
                }
                if (wanted != null && skipGap(wanted, plan.reversed()) || !reader.isLive()) {
                    continue;
                }
                found++;
                // The first live row is still read, to know that the partition is not static-only.
                if (resumeAt != null && rows.isBefore(resumeAt)) {
                    rows.skipTo(resumeAt);
                    continue;
                }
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

    /// @return whether the reader was between two of the ranges
    private boolean skipGap(List<PositionRange> wanted, boolean reversed) {
        int next = -rows.searchRow(wanted) - 1;
        if (next < 0) {
            return false;
        }
        rows.skipTo(reversed ? wanted.get(next - 1).end() : wanted.get(next).start());
        return true;
    }

    private boolean isDone() {
        return page.isDone() || page.isPartitionDone();
    }
}
