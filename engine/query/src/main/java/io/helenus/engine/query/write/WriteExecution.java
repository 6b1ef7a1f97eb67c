package io.helenus.engine.query.write;

import io.helenus.engine.cluster.auth.Authorizer;
import io.helenus.engine.cluster.barrier.WritesInFlight;
import io.helenus.engine.cluster.clock.WriteClock;
import io.helenus.engine.cluster.disk.Disks;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.query.BoundValues;
import io.helenus.engine.query.ClientState;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.RequestHandler.BatchKind;
import io.helenus.engine.query.RequestHandler.Completion;
import io.helenus.engine.query.RequestHandler.Outcome;
import io.helenus.engine.query.execution.RequestMeter;
import io.helenus.engine.query.execution.Worker;
import io.helenus.engine.query.execution.WorkerPool;
import io.helenus.engine.query.modification.ModificationPlan;
import io.helenus.engine.query.modification.SiblingMutation;
import io.helenus.engine.query.modification.SiblingRules;
import io.helenus.engine.query.result.ResultKind;
import io.helenus.engine.query.statement.BatchKinds;
import io.helenus.engine.query.statement.BatchPart;
import io.helenus.engine.query.statement.Statement;
import io.helenus.engine.query.statement.WriteRoute;
import io.helenus.engine.query.transaction.TransactionPlan;
import io.helenus.engine.query.transaction.TransactionRunner;
import io.helenus.engine.replication.Coordinator;
import io.helenus.engine.replication.CoordinatorComponents;
import io.helenus.engine.replication.changefeed.capture.ChangeCapture;
import io.helenus.engine.replication.ratelimit.PartitionAdmission;
import io.helenus.engine.replication.ratelimit.ThroughputCaps;
import io.helenus.engine.replication.replica.PartitionLocks;
import io.helenus.engine.replication.replica.PartitionLocks.Turn;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.replication.siblings.Dot;
import io.helenus.engine.replication.transaction.Transaction;
import io.helenus.engine.replication.transaction.TransactionResult;
import io.helenus.engine.replication.view.update.ViewWriteLimit;
import io.helenus.engine.replication.write.WriteCompletion;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.util.budget.LoopLimits;
import io.helenus.engine.util.clock.WallClock;
import io.helenus.engine.util.metrics.Delay;
import io.helenus.engine.util.metrics.PartitionOperation;
import io.helenus.engine.util.tracing.Trace;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.file.SSTableVersionException;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RestartException.Reason;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Executes admitted writes: directly if they touch one partition without a read, otherwise as a batch or a
/// transaction. Any thread; a request's own state is in its [Worker].
public final class WriteExecution {
    static final byte[] VOID = new ByteWriter(Integer.BYTES).writeInt(ResultKind.VOID).toArray();

    private final Coordinator coordinator;
    private final CoordinatorComponents replication;
    private final WritesInFlight inFlight;
    private final WorkerPool workers;
    private final WallClock wallMicros;
    private final WriteClock clock;
    private final RequestMeter meter;
    private final PartitionAdmission admission;
    private final ThroughputCaps caps;
    private final DiskAdmission diskSpace;

    private final BatchRun.Shared runs;
    private final TransactionRunner transactions;

    public WriteExecution(
            CoordinatorComponents replication,
            Authorizer authorizer,
            WorkerPool workers,
            RequestMeter meter,
            PartitionAdmission admission,
            Disks disks) {
        this.replication = replication;
        coordinator = replication.coordinator;
        inFlight = coordinator.environment().writesInFlight();
        this.workers = workers;
        wallMicros = replication.coordinator.environment().wallMicros();
        clock = replication.writeClock;
        this.meter = meter;
        this.admission = admission;
        caps = replication.throughputCaps;
        diskSpace = new DiskAdmission(disks, replication.calls.failures());

        runs = new BatchRun.Shared(replication, wallMicros, clock, meter, admission);
        transactions = new TransactionRunner(replication, admission, authorizer);
    }

    /// Executes a write that [is direct][Statement.Write#isDirect].
    public Outcome write(
            Worker worker,
            Statement.Bound bound,
            Statement.Write write,
            Request request,
            BoundValues values,
            ByteWriter body,
            Completion later) {
        WritesInFlight.Ticket ticket = inFlight.begin();
        try {
            return writeDirectly(worker, bound, write, request, values, body, later);
        } finally {
            ticket.end();
        }
    }

