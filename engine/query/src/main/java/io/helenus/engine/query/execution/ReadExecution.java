package io.helenus.engine.query.execution;

import io.helenus.engine.cluster.auth.Authorizer;
import io.helenus.engine.cluster.auth.Permission;
import io.helenus.engine.cluster.auth.Resource;
import io.helenus.engine.cluster.clock.WriteClock;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.BoundValues;
import io.helenus.engine.query.ClientState;
import io.helenus.engine.query.ReadFollower;
import io.helenus.engine.query.ReadLeader;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.RequestHandle;
import io.helenus.engine.query.RequestHandler.Outcome;
import io.helenus.engine.query.SchemaAuthority;
import io.helenus.engine.query.SharedReads;
import io.helenus.engine.query.access.DataPermissions;
import io.helenus.engine.query.changefeed.ChangeQueries;
import io.helenus.engine.query.select.PausedScans;
import io.helenus.engine.query.select.SelectPlan;
import io.helenus.engine.query.select.SuspendedRead;
import io.helenus.engine.query.select.VirtualRead;
import io.helenus.engine.query.statement.Statement;
import io.helenus.engine.replication.Coordinator;
import io.helenus.engine.replication.CoordinatorComponents;
import io.helenus.engine.replication.ratelimit.PartitionAdmission;
import io.helenus.engine.replication.ratelimit.ThroughputCaps;
import io.helenus.engine.replication.read.AsyncRead;
import io.helenus.engine.replication.read.LocalSnapshot;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.replication.read.RowAccess;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.transaction.PartitionRead;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.VirtualQuery;
import io.helenus.engine.util.budget.LoopLimits;
import io.helenus.engine.util.clock.WallClock;
import io.helenus.engine.util.metrics.PartitionOperation;
import io.helenus.engine.util.shortcut.Shortcut;
import io.helenus.engine.util.tracing.Trace;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.file.SSTableVersionException;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RestartException;
import io.helenus.sstable.model.RestartException.Reason;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.selection.UnknownLivenessException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Executes `SELECT` on stored tables, virtual tables and change feeds, and `EXPLAIN`. Any thread.
public final class ReadExecution {

    private static final long LWT_POLL_NANOS = 1_000_000;
    private static final long OMITTED_ROW_BYTES_MIN = 64;

    /// The identical responses of a replicated read that has left its event loop.
    private record Responses(AsyncRead read) implements Request.Progress {
        @Override
        public int heldBytes() {
            return read.heldBytes();
        }
    }

    private final SchemaAuthority schemas;
    private final Authorizer authorizer;
    private final Coordinator coordinator;
    private final CoordinatorComponents replication;
    private final WallClock wallMicros;
    private final WriteClock clock;
    private final RequestMeter meter;
    private final PartitionAdmission partitions;
    private final PausedScans pausedScans = new PausedScans();

    public ReadExecution(
            SchemaAuthority schemas,
            Authorizer authorizer,
            CoordinatorComponents replication,
            RequestMeter meter,
            PartitionAdmission partitions) {
        this.schemas = schemas;
        this.authorizer = authorizer;
        this.replication = replication;
        coordinator = replication.coordinator;
        wallMicros = replication.coordinator.environment().wallMicros();
        clock = replication.writeClock;
        this.meter = meter;
        this.partitions = partitions;
    }

    /// Executes a read, or takes its result from an identical one; see [SharedReads].
    public Outcome read(
            Worker worker,
            Statement.Bound bound,
            Statement.Read read,
            Request request,
            BoundValues values,
            ByteWriter body) {
        Outcome outcome = executeOrShare(worker, bound, read, request, values, body);
        RequestHandle handle = outcome == Outcome.ASKED ? request.recipient.handle() : null;
        if (handle != null) {
            handle.reads(bound.access()); // it can be cancelled while it waits for replicas
        }
        return outcome;
    }

    private Outcome executeOrShare(
            Worker worker,
            Statement.Bound bound,
            Statement.Read read,
            Request request,
            BoundValues values,
            ByteWriter body) {
        if (request.shared instanceof ReadLeader leader) {
            if (request.mayBlock()) {
                leader.close();
            }
            int start = body.length();
            List<String> ofConnection = List.copyOf(request.warnings());
            Outcome outcome = execute(worker, bound, read, request, values, body, false);
            if (outcome == Outcome.ASKED) {
                leader.close();
            } else if (outcome == Outcome.DONE) {
                int rows = worker.select.rowsReturned();
                leader.publish(read.sharingKey(), request, values, body, start, rows, ofConnection);
            }
            return outcome;
        }
        if (request.shared instanceof ReadFollower follower
                && !request.isTraced()
                && follower.copyResult(read.sharingKey(), request, values, body)) {
            meter.sharedRead();
            return Outcome.DONE;
        }
        Outcome outcome = execute(worker, bound, read, request, values, body, false);
        if (outcome != Outcome.DONE) {
            SharedReads.recordRunning(read.sharingKey(), request, values, request.begunMicros);
        }
        return outcome;
    }

