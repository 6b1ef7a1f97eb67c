package io.helenus.engine.query;

import io.helenus.cql.CqlParser;
import io.helenus.cql.PasswordRedaction;
import io.helenus.cql.ast.Describe;
import io.helenus.cql.ast.SchemaStatement;
import io.helenus.engine.auth.Authorizer;
import io.helenus.engine.clock.WriteClock;
import io.helenus.engine.coordinator.ChangeEvents;
import io.helenus.engine.coordinator.Coordinator;
import io.helenus.engine.coordinator.read.AsyncRead;
import io.helenus.engine.coordinator.read.ReadCommand;
import io.helenus.engine.coordinator.read.RowAccess;
import io.helenus.engine.coordinator.request.CoordinatorEnvironment;
import io.helenus.engine.coordinator.request.WriteType;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.guardrails.Feature;
import io.helenus.engine.guardrails.GuardrailCheck;
import io.helenus.engine.guardrails.Guardrails;
import io.helenus.engine.metrics.Counts;
import io.helenus.engine.metrics.LogText;
import io.helenus.engine.metrics.NodeMetrics;
import io.helenus.engine.metrics.UserText;
import io.helenus.engine.query.access.DataPermissions;
import io.helenus.engine.query.access.RoleStatements;
import io.helenus.engine.query.access.SchemaPermissions;
import io.helenus.engine.query.changes.ChangeQueries;
import io.helenus.engine.query.prefetch.PrefetchQueue;
import io.helenus.engine.query.restore.TableRestorer;
import io.helenus.engine.query.result.ResultKind;
import io.helenus.engine.query.result.ResultMetadata;
import io.helenus.engine.query.select.ReadLimits;
import io.helenus.engine.query.select.SelectPlan;
import io.helenus.engine.query.select.SpareBuffers;
import io.helenus.engine.query.sharing.ReadFollower;
import io.helenus.engine.query.sharing.ReadLeader;
import io.helenus.engine.query.sharing.SharedReads;
import io.helenus.engine.query.timeout.RequestLimits;
import io.helenus.engine.query.transaction.TransactionPlan;
import io.helenus.engine.query.transaction.TransactionRunner;
import io.helenus.engine.query.value.TimeUuids;
import io.helenus.engine.ratelimit.PartitionAdmission;
import io.helenus.engine.replica.protocol.ReplicaFormatException;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaChange;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.describe.DescribeAnswer;
import io.helenus.engine.tracing.Trace;
import io.helenus.engine.transaction.PartitionRead;
import io.helenus.engine.transaction.Snapshot;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.file.SSTableVersionException;
import io.helenus.sstable.model.BlockNotCachedException;
import io.helenus.sstable.model.ByteWriter;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Executes statements against the node's schema and storage.
///
/// Any thread calls. A request has a [Worker] for itself, which holds all buffers that it needs: event
/// loops keep one each, as they are few and live as long as the node; a request on any other thread
/// (they come and go, and may be virtual ones) borrows one, so that there are never more of them, nor of
/// their pins in storage, than there were requests at a time. What the threads share is immutable
/// (schema, plans) or thread safe on its own (storage, prepared statements).
public final class QueryProcessor implements RequestHandler {
    private static final Logger LOG = LoggerFactory.getLogger(QueryProcessor.class);
    private static final int LOGGED_CHARS_MAX = 300;
    private static final long MICROS_PER_MILLI = 1_000;
    private static final int WORKER_BYTES_KEPT = 1 << 20;

    /// Where the values that say what to read are larger, they are lists.
    private static final int LOOP_VALUE_BYTES_MAX = 4_096;

    private static final byte[] VOID =
            new ByteWriter(Integer.BYTES).writeInt(ResultKind.VOID).toArray();

    private final SchemaAuthority schemas;
    private final Tables tables;
    private final RoleStatements roles;
    private final TableRestorer restorer;
    private final Authorizer authorizer;
    private final Coordinator coordinator;
    private final Preparation preparation;
    private final Writing writing;
    private final TransactionRunner transactions;
    private final WriteClock clock;
    private final DescribeAnswer.Cluster cluster;
    private final LongSupplier wallMicros;
    private final RequestMeter meter;
    private final PartitionAdmission admission;
    private final RequestLimits requestLimits;
    private final Guardrails guardrails;
    private final IntFunction<Worker> newWorker;
    private final ThreadLocal<Worker> loopWorkers;
    private final SpareBuffers spares = new SpareBuffers();
    private final Queue<Worker> idleWorkers = new ConcurrentLinkedQueue<>();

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