    private Outcome writeDirectly(
            Worker worker,
            Statement.Bound bound,
            Statement.Write write,
            Request request,
            BoundValues values,
            ByteWriter body,
            Completion later) {
        ModificationPlan plan = write.plan();
        ReplicatedTable table = write.table();
        requireReplicas(write, request);
        if (diskSpace.appliesTo(request)) {
            checkDisks(
                    worker,
                    write,
                    request,
                    values,
                    write.isCounter() ? WriteType.COUNTER : WriteType.SIMPLE);
        }
        if (write.route() == WriteRoute.SIBLING) {
            return writeSibling(worker, bound, write, request, values, body, later);
        }
        long begun = wallMicros.getAsLong();
        long now = worker.startEvaluation(request, values, begun);
        limitDefaultTimestamp(worker, write, request, begun);
        long timestamp =
                request.defaultTimestamp != Request.NO_TIMESTAMP
                        ? request.defaultTimestamp
                        : clock.next();
        long epoch = bound.schema().epoch();
        plan.execute(
                worker.workspace,
                timestamp,
                now,
                worker.times,
                (_, token, key, offset, length) ->
                        worker.mutation.begin(epoch, token, key, offset, length));
        if (worker.mutation.isEmpty()) {
            body.writeBytes(VOID);
            return Outcome.DONE;
        }
        ViewWriteLimit.check(table, worker.mutationBytes);
        admit(worker, table, request, begun);
        ChangeCapture.mark(table, worker.mutationBytes);
        if (request.isTraced()) {
            Trace.tell(() -> "Writing to " + plan.table());
        }
        boolean counts = write.isCounter();
        WriteType type = counts ? WriteType.COUNTER : WriteType.SIMPLE;
        WriteCompletion end = new SingleWrite(later, request, type, bound, table, begun);
        boolean isDone =
                counts
                        ? coordinator.add(worker.reads, table, worker.mutationBytes, end)
                        : coordinator.write(table, worker.mutationBytes, end);
        if (!isDone) {
            return Outcome.LATER;
        }
        replication.changeOrder.requireCaptured(table, request.consistency, type, begun);
        body.writeBytes(VOID);
        request.elapsedMicros = meter.write(worker.slot, table, bound, request, begun);
        return Outcome.DONE;
    }

    /// A default timestamp can be in the future if the application has chosen it. The worker's evaluation has the statement's values.
    private static void limitDefaultTimestamp(
            Worker worker, Statement.Write write, Request request, long micros) {
        if (request.defaultTimestamp <= micros || write.plan().hasOwnTimestamp(worker.workspace)) {
            return;
        }
        if (write.isCounter()) {
            request.defaultTimestamp = Request.NO_TIMESTAMP; // the coordinator chooses one
        } else {
            worker.workspace.timestampLimit.accept(write.plan().table(), request.defaultTimestamp);
        }
    }

    /// The same for a batch. An LWT does not use the default timestamp.
    private static void limitDefaultTimestamp(Worker worker, BatchRequest batch) {
        Request request = batch.request();
        long micros = request.begunMicros;
        if (request.defaultTimestamp <= micros || batch.isConditional()) {
            return;
        }
        for (BatchPart part : batch.parts()) {
            worker.startEvaluation(request, worker.inOrder(part.bound(), part.given()), micros);
            if (BatchRun.timestampOfBatch(part, worker.workspace) == Request.NO_TIMESTAMP) {
                limitDefaultTimestamp(worker, part.write(), request, micros);
            }
        }
    }

    /// To one row of a table with siblings. The request's timestamp is not used.
    private Outcome writeSibling(
            Worker worker,
            Statement.Bound bound,
            Statement.Write write,
            Request request,
            BoundValues values,
            ByteWriter body,
            Completion later) {
        ReplicatedTable table = write.table();
        long begun = wallMicros.getAsLong();
        long now = worker.startEvaluation(request, values, begun);
        long epoch = bound.schema().epoch();
        Dot dot =
                SiblingMutation.encode(
                        write.plan(), worker.workspace, epoch, now, worker.times, worker.mutation);
        admit(worker, table, request, begun);
        SingleWrite end = new SingleWrite(later, request, WriteType.SIMPLE, bound, table, begun);
        boolean isDone =
                write.plan().deletesRows()
                        ? coordinator.write(table, worker.mutationBytes, end)
                        : replication.siblings.write(
                                table, worker.mutationBytes, dot, end::warn, end);
        if (!isDone) {
            return Outcome.LATER;
        }
        end.addedWarnings().forEach(request::warn);
        body.writeBytes(VOID);
        request.elapsedMicros = meter.write(worker.slot, table, bound, request, begun);
        return Outcome.DONE;
    }