    /// @param hasFailedHere whether this node's own files have failed the read, so that it goes to the replicas
    private Outcome execute(
            Worker worker,
            Statement.Bound bound,
            Statement.Read read,
            Request request,
            BoundValues values,
            ByteWriter body,
            boolean hasFailedHere) {
        read.table().replicas().requireRead(request.consistency);
        SelectPlan plan = read.plan();
        replication.admitRead(plan.table(), request.consistency);
        AsyncRead asked = request.asked;
        Request.Progress progress = request.mayBlock() ? request.takeProgress() : null;
        long begun = asked == null ? wallMicros.getAsLong() : request.begunMicros;
        if (!request.mayBlock()) {
            request.begunMicros = begun;
        }
        request.client.driverClock().onRead(request.defaultTimestamp, begun);
        boolean mayRunHere = request.mayBlock() || asked != null || plan.startsOnLoop(request);
        boolean hasLists = !plan.simpleRow() && values.bytes() > LoopLimits.VALUE_BYTES;
        if (!request.mayBlock() && (hasLists || !mayRunHere && read.sharingKey() == null)) {
            request.sharedReads = null;
            return request.restart(Reason.WORK);
        }
        boolean isSerialOnOnlyReplica =
                request.consistency.isSerial() && read.table().replicas().areHereOnly();
        long evaluated = isSerialOnOnlyReplica ? clock.serialMicros(begun) : begun;
        // Cells must not expire between the two parts of a resumed read.
        worker.startEvaluation(request, values, progress == null ? evaluated : request.begunMicros);
        int start = body.length();
        ReadCommand command = worker.select.begin(plan, request, read.table());
        if (request.claimPartitionAdmission()) {
            admit(command, request, begun);
        }
        if (needsTransaction(worker, command, request)) {
            return request.mayBlock()
                    ? readInTransaction(worker, bound, read, request, command, begun, body)
                    : request.restart(Reason.REPLICAS);
        }
        if (isSerialOnOnlyReplica && overtakesLwt(command, evaluated)) {
            if (!request.mayBlock()) {
                return request.restart(Reason.STATE);
            }
            worker.startEvaluation(request, values, awaitLwts(command, request));
            command = worker.select.begin(plan, request, read.table());
        }
        boolean isShared = SharedReads.join(read.sharingKey(), request, values, begun);
        if (isShared || !mayRunHere) {
            return isShared ? request.awaitResponses() : request.restart(Reason.WORK);
        }
        coordinator.finishDecided(command, request.consistency, request.mayBlock());
        enableShortcuts(worker);
        meter.watchPartitions(worker, plan);
        if (asked == null && !request.mayBlock() && !request.isTraced()) {
            asked = worker.reads.ask(command, request.consistency);
            if (asked != null) {
                request.asked = asked;
                return request.awaitResponses();
            }
        }
        Reason reason;
        RowAccess opened = null;
        try (RowAccess rows =
                hasFailedHere
                        ? worker.reads.openOnReplicas(command, request.consistency)
                        : open(worker, command, request, progress)) {
            opened = rows;
            reason =
                    worker.reads.isLocal(rows)
                            ? executeLocal(worker, read, request, rows, progress, body)
                            : worker.select.execute(rows, body) ? null : Reason.WORK;
            if (reason == null) {
                record(worker, bound, read, request, rows, begun);
                return Outcome.DONE;
            }
        } catch (RestartException e) {
            reason = e.reason();
        } catch (CqlException e) {
            chargeSize(worker, read, request, opened);
            meter.failedRead(worker, bound, read, request, opened, begun);
            throw e;
        } catch (CorruptSSTableException | UncheckedIOException e) {
            if (hasFailedHere || !coordinator.mayReadElsewhere(e, read.table())) {
                throw coordinator.readFailed(e, request.consistency);
            }
            if (request.mayBlock()) {
                body.setLength(start);
                worker.select.discardGroup();
                return execute(worker, bound, read, request, values, body, true);
            }
            reason = Reason.REPLICAS;
        } catch (SSTableVersionException | ReplicaFormatException e) {
            throw coordinator.readFailed(e, request.consistency);
        }
        body.setLength(start);
        return leaveLoop(worker, plan, request, reason);
    }

    /// Charges the table's cap the first unit of each partition.
    private void admit(ReadCommand command, Request request, long micros) {
        ReplicatedTable table = command.table();
        if (!table.throughputCap().limitsReads()) {
            partitions.admitRead(command, micros);
            return;
        }
        replication.throughputCaps.require(table, PartitionOperation.READ);
        partitions.admitRead(command, micros);
        chargeUnits(table, request, command.isByKey() ? command.partitions() : 1);
    }

