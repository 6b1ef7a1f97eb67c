package io.helenus.engine.server.audit;

import io.helenus.cql.CqlSyntaxException;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.query.ClientState;
import io.helenus.engine.query.PrefetchQueue;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.RequestHandler;
import io.helenus.engine.query.statement.StatementBinder;
import io.helenus.sstable.model.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Records CQL requests in the audit log when they end, before the client receives the response. An attempt that
/// has to be repeated on another thread records nothing. Any thread.
public final class AuditedRequests implements RequestHandler {
    private static final int UNPARSED_CHARS_MAX = 4_096;

    /// A statement of a request.
    private record Operation(String text, List<AuditTarget> targets) {}

    private final RequestHandler handler;
    private final AuditLog log;
    private final AtomicLong lastBatch;

    /// @param firstBatchId a positive number above the batch ids of this node's earlier runs, such as the time
    public AuditedRequests(RequestHandler handler, AuditLog log, long firstBatchId) {
        this.handler = handler;
        this.log = log;
        lastBatch = new AtomicLong(firstBatchId);
    }

    @Override
    public Outcome query(
            String text, Request request, ByteWriter body, boolean ioAllowed, Completion later) {
        if (!log.isEnabled()) {
            return handler.query(text, request, body, ioAllowed, later);
        }
        return new Audited(List.of(operation(text, request)), null, request.client, later)
                .run(ioAllowed, end -> handler.query(text, request, body, ioAllowed, end));
    }

    @Override
    public Prepared prepare(String text, Request request, ByteWriter body) {
        if (!log.isEnabled()) {
            return handler.prepare(text, request, body);
        }
        List<AuditTarget> targets =
                operation(text, request).targets().stream()
                        .map(target ->
                                new AuditTarget(
                                        AuditType.PREPARE_STATEMENT,
                                        target.keyspace(),
                                        target.scope()))
                        .toList();
        List<Operation> operations = List.of(new Operation(text, targets));
        if (mustWait(operations, request.client)) {
            log.awaitCapacity();
        }
        try {
            Prepared prepared = handler.prepare(text, request, body);
            record(operations, null, request.client, null);
            return prepared;
        } catch (RuntimeException | Error e) {
            record(operations, null, request.client, asClientError(e));
            throw e;
        }
    }

    @Override
    public @Nullable Prepared prepared(byte[] array, int offset, int length) {
        return handler.prepared(array, offset, length);
    }

    @Override
    public boolean prefetch(PrefetchQueue queue) {
        return handler.prefetch(queue);
    }

    @Override
    public Outcome execute(
            Prepared statement,
            Request request,
            ByteWriter body,
            boolean ioAllowed,
            Completion later) {
        if (!log.isEnabled()) {
            return handler.execute(statement, request, body, ioAllowed, later);
        }
        return new Audited(List.of(operation(statement)), null, request.client, later)
                .run(ioAllowed, end -> handler.execute(statement, request, body, ioAllowed, end));
    }

    @Override
    public Outcome batch(
            BatchKind kind,
            List<BatchEntry> entries,
            Request request,
            ByteWriter body,
            boolean ioAllowed,
            Completion later) {
        if (!log.isEnabled()) {
            return handler.batch(kind, entries, request, body, ioAllowed, later);
        }
        List<Operation> operations = new ArrayList<>(entries.size());
        for (BatchEntry entry : entries) {
            Prepared prepared = entry.prepared();
            operations.add(
                    prepared == null
                            ? operation(String.valueOf(entry.text()), request)
                            : operation(prepared));
        }
        return new Audited(operations, kind, request.client, later)
                .run(ioAllowed, end -> handler.batch(kind, entries, request, body, ioAllowed, end));
    }