    private void admit(Worker worker, ReplicatedTable table, Request request, long micros) {
        if (request.claimPartitionAdmission()) {
            caps.require(table, PartitionOperation.WRITE);
            admission.admitWrite(table, worker.workspace.partitionKey, micros);
            int units = ThroughputCaps.writeUnits(worker.mutationBytes.length());
            caps.charge(table, PartitionOperation.WRITE, units);
            meter.sample(table, worker.workspace.partitionKey, worker.mutationBytes.length());
        }
    }

    static void requireReplicas(Statement.Write write, Request request) {
        TableReplicas replicas = write.table().replicas();
        if (write.isCounter()) {
            replicas.requireCounterWrite(request.consistency, write.plan().table().name());
        } else {
            replicas.requireWrite(request.consistency);
        }
    }

    private final class SingleWrite extends PendingWrite {
        private final Statement.Bound bound;
        private final ReplicatedTable table;
        private final ClientState client;
        private final long begunMicros;
        private final long queuedNanos;

        SingleWrite(
                Completion later,
                Request request,
                WriteType type,
                Statement.Bound bound,
                ReplicatedTable table,
                long begunMicros) {
            super(later, request, type, null);
            this.bound = bound;
            this.table = table;
            this.begunMicros = begunMicros;
            client = request.client;
            queuedNanos = request.queuedNanos;
        }

        @Override
        void requireCaptured() {
            replication.changeOrder.requireCaptured(table, consistency(), type(), begunMicros);
        }

        @Override
        void measure(Delay waitedFor) {
            meter.pendingWrite(table, bound, client, begunMicros, queuedNanos, waitedFor);
        }
    }

    /// @param kind null for a statement that writes to several partitions by itself
    public Outcome batch(
            Worker worker,
            Schema schema,
            @Nullable BatchKind kind,
            Request request,
            List<BatchPart> parts,
            ByteWriter body,
            Completion later) {
        if (request.begunMicros == 0) {
            request.begunMicros = wallMicros.getAsLong();
        }
        WritesInFlight.Ticket ticket = inFlight.begin();
        try {
            return batch(worker, new BatchRequest(schema, kind, request, parts, later), body);
        } finally {
            ticket.end();
        }
    }

    private Outcome batch(Worker worker, BatchRequest batch, ByteWriter body) {
        Request request = batch.request();
        List<BatchPart> parts = batch.parts();
        if (diskSpace.appliesTo(request)) {
            checkDisks(worker, batch);
        }
        if (batch.isTransactional()) {
            return request.mayBlock()
                    ? runTransaction(worker, batch, body)
                    : request.restart(Reason.REPLICAS);
        }
        boolean isDependent = false;
        for (BatchPart part : parts) {
            SiblingRules.checkInBatch(part.write().plan());
            isDependent |= part.isDependent();
            if (!request.mayBlock() && part.write().readsFirst()) {
                return request.restart(Reason.DISK);
            }
        }
        limitDefaultTimestamp(worker, batch);

        if (!isDependent) {
            return run(worker, batch, body, null);
        }
        if (!request.mayBlock() && parts.size() > LoopLimits.BATCH_STATEMENTS) {
            return request.restart(Reason.WORK);
        }
        if (!request.mayBlock() && batch.isReplicatedLwt() && batch.later().loop() == null) {
            return request.restart(Reason.REPLICAS);
        }
        boolean usesRegister = batch.isReplicatedLwt();
        if (usesRegister && request.mayBlock()) {
            return runTransaction(worker, batch, body);
        }
        long[] tokens = tokens(worker, request, parts);
        if (usesRegister && isContended(worker, request, parts.getFirst())) {
            return request.restart(Reason.STATE);
        }
        admitConditional(worker, request, parts);
        Turn turn = replication.queues.tryEnter(tokens);
        if (usesRegister) {
            return turn != null && new LoopLwt(runs, workers, batch.detach(), turn).begin()
                    ? Outcome.LATER
                    : request.restart(Reason.STATE);
        }
        if (turn != null) {
            return run(worker, batch, body, turn);
        }
        BatchRequest detached = batch.detach();
        ByteBuffer row = onlyRow(worker, request, parts);
        WritesInFlight.Ticket queued = inFlight.begin();
        PartitionLocks.Task task = turnCome -> runLater(detached, turnCome, queued);
        replication.queues.enter(
                row == null ? task : new RowWaiter(row, task),
                detached.lockTimeout(replication.calls, tokens.length, queued),
                tokens);
        return Outcome.LATER;
    }