    /// @param wallMicros microseconds since 1970
    /// @param preparedMax how many prepared statements are kept
    /// @param self where other nodes reach this one: clients whose reads fail are told
    /// @param metrics hears what requests cost
    public QueryProcessor(
            SchemaAuthority schemas,
            Tables tables,
            RoleStatements roles,
            TableRestorer restorer,
            Coordinator coordinator,
            PreparedStore preparedStore,
            DescribeAnswer.Cluster cluster,
            TimeUuids timeUuids,
            LongSupplier wallMicros,
            int preparedMax,
            ReadLimits limits,
            BatchLimits batchLimits,
            Guardrails guardrails,
            InetSocketAddress self,
            NodeMetrics metrics) {
        this.schemas = schemas;
        this.tables = tables;
        this.roles = roles;
        this.restorer = restorer;
        authorizer = roles.authorizer();
        this.coordinator = coordinator;
        this.cluster = cluster;
        this.guardrails = guardrails;
        this.wallMicros = wallMicros;
        preparation = new Preparation(schemas, tables, preparedStore, wallMicros, preparedMax);
        clock = new WriteClock(wallMicros);
        coordinator.clock().track(clock);
        coordinator.clock().track(timeUuids);
        CoordinatorEnvironment environment = coordinator.environment();
        requestLimits = new RequestLimits(environment.scheduler(), environment.deadlines());
        meter = new RequestMeter(metrics, wallMicros);
        admission = new PartitionAdmission(coordinator.rateLimiter(), metrics.topPartitions());
        writing = new Writing(coordinator, new DiskWorkers(), wallMicros, clock, meter, admission);
        transactions = new TransactionRunner(coordinator, admission, authorizer);
        newWorker =
                slot ->
                        new Worker(
                                timeUuids,
                                coordinator.newReads(),
                                limits,
                                batchLimits,
                                self,
                                spares,
                                slot);
        loopWorkers = ThreadLocal.withInitial(() -> newWorker.apply(meter.takeSlot()));
    }

    /// @param ioAllowed not on an event loop
    private Worker takeWorker(boolean ioAllowed) {
        if (!ioAllowed) {
            return loopWorkers.get();
        }
        Worker idle = idleWorkers.poll();
        return idle == null ? newWorker.apply(Counts.SHARED_SLOT) : idle;
    }

    private final class DiskWorkers implements Writing.Workers {
        @Override
        public Worker take() {
            return takeWorker(true);
        }

        @Override
        public void giveBack(Worker worker) {
            QueryProcessor.this.giveBack(worker, true);
        }
    }

    /// One that grew for a large request is not kept.
    private void giveBack(Worker worker, boolean ioAllowed) {
        if (ioAllowed) { // no others call user-defined functions
            worker.select.discardGroup();
        }
        if (worker.bytes() > WORKER_BYTES_KEPT) {
            worker.close();
            if (!ioAllowed) {
                meter.giveSlot(worker.slot);
                loopWorkers.remove();
            }
        } else if (ioAllowed) {
            idleWorkers.add(worker);
        }
    }

    @Override
    public Outcome query(
            String text, Request request, ByteWriter body, boolean ioAllowed, Completion later) {
        Schema schema = schemas.current();
        CqlParser.Parsed parsed = StatementBinder.parse(text);
        Statement.Bound bound =
                new StatementBinder(schema, tables, request.effectiveKeyspace()).bind(parsed, text);
        return execute(bound, request, request.values, body, ioAllowed, later);
    }

    @Override
    public Prepared prepare(String text, Request request, ByteWriter body) {
        return preparation.prepare(text, request, body);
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
        clock.startAfter(micros);
        coordinator.startCounterClocksAfter(micros);
    }

    @Override
    public @Nullable Prepared prepared(byte[] array, int offset, int length) {
        return length == PreparedId.BYTES ? preparation.get(array, offset) : null;
    }

    @Override
    public boolean prefetch(PrefetchQueue queue) {
        return queue.prefetch(takeWorker(false).reads);
    }