    /// Charges the table's cap the units after the first. Rows that replicas have filtered out count with the size of the others.
    private void chargeSize(
            Worker worker, Statement.Read read, Request request, @Nullable RowAccess rows) {
        if (read.table().throughputCap().limitsReads()) {
            long bytes = worker.select.bytesScanned();
            long rowBytes =
                    Math.max(
                            OMITTED_ROW_BYTES_MIN,
                            bytes / Math.max(1, worker.select.rowsScanned()));
            long omitted = rows == null ? 0 : rows.omittedRows() * rowBytes;
            chargeUnits(read.table(), request, ThroughputCaps.readUnits(bytes + omitted) - 1);
        }
    }

    private void chargeUnits(ReplicatedTable table, Request request, long units) {
        boolean isEventual =
                request.consistency == ConsistencyLevel.ONE
                        || request.consistency == ConsistencyLevel.LOCAL_ONE;
        double factor = isEventual ? ThroughputCaps.EVENTUAL_READ : 1;
        replication.throughputCaps.charge(table, PartitionOperation.READ, factor * units);
    }

    private static void enableShortcuts(Worker worker) {
        if (worker.reads.uses(Shortcut.SKIP_TOMBSTONES)) {
            worker.select.skipTombstones();
        }
        if (worker.reads.uses(Shortcut.SKIP_UNSELECTED)) {
            worker.select.skipUnselected();
        }
    }

    /// Records a completed read in its plan's history, the metrics and the trace.
    private void record(
            Worker worker,
            Statement.Bound bound,
            Statement.Read read,
            Request request,
            RowAccess rows,
            long begunMicros) {
        if (!read.plan().simpleRow()) {
            read.plan()
                    .history()
                    .recordCompleted(worker.select.rowsScanned(), worker.select.bytesScanned());
        }
        chargeSize(worker, read, request, rows);
        meter.read(worker, bound, read, request, rows, begunMicros);
        if (request.mayBlock()) {
            trace(read, worker, RequestMeter.sstables(worker, rows));
        }
    }

    private static RowAccess open(
            Worker worker,
            ReadCommand command,
            Request request,
            Request.@Nullable Progress progress) {
        if (request.asked != null) {
            return worker.reads.open(command, request.asked);
        }
        RowAccess resumed =
                progress instanceof Responses(AsyncRead read) ? read.resume(command) : null;
        return resumed != null
                ? resumed
                : worker.reads.open(command, request.consistency, request.mayBlock());
    }

    /// @return why the read has to leave its event loop; null if it is complete
    private static @Nullable Reason executeLocal(
            Worker worker,
            Statement.Read read,
            Request request,
            RowAccess rows,
            Request.@Nullable Progress progress,
            ByteWriter body) {
        LocalSnapshot view = worker.reads.localSnapshot();
        Reason reason = Reason.WORK;
        try {
            if (worker.select.executeLocal(
                    rows, view, progress instanceof SuspendedRead earlier ? earlier : null, body)) {
                return null;
            }
        } catch (UnknownLivenessException e) {
            worker.select.discardGroup();
            var _ = worker.select.begin(read.plan(), request, read.table());
            worker.select.skipTombstones();
            return worker.select.execute(rows, body) ? null : reason;
        } catch (RestartException e) {
            reason = e.reason(); // the rows before the missing block are kept
        }
        // Reads may still join a leader's group, and its execution has to begin after they have
        // arrived.
        SuspendedRead suspended =
                request.shared == null && mayResume(worker, request)
                        ? worker.select.suspend(view)
                        : null;
        if (suspended != null) {
            request.saveProgress(suspended);
        }
        return reason;
    }

    private static boolean mayResume(Worker worker, Request request) {
        return worker.reads.uses(Shortcut.RESUME_READS) && !request.consistency.isSerial();
    }

    private static Outcome leaveLoop(
            Worker worker, SelectPlan plan, Request request, Reason reason) {
        if (!plan.simpleRow()) {
            plan.history().recordLeftLoop();
        }
        AsyncRead asked = request.asked;
        if (asked != null && mayResume(worker, request) && asked.isResumable()) {
            request.saveProgress(new Responses(asked));
        }
        return request.restart(reason);
    }

    private boolean needsTransaction(Worker worker, ReadCommand command, Request request) {
        if (command.partitions() == 0) {
            return false;
        }
        return PartitionRead.isNeededFor(command, request.consistency)
                || PartitionRead.isPossibleFor(command, request.consistency)
                        && !worker.reads.isProfiling();
    }

