package io.helenus.engine.query.processor;

import io.helenus.engine.cluster.auth.Authorizer;
import io.helenus.engine.cluster.clock.WriteClock;
import io.helenus.engine.cluster.disk.Disks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.BoundValues;
import io.helenus.engine.query.ExecutionState;
import io.helenus.engine.query.PrefetchQueue;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.RequestHandler;
import io.helenus.engine.query.SchemaAuthority;
import io.helenus.engine.query.Tables;
import io.helenus.engine.query.access.RoleStatements;
import io.helenus.engine.query.execution.BatchLimits;
import io.helenus.engine.query.execution.ReadExecution;
import io.helenus.engine.query.execution.RequestMeter;
import io.helenus.engine.query.execution.Worker;
import io.helenus.engine.query.execution.WorkerPool;
import io.helenus.engine.query.guardrails.Guardrails;
import io.helenus.engine.query.restore.TableRestorer;
import io.helenus.engine.query.select.PagingCipher;
import io.helenus.engine.query.select.ReadLimits;
import io.helenus.engine.query.select.SpareBuffers;
import io.helenus.engine.query.statement.BatchKinds;
import io.helenus.engine.query.statement.BatchPart;
import io.helenus.engine.query.statement.Statement;
import io.helenus.engine.query.statement.StatementBinder;
import io.helenus.engine.query.value.TimeUuids;
import io.helenus.engine.query.write.DirectRequests;
import io.helenus.engine.query.write.WriteExecution;
import io.helenus.engine.replication.Coordinator;
import io.helenus.engine.replication.ratelimit.PartitionAdmission;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.describe.DescribeResult;
import io.helenus.engine.util.budget.RequestBudget;
import io.helenus.engine.util.clock.WallClock;
import io.helenus.engine.util.metrics.NodeMetrics;
import io.helenus.sstable.model.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Binds each request to the schema, passes it through [RequestAdmission], and dispatches it to [ReadExecution],
/// [WriteExecution] or [SchemaExecution].
///
/// Any thread. A request has a [Worker] for itself; what the threads share is immutable (schema, plans) or thread safe
/// (storage, prepared statements).
public final class QueryProcessor implements RequestHandler {
    private final SchemaAuthority schemas;
    private final Tables tables;
    private final RoleStatements roles;
    private final Coordinator coordinator;
    private final WriteClock clock;
    private final Preparation preparation;
    private final RequestAdmission admission;
    private final WorkerPool workers;
    private final ReadExecution reads;
    private final WriteExecution writes;
    private final DirectRequests direct;
    private final SchemaExecution definitions;

    /// Keeps prepared statements over restarts.
    public interface PreparedStore {
        /// @param knownMetadata what its clients were told of its markers and columns, empty if not all the
        ///     same
        void save(byte[] id, @Nullable String keyspace, String text, byte[] knownMetadata);

        void forget(byte[] id);

        /// What clients may still believe of a statement, as it was saved; empty if it was forgotten since,
        /// null if it never was there.
        byte @Nullable [] knownMetadata(byte[] id);
    }

    /// @param metrics records the cost of requests
    public QueryProcessor(
            Preparation preparation,
            RoleStatements roles,
            PagingCipher pagingCipher,
            TableRestorer restorer,
            Coordinator coordinator,
            DescribeResult.Cluster cluster,
            TimeUuids timeUuids,
            ReadLimits limits,
            BatchLimits batchLimits,
            Guardrails guardrails,
            Disks disks,
            NodeMetrics metrics) {
        this.preparation = preparation;
        this.roles = roles;
        this.coordinator = coordinator;
        schemas = preparation.schemas;
        tables = preparation.tables;
        WallClock wallMicros = coordinator.environment().wallMicros();
        clock = coordinator.writeClock();
        coordinator.clock().track(timeUuids);
        Authorizer authorizer = roles.authorizer();
        admission = new RequestAdmission(authorizer, coordinator, guardrails);
        RequestMeter meter = new RequestMeter(metrics, wallMicros);
        SpareBuffers spares = new SpareBuffers();
        IntFunction<Worker> newWorker =
                slot ->
                        new Worker(
                                timeUuids,
                                coordinator.newReads(),
                                limits,
                                batchLimits,
                                coordinator.environment().self(),
                                spares,
                                pagingCipher,
                                slot);
        workers = new WorkerPool(meter, newWorker);
        var partitions = new PartitionAdmission(coordinator.rateLimiter(), metrics.topPartitions());
        reads =
                new ReadExecution(
                        schemas, authorizer, coordinator, wallMicros, clock, meter, partitions);
        writes =
                new WriteExecution(
                        coordinator,
                        authorizer,
                        workers,
                        wallMicros,
                        clock,
                        meter,
                        partitions,
                        disks);
        direct =
                new DirectRequests(
                        coordinator, authorizer, guardrails, workers, meter, partitions, disks);
        definitions =
                new SchemaExecution(
                        schemas,
                        authorizer,
                        restorer,
                        coordinator,
                        preparation,
                        cluster,
                        clock,
                        wallMicros);
    }