    @Override
    public Outcome execute(
            Prepared statement,
            Request request,
            ByteWriter body,
            boolean ioAllowed,
            Completion later) {
        PreparedStatement ours = ours(statement);
        PreparedStatement.Binding binding = preparation.boundFor(ours, request);
        var _ = preparation.checkForStaleValues(ours, request.values, request.client);
        Statement.Bound bound = binding.bound();
        String inUse = request.client.keyspace();
        if (ours.keyspace() != null
                && !ours.keyspace().equals(inUse)
                && !(bound.statement() instanceof Statement.Batch)
                && request.client.warnsOfUse()) {
            Preparation.warnOfUse(ours, inUse, request);
        }
        if (request.protocolVersion < 5 && binding.change() != 0) {
            request.skipMetadata = false; // some drivers keep what they were told first
        }
        BoundValues values = request.values;
        if (!values.named() && values.count() != bound.markers().size()) {
            throw CqlException.invalid(wrongCount("there", bound, values));
        }
        return execute(bound, request, values, body, ioAllowed, later);
    }

    /// Drivers and operators need the others on a node with a wrong clock, too.
    private static boolean dependsOnClock(Statement statement) {
        return !(statement instanceof Statement.ReadVirtual
                || statement instanceof Statement.RoleManagement
                || statement instanceof Statement.UseKeyspace
                || statement instanceof Statement.Description);
    }

    private @Nullable GuardrailCheck guardrailsOf(Request request) {
        GuardrailCheck check = guardrails.check(request.client.remoteAddress());
        return check == null || authorizer.isSuperuser(request.client.role()) ? null : check;
    }

    /// Drivers read system tables with their own page size and consistency level, and traces are written to them.
    private static boolean isOnSystemTable(Statement statement) {
        return switch (statement) {
            case Statement.ReadVirtual _ -> true;
            case Statement.Explain explain -> isOnSystemTable(explain.statement());
            case Statement.Read read -> SchemaNames.isSystem(read.plan().table().keyspace());
            case Statement.Write write -> SchemaNames.isSystem(write.plan().table().keyspace());
            case Statement.Truncate truncate -> SchemaNames.isSystem(truncate.schema().keyspace());
            default -> false;
        };
    }

    private static String wrongCount(String begin, Statement.Bound bound, BoundValues values) {
        return "%s were %d markers(?) in CQL but %d bound variables"
                .formatted(begin, bound.markers().size(), values.count());
    }

    private static PreparedStatement ours(Prepared statement) {
        if (!(statement instanceof PreparedStatement ours)) {
            throw new IllegalArgumentException("The statement was prepared elsewhere");
        }
        return ours;
    }

    private Outcome execute(
            Statement.Bound asked,
            Request request,
            BoundValues given,
            ByteWriter body,
            boolean ioAllowed,
            Completion later) {
        RequestMeter.classify(asked.statement(), request);
        Statement.Bound bound = StatementAccess.authorize(asked, request.client, authorizer);
        if (dependsOnClock(bound.statement())) {
            coordinator.clock().requireInSync();
        }
        if (!ioAllowed && bound.callsUsers()) {
            return Outcome.NEEDS_IO;
        }
        request.guardrails = guardrailsOf(request);
        if (request.guardrails != null && isOnSystemTable(bound.statement())) {
            request.guardrails = null;
        }
        Worker worker = takeWorker(ioAllowed);
        try {
            return bound.timeout().isPresent() || requestLimits.hasServiceLevel(request)
                    ? executeWithLimits(worker, bound, request, given, body, ioAllowed, later)
                    : execute(worker, bound, request, given, body, ioAllowed, later);
        } finally {
            giveBack(worker, ioAllowed);
        }
    }