    /// On the only replica, whether the read could find a cell expired that an LWT has found live, without seeing that LWT's write,
    /// which waits for its fsync.
    private boolean overtakesLwt(ReadCommand command, long micros) {
        long seconds = TimeUnit.MICROSECONDS.toSeconds(micros);
        for (int i = 0; command.isByKey() && i < command.partitions(); i++) {
            if (replication.queues.isEvaluatedBefore(
                    RowKeys.token(command.partitionOf(i), 0), seconds)) {
                return true;
            }
        }
        return false;
    }

    /// Polls, because waiters in the lock's queue need a thread of the pool that this one blocks.
    ///
    /// @return the time for the read
    private long awaitLwts(ReadCommand command, Request request) {
        CoordinatorEnvironment environment = coordinator.environment();
        long deadlineNanos =
                environment.nanoTime().getAsLong() + replication.calls.timeouts().read().toNanos();
        while (true) {
            long micros = clock.serialMicros(wallMicros.getAsLong());
            if (!overtakesLwt(command, micros)) {
                return micros;
            }
            if (environment.nanoTime().getAsLong() - deadlineNanos >= 0) {
                throw replication.calls.failures().readTimeout(request.consistency, 0, 1);
            }
            environment.timer().sleep(LWT_POLL_NANOS);
        }
    }

    private Outcome readInTransaction(
            Worker worker,
            Statement.Bound bound,
            Statement.Read read,
            Request request,
            ReadCommand command,
            long begunMicros,
            ByteWriter body) {
        try {
            new SerialRead(worker, bound, read, request, command, body)
                    .run(replication.transactions::execute);
        } catch (CorruptSSTableException | SSTableVersionException | UncheckedIOException e) {
            throw coordinator.readFailed(e, request.consistency);
        }
        chargeSize(worker, read, request, null);
        meter.read(worker, bound, read, request, null, begunMicros);
        trace(read, worker, RequestMeter.NOT_LOCAL);
        return Outcome.DONE;
    }

    private static void trace(Statement.Read read, Worker worker, int sstables) {
        Trace trace = Trace.current();
        if (trace != null) {
            if (sstables != RequestMeter.NOT_LOCAL) {
                trace.add("Merged data from memtables and %s sstables".formatted(sstables));
            }
            trace.add(
                    "Read %s live rows and %s tombstone cells of %s"
                            .formatted(
                                    worker.select.rowsRead(),
                                    worker.select.tombstonesRead(),
                                    read.plan().table()));
        }
    }

    public Outcome readVirtual(
            Worker worker,
            Statement.ReadVirtual read,
            Request request,
            BoundValues values,
            ByteWriter body) {
        if (!request.mayBlock() && read.table().waitsForDisk()) {
            return request.restart(Reason.DISK);
        }
        long begun = wallMicros.getAsLong();
        ClientState client = request.client;
        worker.startEvaluation(request, values, begun);
        boolean mayMonitor =
                authorizer.allows(client.principal(), Permission.SELECT, Resource.ALL_MBEANS);
        var viewer =
                new VirtualQuery.Viewer(
                        client.role(), mayMonitor, table -> mayReadKeys(client, table));
        worker.select.executeVirtual(
                read.plan(),
                request,
                new VirtualRead(read.table(), viewer, pausedScans, begun),
                body);
        meter.virtualRead(worker, request, begun);
        return Outcome.DONE;
    }

    private boolean mayReadKeys(ClientState client, TableSchema table) {
        return client.isInternal()
                || DataPermissions.mayReadKeys(
                        table, schemas.current(), authorizer, client.principal());
    }

    public Outcome readChanges(
            Worker worker,
            Statement.Bound bound,
            Statement.ReadChanges read,
            Request request,
            BoundValues values,
            ByteWriter body) {
        long begun = wallMicros.getAsLong();
        worker.startEvaluation(request, values, begun);
        ChangeQueries feeds = new ChangeQueries(replication.changeReader, wallMicros);
        try {
            worker.select.executeSupplied(
                    read.plan().select(),
                    request,
                    page -> feeds.fill(read.plan(), request, page),
                    body);
        } catch (CqlException.Request e) {
            // A replica knows only that the log is missing, which looks like damage.
            read.plan().requireFeed(schemas.current());
            throw e;
        }
        meter.read(worker, bound, read.asScan(), request, null, begun);
        return Outcome.DONE;
    }

    public Outcome explain(
            Worker worker,
            Statement.Bound bound,
            Statement.Explain explain,
            Request request,
            BoundValues values,
            ByteWriter body) {
        worker.startEvaluation(request, values, wallMicros.getAsLong());
        new ExplainExecution(explain, bound.schema(), worker, request)
                .run(
                        page -> {
                            if (explain.statement() instanceof Statement.Read read) {
                                read(worker, bound, read, request, values, page);
                            } else if (explain.statement() instanceof Statement.ReadVirtual read) {
                                readVirtual(worker, read, request, values, page);
                            }
                        },
                        body);
        return Outcome.DONE;
    }
}