    /// Executes `BEGIN TRANSACTION`, on a thread that may block.
    public Outcome transact(
            Worker worker,
            Statement.Bound bound,
            TransactionPlan plan,
            Request request,
            BoundValues values,
            ByteWriter body) {
        long begun = wallMicros.getAsLong();
        worker.startEvaluation(request, values, begun);
        if (diskSpace.appliesTo(request)) {
            for (TransactionPlan.Write write : plan.writes()) {
                diskSpace.check(
                        request, write.table(), write.plan(), worker.workspace, WriteType.CAS);
            }
        }

        try {
            transactions.run(plan, source(bound), request, buffers(worker), body);
        } finally {
            worker.endWrite();
        }
        meter.transaction(plan.tables().getFirst(), bound, request, begun);
        return Outcome.DONE;
    }

    private static TransactionRunner.Source source(Statement.Bound bound) {
        return new TransactionRunner.Source(
                bound.text(), bound.schema().epoch(), bound.callsUsers());
    }

    private static TransactionRunner.Buffers buffers(Worker worker) {
        return new TransactionRunner.Buffers(worker.workspace, worker.select, worker.collector);
    }

    /// A `BEGIN TRANSACTION` that another coordinator has admitted.
    public Transaction forwarded(
            Worker worker, Statement.Bound bound, TransactionPlan plan, Request request) {
        worker.startEvaluation(
                request, worker.inOrder(bound, request.values), wallMicros.getAsLong());
        return transactions.forwarded(plan, source(bound), request, buffers(worker));
    }

    /// Executes the writes that another coordinator has admitted.
    public TransactionResult runForwarded(
            Worker worker,
            @Nullable BatchKind kind,
            Request request,
            List<BatchPart> parts,
            Function<Transaction, TransactionResult> protocol) {
        BatchRequest batch =
                new BatchRequest(parts.getFirst().bound().schema(), kind, request, parts, null);
        TransactionResult result = protocol.apply(new TransactionalBatch(runs, worker, batch));
        meter.sample(worker.collector);
        caps.chargeWrites(worker.collector, 1);
        return result;
    }

    private void checkDisks(Worker worker, BatchRequest batch) {
        boolean needsPaxos = batch.isConditional() || batch.isTransactional();
        for (BatchPart part : batch.parts()) {
            WriteType type =
                    BatchKinds.writeType(
                            batch.kind(),
                            needsPaxos,
                            part.write().isCounter(),
                            batch.parts().size());
            // Drivers take the type BATCH to mean that the batchlog will complete the write.
            checkDisks(
                    worker,
                    part.write(),
                    batch.request(),
                    worker.inOrder(part.bound(), part.given()),
                    type == WriteType.BATCH ? WriteType.BATCH_LOG : type);
        }
    }

    private void checkDisks(
            Worker worker,
            Statement.Write write,
            Request request,
            BoundValues values,
            WriteType type) {
        worker.startEvaluation(request, values, wallMicros.getAsLong());
        diskSpace.check(request, write.table(), write.plan(), worker.workspace, type);
    }

    private Outcome runTransaction(Worker worker, BatchRequest batch, ByteWriter body) {
        try {
            new TransactionalBatch(runs, worker, batch).execute(body);
            batch.request().elapsedMicros = wallMicros.getAsLong() - batch.request().begunMicros;
            return Outcome.DONE;
        } catch (CorruptSSTableException | SSTableVersionException | UncheckedIOException e) {
            throw coordinator.readFailed(e, batch.request().consistency);
        } finally {
            worker.endWrite();
        }
    }

    /// Saves an LWT that cannot stay on its event loop from being bound there in vain.
    private boolean isContended(Worker worker, Request request, BatchPart part) {
        ModificationPlan plan = part.write().plan();
        if (!replication.transactions.mayHaveContention() || !plan.isOnePartition()) {
            return false;
        }
        worker.startEvaluation(
                request, worker.inOrder(part.bound(), part.given()), request.begunMicros);
        return replication.transactions.isContended(
                part.write().table(), plan.partitionPrefix(worker.workspace));
    }