    /// Executes the statements that other coordinators forward from now on.
    public void serveForwarded(RequestBudget budget) {
        var cql = new ForwardedStatements(preparation, admission, workers, writes, budget);
        coordinator
                .transactions()
                .decodeWith((statement, protocol) ->
                        statement.length > 0 && statement[0] == DirectRequests.FORWARDED
                                ? direct.runForwarded(statement, protocol)
                                : cql.run(statement, protocol));
    }

    /// The entry point for other APIs than CQL.
    public DirectRequests direct() {
        return direct;
    }

    /// Takes back a statement that was prepared before a restart. One that no longer fits the schema is
    /// left out: its clients will be told to prepare it again, and then why they cannot.
    public void restorePrepared(@Nullable String keyspace, String text) {
        preparation.restore(keyspace, text);
    }

    /// The latest timestamp that a write got from here, those of counters included.
    public long latestTimestamp() {
        return Math.max(clock.latest(), coordinator.latestCounterClock());
    }

    /// Has all timestamps from here be later than this one.
    public void startTimestampsAfter(long micros) {
        clock.resumeAfter(micros);
        coordinator.startCounterClocksAfter(micros);
    }

    @Override
    public Prepared prepare(String text, Request request, ByteWriter body) {
        return preparation.prepare(text, request, body);
    }

    @Override
    public @Nullable Prepared prepared(byte[] array, int offset, int length) {
        return length == PreparedId.BYTES ? preparation.get(array, offset) : null;
    }

    @Override
    public boolean prefetch(PrefetchQueue queue) {
        return queue.prefetch(workers.take(false).reads);
    }

    @Override
    public Outcome query(
            String text, Request request, ByteWriter body, boolean ioAllowed, Completion later) {
        Statement.Bound bound = preparation.bindUnprepared(request.effectiveKeyspace(), text);
        return run(bound, request, body, ioAllowed, later);
    }

    private Statement.Bound bind(String text, Schema schema, Request request) {
        String keyspace = request.effectiveKeyspace();
        Statement.Bound shared = preparation.sharedPlans.bind(schema, keyspace, text);
        return shared != null
                ? shared
                : StatementBinder.bind(schema, tables, keyspace, StatementBinder.parse(text), text);
    }

    @Override
    public Outcome execute(
            Prepared statement,
            Request request,
            ByteWriter body,
            boolean ioAllowed,
            Completion later) {
        Statement.Bound bound = preparation.bindForExecute(ours(statement), request);
        if (!request.values.named()) {
            requireCount("there", bound, request.values);
        }
        return run(bound, request, body, ioAllowed, later);
    }

    private static PreparedStatement ours(Prepared statement) {
        if (!(statement instanceof PreparedStatement ours)) {
            throw new IllegalArgumentException("The statement was prepared elsewhere");
        }
        return ours;
    }

    /// @param firstWord Cassandra capitalizes it for batches only
    private static void requireCount(String firstWord, Statement.Bound bound, BoundValues values) {
        if (values.count() != bound.markers().size()) {
            throw CqlException.invalid(
                    "%s were %s markers(?) in CQL but %s bound variables"
                            .formatted(firstWord, bound.markers().size(), values.count()));
        }
    }

    private Outcome run(
            Statement.Bound requested,
            Request request,
            ByteWriter body,
            boolean ioAllowed,
            Completion later) {
        RequestMeter.classify(requested.statement(), request);
        Statement.Bound bound = admission.admit(requested, request);
        if (!ioAllowed && bound.callsUsers()) {
            return Outcome.NEEDS_IO;
        }
        Worker worker = workers.take(ioAllowed);
        try {
            if (!admission.hasLimits(request, bound.timeout().isPresent())) {
                return dispatch(worker, bound, request, body, ioAllowed, later);
            }
            int millis = bound.timeout().millis(worker.inOrder(bound, request.values));
            return admission.runWithLimits(
                    bound.statement(),
                    millis,
                    request,
                    ioAllowed,
                    later,
                    timed -> dispatch(worker, bound, request, body, ioAllowed, timed));
        } finally {
            workers.giveBack(worker, ioAllowed);
        }
    }

