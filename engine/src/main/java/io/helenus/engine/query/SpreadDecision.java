package io.helenus.engine.query;

import io.helenus.engine.budget.Charge;
import io.helenus.engine.coordinator.request.WriteType;
import io.helenus.engine.coordinator.write.MutationBatch;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.paxos.ConditionalWrite;
import io.helenus.engine.paxos.PaxosRequest;
import io.helenus.engine.replica.PartitionLocks.Turn;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.file.SSTableVersionException;
import io.helenus.sstable.model.BlockNotCachedException;
import io.helenus.sstable.model.ByteWriter;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A conditional write to rows that other nodes have. It keeps the partition's turn, and a worker of its own, until the
/// client is told. One thread at a time.
final class SpreadDecision implements ConditionalWrite {
    private final BatchRun.Shared shared;
    private final Writing.Workers workers;
    private final BatchRequest batch;
    private final Turn turn;
    private final Worker worker;
    private final ByteWriter body = new ByteWriter();
    private BatchRun run;
    private @Nullable Decision unused; // of that run
    private boolean hasEnded;

    /// @param batch with bytes of its own
    SpreadDecision(BatchRun.Shared shared, Writing.Workers workers, BatchRequest batch, Turn turn) {
        this.shared = shared;
        this.workers = workers;
        this.batch = batch;
        this.turn = turn;
        worker = workers.take();
        run = new BatchRun(shared, worker, batch);
    }

    /// @param loop that runs the caller; null to wait here until the client is told
    void begin(@Nullable Executor loop) {
        Request request = batch.request();
        Decision decision;
        try {
            decision = run.decision();
        } catch (BlockNotCachedException e) { // too much for a loop: the caller starts again
            worker.endWrite();
            workers.giveBack(worker);
            throw e;
        } catch (RuntimeException e) {
            failed(e);
            return;
        }
        try {
            unused = decision;
            shared.coordinator()
                    .decide(
                            this,
                            decision.partition(),
                            decision.rows(),
                            request.serialConsistency,
                            request.consistency,
                            loop);
        } catch (RuntimeException e) {
            failed(e);
        }
    }

    @Override
    public @Nullable MutationBatch decide(PaxosRequest paxos, boolean mayWait) {
        Supplier<Optional<MutationBatch>> step =
                () -> Optional.ofNullable(evaluate(paxos, mayWait));
        return (mayWait ? batch.request().charged(step) : Charge.onLoop(step)).orElse(null);
    }

    private @Nullable MutationBatch evaluate(PaxosRequest paxos, boolean mayWait) {
        Decision decision = unused;
        unused = null;
        if (decision == null) {
            run = run.anew();
            decision = run.decision();
        }
        body.clear();
        try {
            if (!run.decide(
                    decision, paxos.rows(decision.rows()), paxos.timestamp(), mayWait, body)) {
                return null;
            }
            paxos.requireCommit();
            MutationBatch change = run.change();
            body.writeBytes(run.answer());
            return change;
        } catch (CorruptSSTableException | SSTableVersionException | UncheckedIOException e) {
            throw shared.coordinator().readFailed(e, batch.request().consistency);
        }
    }

    @Override
    public void ended(boolean isWritten) {
        if (isWritten) {
            try {
                run.captureCheck(WriteType.CAS).run();
            } catch (CqlException e) {
                failed(e);
                return;
            }
            run.countChange();
        } else {
            run.countConditional(worker.slot);
        }
        end();
        batch.later().done(body.toArray(), batch.request().warnings());
    }

    @Override
    public void failed(RuntimeException why) {
        if (!hasEnded) {
            end();
            batch.failed(why);
        }
    }

    private void end() {
        hasEnded = true;
        turn.end();
        worker.endWrite();
        workers.giveBack(worker);
    }
}