    private Operation operation(String text, Request request) {
        try {
            var statement = StatementBinder.parseTemporarily(text);
            return new Operation(text, AuditTarget.of(statement, request.effectiveKeyspace()));
        } catch (CqlSyntaxException e) {
            return new Operation(text, AuditTarget.UNKNOWN);
        } catch (CqlException overBudget) {
            // The log's writer may parse the text again, to remove passwords.
            String start = text.substring(0, Math.min(text.length(), UNPARSED_CHARS_MAX));
            Operation refused = new Operation(start, AuditTarget.UNKNOWN);
            record(List.of(refused), null, request.client, overBudget);
            throw overBudget;
        }
    }

    private static Operation operation(Prepared statement) {
        return new Operation(
                statement.text(), AuditTarget.of(statement.syntaxTree(), statement.keyspace()));
    }

    /// Requests that the filter leaves out do not wait for the log.
    private boolean mustWait(List<Operation> operations, ClientState client) {
        return log.appliesBackpressure()
                && operations.stream()
                        .flatMap(operation -> operation.targets().stream())
                        .anyMatch(target ->
                                log.accepts(target.type(), client.role(), target.keyspace()));
    }

    /// @param kind null unless the request is a BATCH message, whose statements follow a record of their own
    private void record(
            List<Operation> operations,
            @Nullable BatchKind kind,
            ClientState client,
            @Nullable CqlException failure) {
        if (failure instanceof CqlException.Unprepared) {
            return; // the driver prepares the statement and sends it again
        }
        String user = client.role();
        String address = client.remoteAddress();
        String error = failure == null ? null : String.valueOf(failure.getMessage());
        long batch = 0;
        for (Operation operation : operations) {
            for (AuditTarget target : operation.targets()) {
                AuditType type = type(target.type(), failure);
                if (!log.accepts(type, user, target.keyspace())) {
                    continue;
                }
                if (kind != null && batch == 0) {
                    batch = lastBatch.incrementAndGet();
                    String header = "%s BATCH of %s statements".formatted(kind, operations.size());
                    AuditType headerType = type(AuditType.BATCH, failure);
                    log.add(headerType, user, address, null, null, batch, header, error);
                }
                log.add(
                        type,
                        user,
                        address,
                        target.keyspace(),
                        target.scope(),
                        batch,
                        operation.text(),
                        error);
            }
        }
    }

    private static CqlException asClientError(Throwable thrown) {
        return thrown instanceof CqlException known
                ? known
                : new CqlException(ErrorCode.SERVER_ERROR, thrown.toString());
    }

    private static AuditType type(AuditType onSuccess, @Nullable CqlException failure) {
        if (failure == null) {
            return onSuccess;
        }
        return failure.code() == ErrorCode.UNAUTHORIZED
                ? AuditType.UNAUTHORIZED_ATTEMPT
                : AuditType.REQUEST_FAILURE;
    }

    /// One attempt at a request.
    private final class Audited implements Completion {
        private final List<Operation> operations;
        private final @Nullable BatchKind kind;
        private final ClientState client;
        private final Completion later;

        Audited(
                List<Operation> operations,
                @Nullable BatchKind kind,
                ClientState client,
                Completion later) {
            this.operations = operations;
            this.kind = kind;
            this.client = client;
            this.later = later;
        }

        Outcome run(boolean ioAllowed, Function<Completion, Outcome> execution) {
            if (mustWait(operations, client)) {
                if (!ioAllowed) {
                    return Outcome.NEEDS_IO;
                }
                log.awaitCapacity();
            }
            try {
                Outcome outcome = execution.apply(this);
                if (outcome == Outcome.DONE) {
                    record(operations, kind, client, null);
                }
                return outcome;
            } catch (RuntimeException | Error e) {
                record(operations, kind, client, asClientError(e));
                throw e;
            }
        }

        @Override
        public void done(byte[] body, List<String> warnings) {
            record(operations, kind, client, null);
            later.done(body, warnings);
        }

        @Override
        public void failed(CqlException error) {
            record(operations, kind, client, error);
            later.failed(error);
        }

        @Override
        public @Nullable Executor loop() {
            return later.loop();
        }
    }
}