    /// Quotas and timeouts apply to stored rows only, so drivers can always read the schema and the topology.
    private Outcome executeWithLimits(
            Worker worker,
            Statement.Bound bound,
            Request request,
            BoundValues given,
            ByteWriter body,
            boolean ioAllowed,
            Completion later) {
        Function<Completion, Outcome> attempt =
                completion -> execute(worker, bound, request, given, body, ioAllowed, completion);
        int millis = bound.timeout().millis(worker.inOrder(bound, given));
        Statement executed =
                switch (bound.statement()) {
                    case Statement.Explain explain when explain.analyze() -> explain.statement();
                    case Statement.ReadChanges changes -> changes.asScan();
                    case Statement other -> other;
                };
        return switch (executed) {
            case Statement.Read read -> {
                requestLimits.admit(request, millis, read.table().replicas(), null);
                yield requestLimits.read(request, ioAllowed, () -> attempt.apply(later));
            }
            case Statement.Write write -> {
                admit(request, millis, List.of(write), BatchKind.UNLOGGED);
                yield requestLimits.write(request, ioAllowed, later, attempt);
            }
            case Statement.Batch batch -> {
                admit(request, millis, batch.writes(), batch.kind());
                yield requestLimits.write(request, ioAllowed, later, attempt);
            }
            case Statement.Transaction(var plan) -> {
                WriteType type = plan.writes().isEmpty() ? null : WriteType.CAS;
                requestLimits.admit(request, millis, plan.tables().getFirst().replicas(), type);
                yield requestLimits.write(request, ioAllowed, later, attempt);
            }
            default -> attempt.apply(later);
        };
    }

    private void admit(
            Request request, int usingMillis, List<Statement.Write> writes, BatchKind kind) {
        if (writes.isEmpty()) {
            return;
        }
        boolean isConditional = false;
        for (Statement.Write write : writes) {
            isConditional |= write.plan().condition() != null;
        }
        Statement.Write first = writes.getFirst();
        WriteType type =
                BatchKinds.writeType(
                        kind, isConditional, first.plan().table().isCounter(), writes.size());
        requestLimits.admit(request, usingMillis, first.table().replicas(), type);
    }

    private Outcome execute(
            Worker worker,
            Statement.Bound bound,
            Request request,
            BoundValues given,
            ByteWriter body,
            boolean ioAllowed,
            Completion later) {
        BoundValues values = worker.inOrder(bound, given);
        return switch (bound.statement()) {
            case Statement.Read read -> read(worker, bound, read, request, values, body, ioAllowed);
            case Statement.Write write -> {
                if (write.plan().isOnePartition()
                        && !write.readsFirst()
                        && !write.table().isTransactional()
                        && write.plan().condition() == null) {
                    yield writing.write(worker, bound, write, request, values, body, later);
                }
                yield writing.batch(
                        worker,
                        bound.schema(),
                        null,
                        request,
                        List.of(new Writing.Part(write, bound, given)),
                        body,
                        ioAllowed,
                        later);
            }
            case Statement.ReadChanges read ->
                    ioAllowed
                            ? readChanges(worker, bound, read, request, values, body)
                            : Outcome.NEEDS_IO;
            case Statement.ReadVirtual read -> {
                if (tables.virtual(read.plan().table().id()) == null) { // it is stored since
                    Statement.Bound fresh =
                            new StatementBinder(
                                            schemas.current(), tables, request.effectiveKeyspace())
                                    .bind(StatementBinder.parse(bound.text()), bound.text());
                    yield execute(worker, fresh, request, given, body, ioAllowed, later);
                }
                yield readVirtual(worker, read, request, values, body, ioAllowed);
            }
            case Statement.Batch batch -> {
                List<Writing.Part> parts = new ArrayList<>();
                for (Statement.Write write : batch.writes()) {
                    parts.add(new Writing.Part(write, bound, given));
                }
                yield writing.batch(
                        worker,
                        bound.schema(),
                        batch.kind(),
                        request,
                        parts,
                        body,
                        ioAllowed,
                        later);
            }
            case Statement.Transaction(var plan) ->
                    ioAllowed
                            ? transact(worker, bound, plan, request, values, body)
                            : Outcome.NEEDS_IO;
            case Statement.Explain explain ->
                    ioAllowed
                            ? explain(worker, bound, explain, request, values, body)
                            : Outcome.NEEDS_IO;
            case Statement.Truncate truncate -> {
                if (!ioAllowed) {
                    yield Outcome.NEEDS_IO;
                }
                truncate(truncate, request, later);
                yield Outcome.LATER;
            }
            case Statement.Definition definition -> {
                if (!ioAllowed
                        && definition.statement() instanceof SchemaStatement.CreateFunction) {
                    yield Outcome.NEEDS_IO; // it is compiled
                }
                define(definition, bound.text(), request, later);
                yield Outcome.LATER;
            }
            case Statement.Restore(var statement) -> {
                TableRestorer.Client client =
                        TableRestorer.Client.of(request.client, authorizer, request.guardrails);
                respond(restorer.start(statement, client), bound.text(), request, later);
                yield Outcome.LATER;
            }
            case Statement.RoleManagement(var statement, var keyspace) ->
                    roles.execute(
                            statement, keyspace, bound.text(), request, body, ioAllowed, later);
            case Statement.UseKeyspace(String keyspace) -> use(keyspace, bound.schema(), body);
            case Statement.Description(Describe describe) ->
                    describe(describe, bound.schema(), request, body);
        };
    }

