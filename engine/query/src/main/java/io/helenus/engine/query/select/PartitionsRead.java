package io.helenus.engine.query.select;

import io.helenus.engine.query.Request;
import io.helenus.engine.replication.read.PositionRange;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.replication.read.RowAccess;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.ReadTally;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowReader;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the partitions that a statement selects by key, in sequence, each at the positions of the command. Reusable;
/// not thread-safe.
final class PartitionsRead {
    /// Where a read has stopped.
    ///
    /// @param partition its index in the command
    /// @param bound the position behind the last row that was read of it; null if there was none
    /// @param hasRows whether it has had a live row
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Position(
            int partition,
            byte @Nullable [] bound,
            boolean hasRows,
            ReadTally.Counts tally,
            int aggregatedRows) {}

    private final RowScanner rows;
    private final RowReader reader;
    private final ReadBudget budget;
    private final ReadGuard guard;
    private final PageWriter page;
    private final RowLookups lookups;

    private int partition;
    private boolean hasRows;

    /// False while a row is being added to the page, which an exception leaves incomplete.
    private boolean isBetweenRows;

    /// On an event loop, the key of the partition's last row on the general path. The page has that of later, copied rows.
    private final ByteWriter lastRow = new ByteWriter();

    private int pageRowsAtLastRow;

    PartitionsRead(
            RowScanner rows,
            RowReader reader,
            ReadBudget budget,
            ReadGuard guard,
            PageWriter page,
            RowLookups lookups) {
        this.lookups = lookups;
        this.rows = rows;
        this.reader = reader;
        this.budget = budget;
        this.guard = guard;
        this.page = page;
    }

    /// @param from null to start; otherwise the page and the guard have been restored
    /// @return false if the event loop's budget is used up
    boolean run(
            SelectPlan plan,
            Request request,
            CommandWriter commands,
            SelectValues values,
            RowAccess access,
            @Nullable Position from) {
        ReadCommand command = commands.command();
        int first = from == null ? 0 : from.partition;
        for (int i = first; i < command.partitions() && !page.isDone(); i++) {
            rows.keyIndex(commands.firstKey() + i);
            if (i > first) {
                guard.endCommand(plan, request, rows.partition());
                guard.startCommand();
            }
            PagingState resumed = i == 0 ? values.resumed() : null;
            ByteWriter prefix = command.prefix(i);
            Position within = i == first ? from : null;
            int limit = resumed == null ? values.perPartitionLimit() : resumed.leftInPartition();
            rows.endPartitionCost(0);
            rows.enterPartition(
                    prefix.array(),
                    0,
                    prefix.length(),
                    within == null ? limit : page.leftInPartition());
            partition = i;
            hasRows = resumed != null;
            lastRow.clear();
            endRow();
            boolean isSkipped =
                    page.isPartitionDone()
                            || resumed != null && resumed.isPartitionDone(plan.reversed());
            if (!isSkipped && !readPartition(plan, commands, within, access)) {
                return false;
            }
            isBetweenRows = false;
            page.endPartition();
            if (i == command.partitions() - 1) {
                page.endPartitions();
            }
        }
        return true;
    }

    /// Where the last [#run] on an event loop has stopped; null if it cannot continue, or has read nothing.
    @Nullable Position position(boolean reversed) {
        boolean hasCopied = page.rowCount() > pageRowsAtLastRow;
        ByteWriter last = hasCopied ? page.lastKey() : lastRow;
        if (!isBetweenRows || isDone() || partition == 0 && last.length() == 0) {
            return null;
        }
        byte[] bound = null;
        if (last.length() > 0) {
            // The elements of a row lie between its key and that key's successor.
            bound = Arrays.copyOfRange(last.array(), rows.partition().length(), last.length());
            bound[bound.length - 1] = reversed ? RowKeys.ROW_END : RowKeys.ROW_END + 1;
        }
        return new Position(
                partition,
                bound,
                hasRows || hasCopied,
                reader.tally().save(),
                rows.aggregatedRows());
    }

    private void restore(Position from, ReadCommand command) {
        rows.aggregatedRows(from.aggregatedRows);
        if (from.bound != null) {
            hasRows = from.hasRows;
            reader.tally().restore(from.tally); // which has counted the static row
            command.resumeAt(partition, from.bound);
        }
    }

    private boolean readPartition(
            SelectPlan plan, CommandWriter commands, @Nullable Position from, RowAccess access) {
        if (plan.needsStatic() && !rows.readStatic(access.statics(partition))) {
            return false;
        }
        if (from != null) {
            restore(from, commands.command());
        }
        StoredRow row = rows.row();
        if (plan.distinct() && row.hasStatic()) {
            offerPartition();
            return true;
        }
        List<PositionRange> positions = commands.command().positions(partition);
        int ranges = positions.size();
        for (int i = 0; i < ranges; i++) {
            int range = plan.reversed() ? ranges - 1 - i : i;
            byte[] named = lookups.applies() ? positions.get(range).asRow() : null;
            if (named != null
                    ? !lookUp(access, commands.command(), named)
                    : !readRange(plan, access, range, commands.positions())) {
                return false;
            }
            if (isDone() || plan.distinct() && hasRows) {
                return true;
            }
        }
        if (!hasRows && row.hasStatic() && plan.returnsStaticOnly()) {
            offerPartition();
        }
        return true;
    }

    private boolean lookUp(RowAccess access, ReadCommand command, byte[] position) {
        if (!budget.take()) {
            return false;
        }
        if (lookups.find(rows, access, command, partition, position)) {
            beginRow();
            if (reader.isLive()) {
                hasRows = true;
                rows.offerRow();
            }
            endRow();
        }
        return true;
    }

    private void offerPartition() {
        isBetweenRows = false;
        rows.offerPartition();
    }

    /// @param wanted the selected parts of the range; null for all of it
    /// @return false if the event loop's budget is used up
    private boolean readRange(
            SelectPlan plan, RowAccess access, int range, @Nullable List<PositionRange> wanted) {
        if (!budget.take()) { // where nothing is, many ranges cost time, too
            return false;
        }
        byte[] resumeAt =
                plan.sortedColumns() > 0 ? page.sorted().resumePosition(plan, partition) : null;
        try (RowCursor cursor = access.range(partition, range)) {
            rows.open(cursor, plan.reversed());
            do {
                hasRows |= wanted == null && rows.copyRun(cursor) > 0;
                if (isDone() || !reader.next()) {
                    return true;
                }
                beginRow();
                if ((wanted == null || !skipGap(wanted, plan.reversed())) && reader.isLive()) {
                    hasRows = true;
                    // The first live row is still read, to know that the partition is not
                    // static-only.
                    if (resumeAt != null && rows.isBefore(resumeAt)) {
                        rows.skipTo(resumeAt);
                    } else if (plan.distinct()) {
                        offerPartition();
                        return true;
                    } else {
                        rows.offerRow();
                    }
                }
                endRow();
                if (reader.isLive() && !isDone() && !rows.skipGroup() && wanted == null) {
                    rows.skipRun(cursor, budget.mayBlock() ? null : lastRow);
                }
            } while (budget.take() && !isDone());
            return isDone();
        }
    }

    private void beginRow() {
        isBetweenRows = false;
        if (!budget.mayBlock()) {
            lastRow.clear().writeBytes(reader.keyArray(), reader.keyOffset(), reader.keyLength());
        }
    }

    private void endRow() {
        isBetweenRows = true;
        pageRowsAtLastRow = page.rowCount();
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
