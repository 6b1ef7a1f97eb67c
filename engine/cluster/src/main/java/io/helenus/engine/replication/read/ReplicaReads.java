package io.helenus.engine.replication.read;

import io.helenus.engine.cluster.placement.ReplicaLayout;
import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.SpeculativeRetryDelay;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.replication.replica.protocol.GracePeriod;
import io.helenus.engine.replication.replica.protocol.KeyRange;
import io.helenus.engine.replication.replica.protocol.ReadRequest;
import io.helenus.engine.replication.replica.protocol.TombstoneGaps;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.ResponseWaiter;
import io.helenus.engine.storage.tombstone.TombstoneRules;
import io.helenus.engine.storage.tombstone.TombstoneRules.Scope;
import io.helenus.engine.util.budget.Charge;
import io.helenus.sstable.model.RestartException;
import io.helenus.sstable.selection.CellFilter;
import io.helenus.sstable.selection.RowSelection;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sends the rounds of one read command to replicas, awaits their responses, and performs read repair where they differ.
/// Used by the thread of its [ReplicaReadMerger].
final class ReplicaReads implements ReplicaIndexScan.Rounds {
    private static final int RESPONSE_BYTES_MIN = 256 << 10;
    private static final int RESPONSE_BYTES_MAX = 4 << 20;

    /// The size of a response is known only when it has arrived, so the charge mainly limits concurrency: the least is
    /// taken before the first request, and the most fits any budget.
    private static final int CHARGE_BYTES_MIN = 64 << 10;

    private static final int CHARGE_BYTES_MAX = 4 << 20;

    private final ReplicaClient calls;
    private final ResponseWaiter waiting;
    private final ReadCommand command;
    private final TableReplicas placement;
    private final ReplicaLayout
            plannedLayout; // the reader has chosen its replicas by this or a later one
    private final ConsistencyLevel level;
    private final GracePeriod grace;
    private final long retryNanos;
    private boolean isCharged;
    private long chargedBytes;
    private int rounds;
    private long receivedBytes;
    private long omittedRows;
    private int replicasRead = 1;
    private boolean haveAgreed;
    private int rowsMax;
    private int bytesMax = RESPONSE_BYTES_MIN;
    private @Nullable ReadProfile profile;
    private @Nullable BitSet unneeded; // null once projected responses have differed
    private @Nullable RowSelection selection; // likewise
    private @Nullable RowSelection bulkSelection; // likewise
    private @Nullable TombstoneGaps gaps;

    ReplicaReads(
            ReplicaClient calls,
            ReadCommand command,
            ConsistencyLevel level,
            ResponseWaiter waiting) {
        this.waiting = waiting;
        this.calls = calls;
        this.command = command;
        this.level = level;
        placement = command.table().replicas();
        plannedLayout = placement.layout();
        int kept = command.expiredSecondsKept();
        grace = new GracePeriod(calls.nowSeconds() - kept, command.table().graceSeconds() - kept);
        long timeoutNanos = calls.timeouts().read().toNanos();
        long configured = command.table().retryNanos(timeoutNanos);
        // The latencies of point reads say nothing about a scan.
        retryNanos =
                command.kind() == ReadCommand.Kind.SCAN
                        ? Math.max(configured, SpeculativeRetryDelay.stalled(timeoutNanos))
                        : configured;
        unneeded = command.unneeded();
        selection = command.selection();
        bulkSelection = command.bulkSelection();
        // Replicas decide expiry by this clock, and a request may have set an earlier time.
        TombstoneRules rules = command.tombstones();
        if (rules != null && rules.nowSeconds() >= grace.nowSeconds() - 1) {
            gaps = new TombstoneGaps(rules.deciding(), rules.shownRows(), rules.scope());
        }
        rowsMax = IndexScanCosts.firstRowsMax(command);
    }

    void profileInto(@Nullable ReadProfile into) {
        profile = into;
        if (into != null) {
            into.onReplicatedRead();
        }
    }

    /// Requests more from now on, because a response has ended early.
    void enlarge() {
        bytesMax = Math.min(RESPONSE_BYTES_MAX, 2 * bytesMax);
        rowsMax = rowsMax > Integer.MAX_VALUE / 4 ? rowsMax : 4 * rowsMax;
    }

    void startCharging() {
        isCharged = true;
        charge(CHARGE_BYTES_MIN);
    }

    void refund() {
        Charge.refund(chargedBytes);
        chargedBytes = 0;
    }

    private void charge(long bytes) {
        long more = Math.min(bytes, CHARGE_BYTES_MAX) - chargedBytes;
        if (more > 0) {
            Charge.memory(more, "the responses of replicas");
            chargedBytes += more;
        }
    }

