package io.helenus.engine.query.select;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.guardrails.GuardedFeature;
import io.helenus.engine.query.guardrails.GuardrailCheck;
import io.helenus.engine.query.guardrails.Threshold;
import io.helenus.engine.query.plan.PartitionRestrictions;
import io.helenus.engine.query.plan.WhereClause;
import io.helenus.engine.query.plan.Workspace;
import io.helenus.engine.query.term.ValueTerm;
import io.helenus.engine.replication.read.LocalSnapshot;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.replication.read.RowAccess;
import io.helenus.engine.replication.read.StaleVectors;
import io.helenus.engine.replication.read.UndroppedRows;
import io.helenus.engine.replication.replica.protocol.IndexNotBuiltException;
import io.helenus.engine.replication.siblings.SiblingLimit;
import io.helenus.engine.schema.ColumnKind;
import io.helenus.engine.util.budget.Charge;
import io.helenus.engine.util.budget.LoopLimits;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.ReadLimitException;
import io.helenus.sstable.model.RestartException;
import io.helenus.sstable.model.RowReader;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Executes SELECTs one at a time, on the thread that owns it: [#begin] determines what to read, and [#execute]
/// processes the resulting rows. All buffers are reused. [PartitionsRead] and [TokensRead] iterate over the rows; a
/// single row by its full key is read here, on a fast path.
///
/// If I/O is not allowed, it stops after a limited number of rows, to free the event loop. Another execution then
/// continues from a [SuspendedRead], or restarts, on a thread that may block.
public final class SelectExecution {
    /// How many times as many of the nearest rows are looked at if those before were too few.
    private static final int NEAREST_GROWTH = 8;

    private final Workspace workspace;
    private final RowReader reader = new RowReader(Charge.peakOf("the collections of a row"));
    private final ReadBudget budget = new ReadBudget();
    private final Runnable pause = budget::checkpoint;
    private final RowLookups lookups = new RowLookups();
    private final ReadGuard guard;
    private final PageWriter page;
    private final SelectValues values;
    private final CommandWriter commands;
    private final RowScanner rows;
    private final PartitionsRead partitions;
    private final TokensRead tokens;
    private int nearestAsked; // rows
    private @Nullable StaleVectors stale; // among those
    private @Nullable SelectPlan plan;
    private @Nullable Request request;

    /// @param self the node's address, for clients whose reads fail
    /// @param spares buffers for large responses
    public SelectExecution(
            Workspace workspace,
            Supplier<ReadLimits> limits,
            InetSocketAddress self,
            SpareBuffers spares,
            PagingCipher cipher) {
        this.workspace = workspace;
        guard = new ReadGuard(limits, self, reader.tally());
        page = new PageWriter(workspace.evaluation, spares, cipher);
        values = new SelectValues(workspace.evaluation, cipher);
        commands = new CommandWriter(workspace);
        rows = new RowScanner(workspace.evaluation, reader, values, budget, guard, page);
        partitions = new PartitionsRead(rows, reader, budget, guard, page, lookups);
        tokens = new TokensRead(rows, reader, budget, page);
    }

    /// Live rows that the last request scanned.
    public int rowsRead() {
        return guard.rows();
    }

    public int tombstonesRead() {
        return guard.tombstones();
    }

    /// Live and deleted rows that the last request scanned.
    public long rowsScanned() {
        return guard.allRows();
    }

    public long bytesScanned() {
        return guard.bytes();
    }

    /// The value of a `LIMIT` in the current request; [Integer#MAX_VALUE] for none.
    public int limit(@Nullable ValueTerm term) {
        return values.limit(term);
    }

    /// Called between the pages of a request that reads several; see [ReadBudget#checkpoint].
    public void checkpoint() {
        budget.checkpoint();
    }

    public int rowsReturned() {
        return page.rowCount();
    }

    /// The prefix of the partition that was read last: token, length and key.
    public ByteWriter lastPartition(SelectPlan selectPlan) {
        return selectPlan.simpleRow() ? commands.command().key() : rows.partition();
    }

    /// Makes the read that has begun record the cost of each partition.
    public void watchPartitions() {
        rows.watchPartitions();
    }

    /// Of the last request; empty without [#watchPartitions].
    public List<PartitionCosts.Cost> costliestPartitions() {
        return rows.costliestPartitions();
    }

    /// After a request, which may have failed within a group: states of user-defined aggregates hold memory that all
    /// functions share.
    public void discardGroup() {
        page.discardGroup();
    }

    /// Returns the row buffer to the pool. This object must not be used afterwards.
    public void release() {
        page.release();
    }

    /// The memory that its buffers retain.
    public long bytes() {
        return page.bytes() + reader.retainedBytes();
    }

    /// Begins to execute a plan over stored rows; `workspace.evaluation` has been started for the request.
    ///
    /// @return what it reads
    public ReadCommand begin(SelectPlan selectPlan, Request request, ReplicatedTable table) {
        start(selectPlan, request);
        if (request.guardrails != null) {
            guard(selectPlan, request, request.guardrails);
        }
        if (selectPlan.simpleRow()) {
            values.clear();
            return commands.writeRow(selectPlan, table);
        }
        bindValues(selectPlan, request, false);
        ReadCommand command = commands.write(selectPlan, table, values.resumed());
        if (command.kind() == ReadCommand.Kind.SCAN && selectPlan.isLikelySmall(request)) {
            command.fillCache();
        }
        if (selectPlan.returnsMostRows()
                || selectPlan.aggregates() && rowsPerPartition(selectPlan) == 1) {
            // A replica that ended its response between two siblings would split a row over two
            // snapshots.
            long extra = selectPlan.table().keepsSiblings() ? SiblingLimit.MAX : 0;
            // The end of a row with elements shows only at the next row, which would cost a
            // further round.
            extra += selectPlan.fetched().mayHaveElements() ? 1 : 0;
            int wanted = page.rowsWanted();
            if (selectPlan.where().partitions().isOneKey()) {
                wanted = Math.min(wanted, rowsPerPartition(selectPlan));
            }
            command.expectRows((int) Math.min(Integer.MAX_VALUE, wanted + extra));
            budget.allowToFinish(wanted);
        }
        if (command.isNarrowed() && !selectPlan.readsAllRows() && selectPlan.nearest() == null) {
            command.expectMatches(page.rowsWanted());
        }
        if (selectPlan.nearest() != null) {
            nearestAsked = values.limit(selectPlan.limit());
            stale = commands.seekNearest(selectPlan, values.wantedVector(), nearestAsked);
        }
        return command;
    }

    /// How many live rows of a partition the result needs at most.
    private int rowsPerPartition(SelectPlan selectPlan) {
        WhereClause where = selectPlan.where();
        if (selectPlan.distinct()) {
            return 1;
        }
        boolean takesEveryRow =
                !selectPlan.sorted()
                        && where.filters().isEmpty()
                        && where.extended() == null
                        && commands.positions() == null;
        Grouping grouping = selectPlan.grouping();
        if (takesEveryRow && grouping != null && grouping.needsOneRowPerPartition()) {
            return 1;
        }
        return takesEveryRow && !selectPlan.aggregates()
                ? values.perPartitionLimit()
                : Integer.MAX_VALUE;
    }

    /// Lets the command of [#begin] omit long runs of dead rows, dead elements and stale postings.
    public void skipTombstones() {
        SelectPlan selectPlan = Objects.requireNonNull(plan);
        WhereClause where = selectPlan.where();
        boolean namesRows = where.partitions().isKeys() && where.clustering().isRows();
        if (!selectPlan.simpleRow() && (!namesRows || selectPlan.fetched().mayHaveElements())) {
            commands.command()
                    .skipHistory(
                            workspace.evaluation.nowSeconds(),
                            selectPlan.fetched().deciding(),
                            pause);
        }
    }

    /// Lets the command of [#begin] seek past the elements and rows that the result does not need.
    public void skipUnselected() {
        SelectPlan selectPlan = Objects.requireNonNull(plan);
        if (selectPlan.simpleRow()) {
            return;
        }
        page.skipUnusedRows();
        // For one partition the command's row limit suffices, and its responses can be used for
        // read repair.
        int limit = rowsPerPartition(selectPlan);
        boolean limitsRows =
                limit != Integer.MAX_VALUE
                        && !selectPlan.where().partitions().isOneKey()
                        && !commands.command().isNarrowed();
        commands.command()
                .select(selectPlan.elements().bind(workspace.evaluation, limitsRows ? limit : 0));
        if (!selectPlan.returnsMostRows()
                && !commands.command().isNarrowed()
                && !selectPlan.table().keepsSiblings()) {
            commands.command().allowBulk(values.cellFilter(selectPlan));
        }
    }

    private void guard(SelectPlan selectPlan, Request asked, GuardrailCheck check) {
        check.readAt(asked.consistency);
        if (selectPlan.allowFiltering()) {
            check.require(GuardedFeature.ALLOW_FILTERING);
        }
        if (selectPlan.aggregates() || asked.pageSize < values.limit(selectPlan.limit())) {
            check.threshold(Threshold.PAGE_SIZE, selectPlan.table().name(), asked.pageSize);
        }
    }

    private void start(SelectPlan selectPlan, Request asked) {
        plan = selectPlan;
        request = asked;
        budget.start(asked.recipient, asked.mayBlock());
        guard.start(selectPlan.table(), workspace.evaluation.nowSeconds());
        page.start(selectPlan, asked, values.limit(selectPlan.limit()), guard.pageBytesMax());
        rows.clearPartition();
        values.check(selectPlan);
    }

    private void bindValues(SelectPlan selectPlan, Request asked, boolean isVirtual) {
        values.bind(selectPlan, asked, isVirtual);
        PagingState resumed = values.resumed();
        if (resumed != null) {
            page.start(selectPlan, asked, resumed.rowsLeft(), guard.pageBytesMax());
        }
        PagingState sorted = values.resumedSort();
        if (sorted != null) {
            page.start(selectPlan, asked, sorted.rowsLeft(), guard.pageBytesMax());
            page.sorted().resumeAfter(sorted.lastKey());
        }
    }

    /// Ends what [#begin] has begun.
    ///
    /// @param stored the rows of the command
    /// @return false if more has to be looked at than may be here: nothing was written then
    public boolean execute(RowAccess stored, ByteWriter body) {
        return execute(stored, null, null, body);
    }

    /// As [#execute], for rows that come directly from a view of this node's storage.
    ///
    /// @param suspended an earlier attempt, which is continued if its partition has not changed
    /// @throws io.helenus.sstable.selection.UnknownLivenessException after [#skipUnselected]
    public boolean executeLocal(
            RowAccess stored,
            LocalSnapshot view,
            @Nullable SuspendedRead suspended,
            ByteWriter body) {
        PartitionsRead.Position from = null;
        if (suspended != null && suspended.canResume(Objects.requireNonNull(plan), view)) {
            page.restore(suspended.page);
            guard.restore(suspended.guard);
            from = suspended.position;
        }
        return execute(stored, view, from, body);
    }

    /// Saves the progress after [#executeLocal] has used up its budget or missed the cache. Its view is still open.
    ///
    /// @return null if the read has to restart
    public @Nullable SuspendedRead suspend(LocalSnapshot view) {
        SelectPlan selectPlan = Objects.requireNonNull(plan);
        ReadCommand command = commands.command();
        if (command.kind() != ReadCommand.Kind.PARTITIONS
                || command.isNarrowed()
                || rows.partition().length() == 0
                || selectPlan.sorted()
                || selectPlan.table().keepsSiblings()
                || page.length() > SuspendedRead.PAGE_BYTES_MAX
                || selectPlan.aggregates() && guard.bytes() > SuspendedRead.PAGE_BYTES_MAX) {
            return null;
        }
        PartitionsRead.Position position = partitions.position(selectPlan.reversed());
        return position == null
                ? null
                : new SuspendedRead(
                        selectPlan,
                        view.versionOf(rows.partition().toArray()),
                        position,
                        page.save(),
                        guard.save());
    }

    private boolean execute(
            RowAccess stored,
            @Nullable LocalSnapshot local,
            PartitionsRead.@Nullable Position from,
            ByteWriter body) {
        SelectPlan selectPlan = plan;
        Request asked = request;
        if (selectPlan == null || asked == null) {
            throw new IllegalStateException("Nothing has begun");
        }
        RowAccess access = UndroppedRows.of(stored, selectPlan.table().droppedCells());
        rows.start(selectPlan, asked, local == null ? null : commands.command().selection());
        lookups.start(selectPlan, commands.command(), local, budget.mayBlock());
        try {
            if (selectPlan.simpleRow()) {
                readRow(selectPlan, asked, access);
            } else if (!readRows(selectPlan, asked, access, from)) {
                return false;
            }
        } catch (ReadLimitException e) {
            throw guard.failure(selectPlan, asked, lastPartition(selectPlan));
        } catch (IndexNotBuiltException e) {
            throw guard.indexNotAvailable(asked);
        }
        finish(selectPlan, asked, body);
        return true;
    }

    /// The shortest path: one row by its whole key.
    private void readRow(SelectPlan selectPlan, Request asked, RowAccess access) {
        if (!access.row()) {
            return;
        }
        ByteWriter rowKey = commands.command().key();
        if (rows.openRow(rowKey, access.rowArray(), access.rowOffset(), access.rowLength())) {
            StoredRow row = rows.row();
            row.atRow();
            page.take(row, rowKey.array(), 0, rowKey.length(), 0);
            page.endResult();
        }
        guard.endCommand(selectPlan, asked, rowKey);
    }

    private boolean readRows(
            SelectPlan selectPlan,
            Request asked,
            RowAccess access,
            PartitionsRead.@Nullable Position from) {
        while (!commands.isEmpty()) {
            boolean complete =
                    selectPlan.where().partitions().isKeys()
                            ? partitions.run(selectPlan, asked, commands, values, access, from)
                            : tokens.run(selectPlan, commands.positions(), values, access);
            if (!complete) {
                return false;
            }
            if (!seekFarther(selectPlan, asked, access)) {
                break;
            }
        }
        guard.endCommand(selectPlan, asked, rows.partition());
        return true;
    }

    /// If too few of the nearest rows are current and meet the conditions, requests more of them.
    ///
    /// @return whether all has to be read again
    private boolean seekFarther(SelectPlan selectPlan, Request asked, RowAccess access) {
        if (selectPlan.nearest() == null || !access.hasFarther()) {
            return false;
        }
        int limit = values.limit(selectPlan.limit());
        if (page.rowCount() >= limit && nearestAsked - staleWithinResult() >= limit) {
            return false;
        }
        nearestAsked *= NEAREST_GROWTH;
        stale = commands.seekNearest(selectPlan, values.wantedVector(), nearestAsked);
        page.start(selectPlan, asked, limit, guard.pageBytesMax());
        return true;
    }

    /// How many outdated candidates are nearer than the last row of the result.
    private long staleWithinResult() {
        page.sorted().trim();
        return Objects.requireNonNull(stale).countNearerThan(page.sorted().lastKey());
    }

    /// Executes a plan over a virtual table. An event loop limits the rows that it computes.
    ///
    /// @throws RestartException if it takes more, and this is an event loop
    public void executeVirtual(
            SelectPlan selectPlan, Request request, VirtualRead read, ByteWriter body) {
        start(selectPlan, request);
        bindValues(selectPlan, request, true);
        try {
            new VirtualScan(selectPlan, workspace, values, page)
                    .run(read, request.mayBlock() ? Integer.MAX_VALUE : LoopLimits.VIRTUAL_ENTRIES);
        } catch (ReadLimitException e) {
            throw guard.failure(selectPlan, request, rows.partition());
        }
        finish(selectPlan, request, body);
    }

    /// Executes a plan over rows that the caller supplies, on a thread that may block.
    public void executeSupplied(
            SelectPlan selectPlan,
            Request request,
            Consumer<SuppliedPage> source,
            ByteWriter body) {
        start(selectPlan, request);
        if (request.guardrails != null) {
            guard(selectPlan, request, request.guardrails);
        }
        bindValues(selectPlan, request, false);
        page.useOrdinarySize();
        SuppliedPage supplied =
                new SuppliedPage(page, budget, workspace.evaluation, values.resumed());
        try {
            source.accept(supplied);
        } catch (ReadLimitException e) {
            throw guard.failure(selectPlan, request, rows.partition());
        }
        guard.addRows(supplied.rows());
        finish(selectPlan, request, body);
    }

    private void finish(SelectPlan selectPlan, Request asked, ByteWriter body) {
        long pageBytes = page.length();
        boolean skip = asked.skipMetadata;
        byte[] changed = null;
        byte[] known = asked.resultMetadataId;
        if (asked.protocolVersion >= 5
                && known != null
                && !Arrays.equals(known, selectPlan.metadata().id())) {
            changed = selectPlan.metadata().id();
            skip = false;
        }
        page.finish(
                body,
                asked.protocolVersion,
                skip,
                changed,
                values.stateVersion(),
                values.fingerprint());
        guard.finish(selectPlan, asked, pageBytes); // logs, so it follows the last restart point
        if (!selectPlan.simpleRow()) {
            values.warnOfWildcards(asked);
        }
        if (page.isCutShort()) {
            asked.warn(
                    ("The first page of %s ends after %s rows, at the memory limit of a result (see"
                                    + " native_transport_max_result_data_in_flight). Fetch the next pages for the other rows,"
                                    + " or lower the page size")
                            .formatted(selectPlan.table(), page.rowCount()));
        }
        if (selectPlan.aggregates()) {
            warnOfManyPartitions(selectPlan.where(), asked);
        }
        plan = null;
        request = null;
        stale = null;
        rows.end();
    }

    private static void warnOfManyPartitions(WhereClause where, Request request) {
        PartitionRestrictions partitions = where.partitions();
        if (partitions.isKeys()) {
            if (!partitions.isOneKey()) {
                request.warn("Aggregation query used on multiple partition keys (IN restriction)");
            }
        } else if (!partitions.hasTokenBounds() && !filtersPartitions(where)) {
            request.warn("Aggregation query used without partition key");
        }
    }

    private static boolean filtersPartitions(WhereClause where) {
        return where.filters().stream()
                .anyMatch(filter -> filter.column().kind() == ColumnKind.PARTITION_KEY);
    }
}