    /// Admits an LWT before it queues for the partition lock. [BatchRun] admits all other batches.
    private void admitConditional(Worker worker, Request request, List<BatchPart> parts) {
        for (BatchPart part : parts) {
            if (part.isConditional()) {
                long micros = request.begunMicros;
                worker.startEvaluation(request, worker.inOrder(part.bound(), part.given()), micros);
                byte[] prefix = part.write().plan().partitionPrefix(worker.workspace);
                if (request.claimPartitionAdmission()) {
                    ReplicatedTable table = part.write().table();
                    caps.require(table, PartitionOperation.WRITE);
                    admission.admitConditional(table, prefix, micros);
                    caps.charge(table, PartitionOperation.WRITE, 1);
                }
                return;
            }
        }
    }

    /// The partitions in which something is read.
    private long[] tokens(Worker worker, Request request, List<BatchPart> parts) {
        long micros = wallMicros.getAsLong();
        long[] tokens = new long[parts.size()];
        int count = 0;
        for (BatchPart part : parts) {
            if (part.isDependent()) {
                worker.startEvaluation(request, worker.inOrder(part.bound(), part.given()), micros);
                long[] more = part.write().plan().tokens(worker.workspace);
                if (count + more.length > tokens.length) {
                    tokens = Arrays.copyOf(tokens, 2 * count + more.length);
                }
                System.arraycopy(more, 0, tokens, count, more.length);
                count += more.length;
            }
        }
        return count == tokens.length ? tokens : Arrays.copyOf(tokens, count);
    }

    /// The key of the row that an unconditional statement reads and writes; null if the batch touches anything else.
    private @Nullable ByteBuffer onlyRow(Worker worker, Request request, List<BatchPart> parts) {
        BatchPart part = parts.getFirst();
        ModificationPlan plan = part.write().plan();
        if (parts.size() > 1 || part.isConditional() || !plan.isOneRow() || plan.writesStatics()) {
            return null;
        }
        worker.startEvaluation(
                request, worker.inOrder(part.bound(), part.given()), request.begunMicros);
        ByteWriter key = new ByteWriter().writeBytes(plan.partitionPrefix(worker.workspace));
        byte[] position = plan.rowPosition(worker.workspace);
        return position == null ? null : ByteBuffer.wrap(key.writeBytes(position).toArray());
    }

    /// Runs a write that has waited for its partition locks, on a thread that may block.
    private void runLater(BatchRequest batch, Turn turn, WritesInFlight.Ticket queued) {
        Worker worker = workers.take(true);
        try {
            ByteWriter body = new ByteWriter();
            if (batch.request().charged(() -> run(worker, batch, body, turn)) == Outcome.DONE) {
                batch.later().done(body.toArray(), batch.request().warnings());
            }
        } catch (RuntimeException e) {
            batch.failed(e);
        } finally {
            queued.end();
            workers.giveBack(worker, true);
        }
    }

    /// @param turn the partition locks, which are released when the write ends or fails
    private Outcome run(Worker worker, BatchRequest batch, ByteWriter body, @Nullable Turn turn) {
        Request request = batch.request();
        Outcome outcome = Outcome.DONE;
        try {
            if (turn != null && batch.isConditional()) {
                turn.evaluatesAt(
                        TimeUnit.MICROSECONDS.toSeconds(
                                runs.clock().serialMicros(wallMicros.getAsLong())));
            }
            BatchRun run = new BatchRun(runs, worker, batch);
            if (turn != null && batch.isConditional()) {
                LwtConditions conditions = run.conditions();
                ReplicatedTable table = batch.parts().getFirst().write().table();
                byte[] partition = conditions.partition();
                if (replication.transactions.needsRegister(table, partition, request.mayBlock())) {
                    turn.end();
                    return request.mayBlock()
                            ? runTransaction(worker, batch, body)
                            : request.restart(Reason.STATE);
                }
                if (!run.decide(conditions, _ -> null, request.mayBlock(), body)) {
                    run.countConditional(worker.slot);
                    return outcome;
                }
                run.supersedeWrittenRows(conditions, request.mayBlock());
            }
            run.addAll();
            if (request.isTraced()) {
                Trace.tell(() -> "Writing what %s statements say".formatted(batch.parts().size()));
            }
            outcome = run.write(body, turn);
            return outcome;
        } catch (CorruptSSTableException | SSTableVersionException | UncheckedIOException e) {
            throw coordinator.readFailed(e, request.consistency);
        } finally {
            worker.endWrite();
            if (outcome == Outcome.DONE) {
                request.elapsedMicros = wallMicros.getAsLong() - request.begunMicros;
            }
            if (turn != null && outcome != Outcome.LATER) {
                turn.end();
            }
        }
    }
}
