package io.helenus.engine.query.write;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.execution.Worker;
import io.helenus.engine.query.modification.ModificationPlan;
import io.helenus.engine.query.statement.BatchPart;
import io.helenus.engine.query.statement.Statement;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.replication.paxos.PaxosKey;
import io.helenus.engine.replication.read.PositionRange;
import io.helenus.engine.replication.read.RowAccess;
import io.helenus.engine.replication.request.RequestDeadline;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.replication.transaction.Participant;
import io.helenus.engine.replication.transaction.Snapshot;
import io.helenus.engine.replication.transaction.Transaction;
import io.helenus.engine.replication.transaction.TransactionResult;
import io.helenus.engine.util.budget.Charge;
import io.helenus.sstable.model.ByteWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Executes an ordinary write, an LWT or a batch on transactional tables as one transaction. One thread, which blocks.
final class TransactionalBatch implements Transaction {
    /// What a written row takes as a range in the read of its partition.
    private static final long ROW_BYTES = 64;

    /// The rows that the statements write in one partition.
    private record Written(ReplicatedTable table, List<PositionRange> rows) {}

    private final BatchRun.Shared shared;
    private final Worker worker;
    private final BatchRequest batch;
    private final List<List<byte[]>> partitions = new ArrayList<>(); // of each statement
    private final List<Participant> participants = new ArrayList<>();
    private BatchRun run;
    private boolean isApplied;

    /// Evaluates the partition keys, once: `uuid()` would give others later.
    TransactionalBatch(BatchRun.Shared shared, Worker worker, BatchRequest batch) {
        this.shared = shared;
        this.worker = worker;
        this.batch = batch;
        batch.parts().forEach(TransactionalBatch::check);
        run = new BatchRun(shared, worker, batch);
        byte[] ofConditions = batch.isConditional() ? run.conditions().partition() : null;
        Map<PaxosKey, Written> written = new LinkedHashMap<>();
        for (BatchPart part : batch.parts()) {
            ReplicatedTable table = part.write().table();
            ModificationPlan plan = part.write().plan();
            worker.startEvaluation(
                    batch.request(),
                    worker.inOrder(part.bound(), part.given()),
                    batch.request().begunMicros);
            List<byte[]> prefixes =
                    ofConditions != null
                            ? List.of(ofConditions)
                            : plan.partitionPrefixes(worker.workspace);
            List<PositionRange> rows = plan.writtenRanges(worker.workspace);
            Charge.memory(ROW_BYTES * prefixes.size() * rows.size(), "the rows of a transaction");
            partitions.add(prefixes);
            for (byte[] prefix : prefixes) {
                written.computeIfAbsent(
                                new PaxosKey(table.id(), prefix),
                                _ -> new Written(table, new ArrayList<>()))
                        .rows()
                        .addAll(rows);
            }
        }
        written.forEach((key, each) ->
                participants.add(Participant.writing(each.table(), key.partition(), each.rows())));
    }

    private static void check(BatchPart part) {
        ModificationPlan plan = part.write().plan();
        if (!part.write().table().isTransactional()) {
            throw CqlException.invalid(
                    "A batch that writes to a transactional table cannot also write to %s, whose transactional_mode is 'off'"
                            .formatted(plan.table()));
        }
        if (plan.setsTimestamp()
                || part.bound().statement() instanceof Statement.Batch whole
                        && whole.timestamp() != null) {
            throw CqlException.invalid(
                    "USING TIMESTAMP is not allowed on %s, whose transactional_mode is '%s': the server chooses the timestamps"
                            .formatted(
                                    plan.table(),
                                    plan.table().options().transactionalMode().text()));
        }
    }

    void execute(ByteWriter body) {
        for (Participant each : participants) {
            shared.admission()
                    .admitConditional(each.table(), each.partition(), batch.request().begunMicros);
        }
        Supplier<TransactionResult> protocol =
                () -> shared.coordinator().transactions().execute(this);
        RequestDeadline deadline = batch.request().deadline;
        body.writeBytes((deadline == null ? protocol.get() : deadline.call(protocol)).result());
        if (isApplied) {
            run.captureCheck(WriteType.CAS).run();
            run.countChange();
        } else {
            run.countConditional(worker.slot);
        }
    }

    @Override
    public List<Participant> participants() {
        return participants;
    }

    @Override
    public ConsistencyLevel consistency() {
        return batch.request().consistency;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public Evaluation evaluate(Snapshot snapshot) {
        run = run.anew();
        isApplied = true;
        if (batch.isConditional()) {
            LwtConditions conditions = run.conditions();
            RowAccess rows = snapshot.open(conditions.rows());
            ByteWriter refusal = new ByteWriter();
            isApplied = run.decide(conditions, rows, 0, true, refusal);
            if (!isApplied) {
                return new Evaluation(refusal.toArray(), null);
            }
        }
        return new Evaluation(run.answer(), run.change(snapshot, partitions));
    }
}