    private Outcome dispatch(
            Worker worker,
            Statement.Bound bound,
            Request request,
            ByteWriter body,
            boolean ioAllowed,
            Completion later) {
        BoundValues values = worker.inOrder(bound, request.values);
        Schema schema = bound.schema();
        return switch (bound.statement()) {
            case Statement.Read read ->
                    reads.read(worker, bound, read, request, values, body, ioAllowed);
            case Statement.Write write -> {
                RequestAdmission.checkWrite(request, write.isConditional());
                if (write.isDirect()) {
                    yield writes.write(worker, bound, write, request, values, body, later);
                }
                List<BatchPart> parts = List.of(new BatchPart(write, bound, request.values));
                yield writes.batch(worker, schema, null, request, parts, body, ioAllowed, later);
            }
            case Statement.ReadChanges read ->
                    ioAllowed
                            ? reads.readChanges(worker, bound, read, request, values, body)
                            : Outcome.NEEDS_IO;
            case Statement.ReadVirtual read -> {
                if (tables.virtual(read.plan().table().id()) == null) { // it is stored by now
                    Statement.Bound fresh = bind(bound.text(), schemas.current(), request);
                    yield dispatch(worker, fresh, request, body, ioAllowed, later);
                }
                yield reads.readVirtual(worker, read, request, values, body, ioAllowed);
            }
            case Statement.Batch batch -> {
                List<BatchPart> parts = BatchPart.of(batch.writes(), bound, request.values);
                yield runBatch(
                        worker, schema, batch.kind(), request, parts, body, ioAllowed, later);
            }
            case Statement.Transaction(var plan) -> {
                if (!ioAllowed) {
                    yield Outcome.NEEDS_IO;
                }
                RequestAdmission.checkTransaction(request, plan);
                yield writes.transact(worker, bound, plan, request, values, body);
            }
            case Statement.Explain explain -> {
                if (explain.analyze()) {
                    ExecutionState.measureAllocation(request);
                }
                yield ioAllowed
                        ? reads.explain(worker, bound, explain, request, values, body)
                        : Outcome.NEEDS_IO;
            }
            case Statement.Truncate truncate ->
                    ioAllowed ? definitions.truncate(truncate, request, later) : Outcome.NEEDS_IO;
            case Statement.Definition definition ->
                    ioAllowed || !definition.compilesFunction()
                            ? definitions.define(definition, bound.text(), request, later)
                            : Outcome.NEEDS_IO;
            case Statement.Restore(var statement) ->
                    definitions.restore(statement, bound.text(), request, later);
            case Statement.RoleManagement(var statement, var keyspace) ->
                    roles.execute(
                            statement, keyspace, bound.text(), request, body, ioAllowed, later);
            case Statement.UseKeyspace(var keyspace) -> SchemaExecution.use(keyspace, schema, body);
            case Statement.Description(var describe) ->
                    definitions.describe(describe, schema, request, body);
        };
    }

    @Override
    public Outcome batch(
            BatchKind kind,
            List<BatchEntry> entries,
            Request request,
            ByteWriter body,
            boolean ioAllowed,
            Completion later) {
        admission.admitBatch(request);
        Schema schema = schemas.current();
        List<BatchPart> parts = new ArrayList<>(entries.size());
        int millis = 0; // the longest timeout of its statements
        boolean valuesSettled = false;
        for (BatchEntry entry : entries) {
            Statement.Bound bound;
            if (entry.prepared() != null) {
                PreparedStatement prepared = ours(entry.prepared());
                bound = preparation.boundFor(prepared, request).bound();
                valuesSettled =
                        valuesSettled
                                || preparation.checkForStaleValues(
                                        prepared, entry.values(), request.client);
            } else if (entry.text() != null) {
                bound = bind(entry.text(), schema, request);
            } else {
                throw new IllegalArgumentException("A batch entry is neither text nor prepared");
            }
            bound = admission.authorize(bound, request);
            if (!(bound.statement() instanceof Statement.Write write)) {
                throw CqlException.invalid(
                        "Invalid statement in batch: only UPDATE, INSERT and DELETE statements are allowed.");
            }
            if (!ioAllowed && bound.callsUsers()) {
                return Outcome.NEEDS_IO;
            }
            requireCount("There", bound, entry.values());
            millis = Math.max(millis, bound.timeout().millis(entry.values()));
            RequestMeter.classifyInBatch(write, parts.size(), request);
            parts.add(new BatchPart(write, bound, entry.values()));
        }
        BatchKinds.check(kind, parts);
        Worker worker = workers.take(ioAllowed);
        try {
            if (!admission.hasLimits(request, millis > 0 || request.deadline != null)) {
                return runBatch(worker, schema, kind, request, parts, body, ioAllowed, later);
            }
            var batch =
                    new Statement.Batch(kind, parts.stream().map(BatchPart::write).toList(), null);
            return admission.runWithLimits(
                    batch,
                    millis,
                    request,
                    ioAllowed,
                    later,
                    timed ->
                            runBatch(worker, schema, kind, request, parts, body, ioAllowed, timed));
        } finally {
            workers.giveBack(worker, ioAllowed);
        }
    }

    private Outcome runBatch(
            Worker worker,
            Schema schema,
            BatchKind kind,
            Request request,
            List<BatchPart> parts,
            ByteWriter body,
            boolean ioAllowed,
            Completion later) {
        RequestAdmission.checkBatch(request, parts);
        return writes.batch(worker, schema, kind, request, parts, body, ioAllowed, later);
    }
}