    /// A reader on an event loop cannot wait for another round.
    void requireTime() {
        if (!waiting.mayBlock()) {
            throw RestartException.REPLICAS;
        }
    }

    ReadRound begin(ReplicaSet replicas, List<KeyRange> ranges) {
        ReadRound round = round(replicas, ranges);
        round.begin();
        return round;
    }

    ReadRound round(ReplicaSet replicas, List<KeyRange> ranges) {
        return round(replicas, ranges, grace);
    }

    private ReadRound round(ReplicaSet replicas, List<KeyRange> ranges, GracePeriod omitted) {
        // A small read stays usable for read repair, and a profile counts all scanned rows.
        if (bulkSelection != null && receivedBytes >= RESPONSE_BYTES_MIN && profile == null) {
            selection = bulkSelection;
        }
        CellFilter filter = selection == null ? null : selection.filter();
        return round(
                replicas,
                new ReadRequest(
                        command.table().id(),
                        rowsMax,
                        Math.min(bytesMax, calls.repairBytesMax()),
                        omitted,
                        ranges,
                        false,
                        unneeded == null && selection != null ? new BitSet(0) : unneeded,
                        filter == null
                                ? selection
                                : RowSelection.bulk(selection, filter.counting(true)),
                        gaps));
    }

    /// Requests all tombstones from now on.
    void dropGaps() {
        gaps = null;
    }

    /// For a read that has only one round: a difference in wider gaps can need another.
    void limitGapsToRows() {
        gaps = gaps == null ? null : gaps.within(Scope.ROWS);
    }

    private ReadRound round(ReplicaSet planned, ReadRequest request) {
        ReadRoute route = hasLayoutChanged() ? ReadRoute.of(placement, request) : null;
        return route == null
                ? newRound(planned, request)
                : newRound(route.replicas(), route.sent()).routedBy(route);
    }

    private boolean hasLayoutChanged() {
        return !plannedLayout.equals(placement.layout());
    }

    /// Waits for a round, and repeats it if its ranges have switched meanwhile: the former replicas may have deleted the rows. They
    /// do that only after this node has applied the switch, so a response that arrives before it is complete.
    private ReadRound awaitCurrentReplicas(ReadRound first) {
        ReadRound round = first;
        waiting.await(round::isOver);
        while (hasLayoutChanged() && !round.hasCurrentReplicas()) {
            requireTime();
            rounds++; // the rows no longer come with a Paxos promise
            round = round(round.replicas(), round.abandon());
            round.begin();
            waiting.await(round::isOver);
        }
        return round;
    }

    private ReadRound newRound(ReplicaSet replicas, ReadRequest request) {
        long delay = retryNanos;
        if (wouldRetryOnStaleReplica(replicas)) {
            delay = Math.max(delay, SpeculativeRetryDelay.stalled(calls.timeoutNanos(request)));
        }
        return new ReadRound(calls, placement, replicas, request, level, delay, waiting)
                .preferringEachQuorum(mayMissTransactions())
                .profiledBy(profile);
    }

    /// A replica that has lost writes should replace only one that has stalled, and not one that is merely late.
    private boolean wouldRetryOnStaleReplica(ReplicaSet replicas) {
        int required = placement.required(level);
        int intact = replicas.intact(level);
        return (intact == required || intact > required && retryNanos == 0)
                && intact < replicas.alive(level);
    }

    /// A transaction is acknowledged once a quorum of its coordinator's data centre has its rows. Reads by key find its
    /// locks instead.
    private boolean mayMissTransactions() {
        return command.table().isTransactional()
                && !command.isByKey()
                && (level == ConsistencyLevel.QUORUM || level == ConsistencyLevel.SERIAL)
                && placement.spansDatacenters();
    }

    long receivedBytes() {
        return receivedBytes;
    }

    long omittedRows() {
        return omittedRows;
    }

    int replicasRead() {
        return replicasRead;
    }

    /// See [ReplicaReadMerger#isUnanimous].
    boolean isUnanimous() {
        return rounds == 1 && haveAgreed;
    }