    private static Outcome use(String keyspace, Schema schema, ByteWriter body) {
        if (schema.keyspace(keyspace) == null) {
            throw CqlException.invalid("Keyspace '%s' does not exist".formatted(keyspace));
        }
        body.writeInt(ResultKind.SET_KEYSPACE);
        ResultMetadata.writeString(body, keyspace);
        return Outcome.DONE;
    }

    private Outcome describe(Describe describe, Schema schema, Request request, ByteWriter body) {
        DescribeAnswer answer =
                DescribeAnswer.of(describe, schema, request.effectiveKeyspace(), cluster);
        DescribedPage.write(answer, schema, request, body);
        return Outcome.DONE;
    }

    private Outcome transact(
            Worker worker,
            Statement.Bound bound,
            TransactionPlan plan,
            Request request,
            BoundValues values,
            ByteWriter body) {
        long begun = wallMicros.getAsLong();
        worker.startEvaluation(request, values, begun);
        var buffers =
                new TransactionRunner.Buffers(worker.workspace, worker.select, worker.collector);
        try {
            transactions.run(plan, bound.text(), bound.schema().epoch(), request, buffers, body);
        } finally {
            worker.endWrite();
        }
        meter.transaction(plan.tables().getFirst(), bound, request, begun);
        return Outcome.DONE;
    }

