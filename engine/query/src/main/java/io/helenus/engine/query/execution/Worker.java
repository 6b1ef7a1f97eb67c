package io.helenus.engine.query.execution;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.BoundValues;
import io.helenus.engine.query.ClientState;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.guardrails.Guardrails;
import io.helenus.engine.query.modification.MutationCollector;
import io.helenus.engine.query.modification.WriteTimes;
import io.helenus.engine.query.plan.Workspace;
import io.helenus.engine.query.select.PagingCipher;
import io.helenus.engine.query.select.ReadLimits;
import io.helenus.engine.query.select.SelectExecution;
import io.helenus.engine.query.select.SpareBuffers;
import io.helenus.engine.query.statement.Statement;
import io.helenus.engine.query.term.ColumnSpec;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.TimeUuids;
import io.helenus.engine.replication.read.ReadExecutor;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.engine.util.budget.Charge;
import io.helenus.engine.util.budget.LoopAccount;
import io.helenus.sstable.model.ByteWriter;
import java.net.InetSocketAddress;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// The reusable buffers and executors of a request; see [WorkerPool]. One thread at a time.
public final class Worker implements AutoCloseable {
    private static final long MICROS_PER_SECOND = 1_000_000L;
    private static final long NAME_WORK = 16;

    public final Workspace workspace;
    public final SelectExecution select;
    public final WriteTimes times = new WriteTimes();
    public final ByteWriter mutationBytes = Charge.writer(1024, "a mutation");
    public final MutationWriter mutation = new MutationWriter(mutationBytes);
    public final MutationCollector collector = new MutationCollector();
    public final BatchGuard batches;

    /// Limits one evaluation of an LWT on an event loop.
    public final LoopAccount loopAccount = new LoopAccount();

    /// Where it counts what requests cost.
    public final int slot;

    /// What [WorkerPool] counts for it while it is idle.
    long idleBytes;

    private final BoundValues reordered = new BoundValues();
    private final EarlyValues early = new EarlyValues();
    private final Guardrails guardrails;
    private ClientState client = new ClientState(""); // of the current request

    /// Of stored rows.
    public final ReadExecutor reads;

    public Worker(
            TimeUuids timeUuids,
            ReadExecutor reads,
            Supplier<ReadLimits> limits,
            Supplier<BatchLimits> batchLimits,
            Guardrails guardrails,
            InetSocketAddress self,
            SpareBuffers spares,
            PagingCipher pagingCipher,
            int slot) {
        this.reads = reads;
        this.slot = slot;
        this.guardrails = guardrails;
        batches = new BatchGuard(batchLimits);
        workspace = new Workspace(timeUuids);
        workspace.timestampLimit = this::checkTimestamp;
        select = new SelectExecution(workspace, limits, self, spares, pagingCipher);
    }

    /// The values in the order of the markers. If they have names, they are copied to [#reordered], until
    /// the next call. The result also carries the statement's literals.
    public BoundValues inOrder(Statement.Bound bound, BoundValues given) {
        int count = bound.markers().size();
        if (!given.named()) {
            if (given.count() != count) {
                throw CqlException.invalid("Invalid amount of bind variables");
            }
            return given.literals(bound.literals());
        }
        Charge.work(NAME_WORK * count);
        ToIntFunction<String> indexes = given.indexByName();
        BoundValues ordered = reordered;
        ordered.reset(given.array());
        for (ColumnSpec marker : bound.markers()) {
            int found = indexes.applyAsInt(marker.name());
            if (found < 0) {
                throw CqlException.invalid(
                        "Invalid amount of bind variables: no value for " + marker.name());
            }
            ordered.add(given.offset(found), given.length(found));
        }
        return ordered.literals(bound.literals());
    }

    /// The values of a statement that is being authorized, until the next call. They are put in order only when they are needed.
    public Supplier<Evaluation> earlyValues(Statement.Bound bound, BoundValues given) {
        early.bound = bound;
        early.given = given;
        return early;
    }

    /// Its evaluation has no time, because only repeatable terms are evaluated.
    private final class EarlyValues implements Supplier<Evaluation> {
        private Statement.@Nullable Bound bound; // null once the evaluation has started
        private BoundValues given = reordered;

        @Override
        public Evaluation get() {
            if (bound != null) {
                workspace.evaluation.start(inOrder(bound, given), 0, 0);
                bound = null;
            }
            return workspace.evaluation;
        }
    }

    /// @param micros that it is now
    /// @return the seconds since 1970 that decide on expiry
    public long startEvaluation(Request request, BoundValues values, long micros) {
        long now = nowSeconds(request, micros);
        workspace.evaluation.start(values, micros, now);
        workspace.evaluation.functionCalls(request.functionCalls);
        workspace.guardrails = request.guardrails;
        client = request.client;
        return now;
    }

    private void checkTimestamp(TableSchema table, long timestamp) {
        long now = workspace.evaluation.timestampMicros();
        if (timestamp > now) {
            guardrails.checkTimestamp(
                    client.remoteAddress(), client.role(), table.name(), timestamp, now);
        }
    }

    private static long nowSeconds(Request request, long micros) {
        return request.nowInSeconds != Request.NO_NOW
                ? request.nowInSeconds
                : Math.floorDiv(micros, MICROS_PER_SECOND);
    }

    /// Lets go of what a batch has referred to.
    public void endWrite() {
        collector.release();
        workspace.stored = null;
    }

    /// What its buffers hold on to, roughly; requests grow them.
    long bytes() {
        return (long) mutationBytes.array().length
                + workspace.bytes()
                + select.bytes()
                + collector.bytes()
                + reads.bytes();
    }

    /// Gives up its pins. Between requests.
    @Override
    public void close() {
        reads.close();
        select.release();
    }
}