    ReadRound.Result await(ReadRound begun) {
        ReadRound round = awaitCurrentReplicas(begun);
        if (profile != null) {
            profile.countResponses();
        }
        ReadRound.Result result = round.result();
        rounds++;
        receivedBytes += round.responseBytes();
        replicasRead = Math.max(replicasRead, round.responderCount());
        if (result.request().countsOmitted()) {
            omittedRows += round.trailers().omittedRows();
        }
        haveAgreed = result.responses().size() == 1;
        if (isCharged) {
            charge(2 * round.responseBytes()); // with the copy of the current row
        }
        GapComparison comparison = GapComparison.of(result);
        if (comparison != null && comparison.differsInElements()) {
            // A response cannot end at such a gap, so the replicas send these tombstones.
            requireTime();
            gaps = gaps == null ? null : gaps.within(Scope.PARTITIONS);
            return repeat(round, result, result.request().grace());
        }
        if (comparison != null) {
            result = comparison.agreed();
            gaps = gaps != null && comparison.differsAtFirstSpan() ? gaps.showingMore() : gaps;
        }
        boolean mayLackTombstones =
                command.table().purgesAfterRepair()
                        && !result.request().grace().isEndless()
                        && round.trailers().mayLackTombstones();
        boolean hasOmissions = round.trailers().hasOmissions();
        boolean compares = hasOmissions || mayLackTombstones || command.table().repairsReads();
        if (result.responses().size() == 1 || !compares) {
            return result;
        }
        List<ReplicaDiff.Missing> missing = differences(result);
        boolean differUnseen = hasOmissions && round.trailers().differInFilteredRows();
        if (missing.isEmpty() && !differUnseen) {
            haveAgreed = comparison == null || !comparison.differs();
            return result;
        }
        requireTime();
        // A request for all tombstones should not cover a long run, of which each replica may have
        // purged another part.
        ReadRound.Result agreed =
                comparison != null && mayLackTombstones ? comparison.beforeLastSpan() : null;
        if (agreed != null && !differUnseen && differences(agreed).isEmpty()) {
            return agreed;
        }
        if (hasOmissions || mayLackTombstones) {
            // Read repair needs the omitted values, and an omitted element may keep a row alive.
            // The row that one replica seems to miss may be deleted there by an omitted tombstone.
            unneeded = null;
            bulkSelection = null;
            selection = null;
            GracePeriod tombstones =
                    mayLackTombstones ? GracePeriod.ENDLESS : result.request().grace();
            return repeat(round, result, tombstones);
        }
        calls.readRepairs().increment();
        if (profile != null) {
            profile.onReadRepair();
        }
        new BlockingReadRepair(calls, command.table(), level, waiting)
                .repair(missing, round.replicas(), result.from());
        return result;
    }

    private ReadRound.Result repeat(ReadRound round, ReadRound.Result result, GracePeriod omitted) {
        ReadRound again = round(round.replicas(), result.request().ranges(), omitted);
        again.begin();
        return await(again);
    }

    private List<ReplicaDiff.Missing> differences(ReadRound.Result result) {
        return new ReplicaDiff(
                        command.table().incarnation(), command.table().store().settings().erasure())
                .compare(result);
    }

    @Override
    public ReadRound.Result reread(ReplicaSet replicas, ReadRequest request) {
        requireTime();
        ReadRound round = round(replicas, request);
        round.begin();
        return awaitCurrentReplicas(round).result();
    }

    /// Drivers retry a read timeout once if enough replicas have responded, but without the data.
    @Override
    public RuntimeException rowChanged(int parts) {
        int required = placement.required(level);
        return new CqlException.Request(
                ErrorCode.READ_TIMEOUT,
                level.code(),
                required,
                required,
                false,
                "",
                Map.of(),
                "A row of %s.%s is too large for one response, and changed while it was read in %s parts. Retry the read, or select fewer columns or elements"
                        .formatted(command.table().keyspace(), command.table().name(), parts));
    }

    @Override
    public Supplier<ReadRound.Result> places(
            ReplicaSet replicas, List<KeyRange> searched, int positionsMax) {
        int bytes =
                rounds == 0
                        ? Math.min(
                                bytesMax,
                                IndexScanCosts.firstBytesMax(
                                        command, searched.size(), positionsMax))
                        : bytesMax;
        ReadRequest request =
                new ReadRequest(command.table().id(), positionsMax, bytes, grace, searched);
        ReadRound round = round(replicas, request);
        round.begin();
        return () -> awaitCurrentReplicas(round).result();
    }

    @Override
    public Supplier<ReadRound.Result> rows(ReplicaSet replicas, List<KeyRange> ranges, int limit) {
        gaps = null; // the index has already passed over the tombstones
        rowsMax = limit == 0 ? command.rowsMax() : limit;
        if (limit > IndexScanCosts.POSITIONS_MAX) {
            bytesMax = Math.min(RESPONSE_BYTES_MAX, 2 * bytesMax);
        }
        ReadRound round = begin(replicas, ranges);
        return () -> await(round);
    }
}