    private Outcome explain(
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
                                read(worker, bound, read, request, values, page, true);
                            } else if (explain.statement() instanceof Statement.ReadVirtual read) {
                                readVirtual(worker, read, request, values, page, true);
                            }
                        },
                        body);
        return Outcome.DONE;
    }

    private Outcome readVirtual(
            Worker worker,
            Statement.ReadVirtual read,
            Request request,
            BoundValues values,
            ByteWriter body,
            boolean ioAllowed) {
        if (!ioAllowed && read.table().waitsForDisk()) {
            return Outcome.NEEDS_IO;
        }
        worker.startEvaluation(request, values, wallMicros.getAsLong());
        try {
            worker.select.executeVirtual(
                    read.plan(),
                    request,
                    sink ->
                            read.table()
                                    .rows(table -> mayReadKeys(request.client, table), sink::row),
                    ioAllowed,
                    body);
        } catch (BlockNotCachedException e) { // too many rows for an event loop
            return Outcome.NEEDS_IO;
        }
        return Outcome.DONE;
    }

    private Outcome readChanges(
            Worker worker,
            Statement.Bound bound,
            Statement.ReadChanges read,
            Request request,
            BoundValues values,
            ByteWriter body) {
        long begun = wallMicros.getAsLong();
        worker.startEvaluation(request, values, begun);
        ChangeQueries feeds = new ChangeQueries(coordinator.changeReader(), wallMicros);
        worker.select.executeSupplied(
                read.plan().select(),
                request,
                page -> feeds.fill(read.plan(), request, page),
                body);
        meter.read(worker, bound, read.asScan(), request, 0, begun);
        return Outcome.DONE;
    }

    private boolean mayReadKeys(ClientState client, TableSchema table) {
        return client.isInternal()
                || DataPermissions.mayReadKeys(table, schemas.current(), authorizer, client.role());
    }

    /// Executes a read, or takes its result from an identical one; see [io.helenus.engine.query.sharing].
    private Outcome read(
            Worker worker,
            Statement.Bound bound,
            Statement.Read read,
            Request request,
            BoundValues values,
            ByteWriter body,
            boolean ioAllowed) {
        if (request.shared instanceof ReadLeader leader) {
            if (ioAllowed) {
                leader.close();
            }
            int start = body.length();
            List<String> ofConnection = List.copyOf(request.warnings());
            Outcome outcome = read(worker, bound, read, request, values, body, ioAllowed, false);
            if (outcome == Outcome.ASKED) {
                leader.close();
            } else if (outcome == Outcome.DONE) {
                int rows = worker.select.rowsReturned();
                leader.publish(read.sharingKey(), request, values, body, start, rows, ofConnection);
            }
            return outcome;
        }
        try {
            if (request.shared instanceof ReadFollower follower
                    && !request.isTraced()
                    && follower.copyResult(read.sharingKey(), request, values, body)) {
                meter.sharedRead();
                return Outcome.DONE;
            }
        } catch (BlockNotCachedException e) { // the result is too large for an event loop
            return Outcome.NEEDS_IO;
        }
        Outcome outcome = read(worker, bound, read, request, values, body, ioAllowed, false);
        if (outcome != Outcome.DONE) {
            SharedReads.recordRunning(read.sharingKey(), request, values, request.begunMicros);
        }
        return outcome;
    }

    /// @param hasFailedHere whether this node's own files have failed the read, so that it goes to the replicas
    private Outcome read(
            Worker worker,
            Statement.Bound bound,
            Statement.Read read,
            Request request,
            BoundValues values,
            ByteWriter body,
            boolean ioAllowed,
            boolean hasFailedHere) {
        read.table().replicas().requireRead(request.consistency);
        SelectPlan plan = read.plan();
        AsyncRead asked = request.asked;
        long begun = asked == null ? wallMicros.getAsLong() : request.begunMicros;
        boolean hasLists = !plan.simpleRow() && values.bytes() > LOOP_VALUE_BYTES_MAX;
        if (!ioAllowed && (hasLists || !plan.mayRunOnLoop() && read.sharingKey() == null)) {
            request.sharedReads = null;
            request.begunMicros = begun;
            return Outcome.NEEDS_IO;
        }
        worker.startEvaluation(request, values, begun);
        int start = body.length();
        int looks = worker.reads.looks();
        ReadCommand command = worker.select.begin(plan, request, read.table(), ioAllowed);
        if (!request.isPartitionAdmitted) {
            admission.admitRead(command, begun);
            request.isPartitionAdmitted = true;
        }
        if (PartitionRead.isNeededFor(command)) {
            request.begunMicros = begun;
            return ioAllowed
                    ? readInTransaction(worker, bound, read, request, command, body)
                    : Outcome.NEEDS_IO;
        }
        boolean isShared = SharedReads.join(read.sharingKey(), request, values, begun);
        if (isShared || !ioAllowed && !plan.mayRunOnLoop()) {
            request.begunMicros = begun;
            return isShared ? Outcome.ASKED : Outcome.NEEDS_IO;
        }
        try {
            coordinator.finishDecided(command, request.consistency, ioAllowed);
        } catch (BlockNotCachedException e) { // others have to be asked
            request.begunMicros = begun;
            return Outcome.NEEDS_IO;
        }
        if (asked == null && !ioAllowed && !request.isTraced()) {
            asked = worker.reads.ask(command, request.consistency);
            if (asked != null) {
                request.asked = asked;
                request.begunMicros = begun;
                return Outcome.ASKED;
            }
        }
        try (RowAccess rows =
                asked != null
                        ? worker.reads.open(command, asked)
                        : hasFailedHere
                                ? worker.reads.openOnReplicas(command, request.consistency)
                                : worker.reads.open(command, request.consistency, ioAllowed)) {
            if (worker.select.execute(rows, body)) {
                meter.read(worker, bound, read, request, worker.reads.looks() - looks, begun);
                if (ioAllowed) {
                    trace(read, worker, worker.reads.looks() - looks);
                }
                return Outcome.DONE;
            }
        } catch (BlockNotCachedException e) {
            // Read again where the disk may be waited for.
        } catch (CorruptSSTableException | UncheckedIOException e) {
            if (hasFailedHere || !coordinator.mayReadElsewhere(e, read.table())) {
                throw coordinator.readFailed(e, request.consistency);
            }
            if (ioAllowed) {
                body.setLength(start);
                worker.select.discardGroup();
                return read(worker, bound, read, request, values, body, true, true);
            }
        } catch (SSTableVersionException | ReplicaFormatException e) {
            throw coordinator.readFailed(e, request.consistency);
        }
        body.setLength(start);
        request.begunMicros = begun;
        return Outcome.NEEDS_IO;
    }

    private Outcome readInTransaction(
            Worker worker,
            Statement.Bound bound,
            Statement.Read read,
            Request request,
            ReadCommand command,
            ByteWriter body) {
        int start = body.length();
        ReadCommand fixed = command.copy();
        Consumer<Snapshot> reader =
                snapshot -> {
                    body.setLength(start);
                    worker.select.discardGroup();
                    var _ = worker.select.begin(read.plan(), request, read.table(), true);
                    try (RowAccess rows = snapshot.open(fixed)) {
                        var _ = worker.select.execute(rows, body);
                    }
                };
        try {
            var _ = coordinator.transactions().execute(new PartitionRead(fixed, reader));
        } catch (CorruptSSTableException | SSTableVersionException | UncheckedIOException e) {
            throw coordinator.readFailed(e, request.consistency);
        }
        meter.read(worker, bound, read, request, 0, request.begunMicros);
        return Outcome.DONE;
    }

    private static void trace(Statement.Read read, Worker worker, int sstables) {
        Trace trace = Trace.current();
        if (trace != null) {
            trace.add("Merged data from memtables and %d sstables".formatted(sstables));
            trace.add(
                    "Read %d live rows and %d tombstone cells of %s"
                            .formatted(
                                    worker.select.rowsRead(),
                                    worker.select.tombstonesRead(),
                                    read.plan().table()));
        }
    }

    @Override
    public Outcome batch(
            BatchKind kind,
            List<BatchEntry> entries,
            Request request,
            ByteWriter body,
            boolean ioAllowed,
            Completion later) {
        coordinator.clock().requireInSync();
        request.guardrails = guardrailsOf(request);
        Worker worker = takeWorker(ioAllowed);
        try {
            return batch(worker, kind, entries, request, body, ioAllowed, later);
        } finally {
            giveBack(worker, ioAllowed);
        }
    }

    private Outcome batch(
            Worker worker,
            BatchKind kind,
            List<BatchEntry> entries,
            Request request,
            ByteWriter body,
            boolean ioAllowed,
            Completion later) {
        Schema schema = schemas.current();
        List<Writing.Part> parts = new ArrayList<>(entries.size());
        int onCounters = 0;
        int usingMillis = 0; // the longest of its statements
        boolean valuesSettled = false;
        for (BatchEntry entry : entries) {
            Statement.Bound bound;
            Prepared statement = entry.prepared();
            String text = entry.text();
            if (statement != null) {
                bound = preparation.boundFor(ours(statement), request).bound();
                valuesSettled =
                        valuesSettled
                                || preparation.checkForStaleValues(
                                        ours(statement), entry.values(), request.client);
            } else if (text != null) {
                CqlParser.Parsed parsed = StatementBinder.parse(text);
                bound =
                        new StatementBinder(schema, tables, request.effectiveKeyspace())
                                .bind(parsed, text);
            } else {
                throw new IllegalArgumentException("A batch entry is neither text nor prepared");
            }
            bound = StatementAccess.authorize(bound, request.client, authorizer);
            if (!(bound.statement() instanceof Statement.Write write)) {
                throw CqlException.invalid(
                        "Invalid statement in batch: only UPDATE, INSERT and DELETE statements are allowed.");
            }
            if (!ioAllowed && bound.callsUsers()) {
                return Outcome.NEEDS_IO;
            }
            if (entry.values().count() != bound.markers().size()) {
                throw CqlException.invalid(wrongCount("There", bound, entry.values()));
            }
            usingMillis = Math.max(usingMillis, bound.timeout().millis(entry.values()));
            RequestMeter.classifyInBatch(write, parts.size(), request);
            parts.add(new Writing.Part(write, bound, entry.values()));
            onCounters += write.plan().table().isCounter() ? 1 : 0;
        }
        BatchKinds.check(kind, parts.size(), onCounters);
        if (usingMillis > 0 || requestLimits.hasServiceLevel(request)) {
            admit(request, usingMillis, parts.stream().map(Writing.Part::write).toList(), kind);
        }
        return requestLimits.write(
                request,
                ioAllowed,
                later,
                completion ->
                        writing.batch(
                                worker, schema, kind, request, parts, body, ioAllowed, completion));
    }

    private void define(
            Statement.Definition definition, String text, Request request, Completion later) {
        respond(
                schemas.apply(
                        timed(definition.statement()),
                        definition.keyspace(),
                        request.guardrails,
                        SchemaPermissions.author(
                                definition.statement(),
                                definition.keyspace(),
                                request.client,
                                authorizer)),
                text,
                request,
                later);
    }

    /// Sends the result of a schema change.
    private void respond(
            CompletionStage<SchemaAuthority.Applied> change,
            String text,
            Request request,
            Completion later) {
        String client = request.client.remoteAddress();
        int version = request.protocolVersion;
        List<String> warnings = new ArrayList<>(request.warnings());
        Callbacks.whenComplete(
                change,
                (applied, failure) -> {
                    if (failure != null) {
                        later.failed(ofDefinition(failure));
                        return;
                    }
                    warnings.addAll(applied.warnings());
                    preparation.forgetDropped(applied.change());
                    logChange(applied.change(), client, text);
                    ByteWriter result = new ByteWriter();
                    writeChange(applied.change(), version, result);
                    later.done(result.toArray(), warnings);
                });
    }

    /// What was written before a column is dropped is older than the drop, whatever the clock says.
    private SchemaStatement timed(SchemaStatement statement) {
        return statement
                                instanceof
                                SchemaStatement.AlterTable(
                                        var table,
                                        boolean ifExists,
                                        SchemaStatement.DropColumns(
                                                boolean ifThere,
                                                var columns,
                                                var micros))
                        && micros == null
                ? new SchemaStatement.AlterTable(
                        table,
                        ifExists,
                        new SchemaStatement.DropColumns(ifThere, columns, clock.next()))
                : statement;
    }

    /// So that it can be found out who dropped a table.
    private static void logChange(@Nullable SchemaChange change, String client, String text) {
        if (change != null) {
            LOG.info(
                    "{} {} {}{} by {}: {}",
                    change.kind(),
                    change.target(),
                    change.keyspace(),
                    change.target() == SchemaChange.Target.KEYSPACE ? "" : "." + change.name(),
                    client,
                    UserText.statement(
                            LogText.line(PasswordRedaction.redact(text), LOGGED_CHARS_MAX)));
        }
    }

    private static CqlException ofDefinition(Throwable failure) {
        Throwable cause = Callbacks.cause(failure);
        return cause instanceof CqlException e
                ? e
                : new CqlException(ErrorCode.SERVER_ERROR, String.valueOf(cause));
    }

    private void truncate(Statement.Truncate truncate, Request request, Completion later) {
        if (request.guardrails != null) {
            request.guardrails.require(Feature.DROP_TRUNCATE_TABLE);
        }
        truncate.table().replicas().requireServed();
        String client = request.client.remoteAddress();
        long begun = wallMicros.getAsLong();
        CompletionStage<?> change =
                schemas.truncate(
                        truncate.schema(), coordinator.replicaClient().timeouts().truncate());
        Callbacks.whenComplete(
                new ChangeEvents(coordinator)
                        .recordTruncation(
                                truncate.table(),
                                change != null ? change : coordinator.truncate(truncate.table())),
                (_, failure) -> {
                    if (failure == null) {
                        LOG.info(
                                "TRUNCATED TABLE {} by {} in {} ms",
                                truncate.schema(),
                                client,
                                (wallMicros.getAsLong() - begun) / MICROS_PER_MILLI);
                        later.done(VOID.clone(), List.of());
                    } else {
                        later.failed(truncate.error(Callbacks.cause(failure)));
                    }
                });
    }

    private static void writeChange(
            @Nullable SchemaChange change, int protocolVersion, ByteWriter body) {
        if (change == null) {
            body.writeBytes(VOID);
            return;
        }
        body.writeInt(ResultKind.SCHEMA_CHANGE);
        boolean isCallable =
                change.target() == SchemaChange.Target.FUNCTION
                        || change.target() == SchemaChange.Target.AGGREGATE;
        if (isCallable && protocolVersion < 4) { // v3 knows no functions: their keyspace changed
            ResultMetadata.writeString(body, SchemaChange.Kind.UPDATED.name());
            ResultMetadata.writeString(body, SchemaChange.Target.KEYSPACE.name());
            ResultMetadata.writeString(body, change.keyspace());
            return;
        }
        ResultMetadata.writeString(body, change.kind().name());
        ResultMetadata.writeString(body, change.target().name());
        ResultMetadata.writeString(body, change.keyspace());
        if (change.target() == SchemaChange.Target.KEYSPACE) {
            return;
        }
        ResultMetadata.writeString(body, change.name());
        if (isCallable) {
            body.writeShort(change.argumentTypes().size());
            change.argumentTypes().forEach(type -> ResultMetadata.writeString(body, type));
        }
    }
}
