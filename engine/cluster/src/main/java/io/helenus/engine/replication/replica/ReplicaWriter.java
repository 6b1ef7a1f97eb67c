package io.helenus.engine.replication.replica;

import io.helenus.engine.cluster.placement.LatencySample;
import io.helenus.engine.cluster.placement.NodeTimeouts;
import io.helenus.engine.cluster.placement.RequestKind;
import io.helenus.engine.cluster.placement.SlowReplicas;
import io.helenus.engine.replication.replica.protocol.RequestDroppedException;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.WriteOutcome;
import io.helenus.engine.storage.incarnation.EndedIncarnationException;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.storage.write.MissingViewUpdatesException;
import io.helenus.engine.storage.write.WritesRefusedException;
import io.helenus.engine.util.tracing.Trace;
import io.helenus.sstable.model.ByteWriter;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Applies writes to this node's storage, with their view updates. Writes wait in the [StorageWaitQueue] while storage
/// catches up. Any thread.
///
/// | write | admitted and given a deadline by |
/// |---|---|
/// | from another node | [ReplicaRequest] |
/// | the local replica's part of a client's write | [io.helenus.engine.replication.write.WriteRound] |
/// | repair, replay, batchlog entry | the `admit` methods here |
/// | to a keyspace that has no other replica | nobody: the client's budget bounds it; see [io.helenus.engine.replication.write.WriteCompletion#expiresWhen] |
public final class ReplicaWriter {
    /// Checks the writes that contain Paxos state.
    public interface CommitCheck {
        boolean isNeeded(WriteBatch batch, WriteOrigin origin);

        /// Fails the task, or passes on the part of the batch that may be applied, perhaps on another thread.
        void check(
                WriteBatch batch,
                WriteOrigin origin,
                WriteCallback task,
                Consumer<WriteBatch> next);
    }

    /// Checks the writes to views that may revive deleted values.
    public interface ViewRowCheck {
        /// Does not block.
        boolean isNeeded(WriteBatch batch);

        /// Fails the task, or runs the write, on another thread.
        void check(WriteBatch batch, WriteCallback task, Runnable write);
    }

    /// Follows the writes to change logs.
    public interface ChangeCheck {
        /// Does not block.
        boolean isNeeded(WriteBatch batch, WriteOrigin origin);

        /// Fails the task, or stores the batch with a callback that ends it, perhaps on another thread.
        ///
        /// @param isFenced see [ChangeFence#guard]
        void check(
                WriteBatch batch,
                WriteOrigin origin,
                boolean isFenced,
                WriteCallback task,
                Consumer<WriteCallback> store);
    }

    private final StorageEngine storage;
    private final ViewMaintenance views;
    private final ReplicaAdmission admission;
    private final SlowReplicas slow;
    private final NodeTimeouts timeouts;
    private final DeferredSync deferredSync;
    private volatile ChangeFence fence = ChangeFence.NONE;
    private volatile @Nullable String fullDisk;
    private volatile @Nullable CommitCheck commits;
    private volatile @Nullable ViewRowCheck viewRows;
    private volatile @Nullable ChangeCheck changes;

    /// @param timeouts for writes that bring no deadline
    public ReplicaWriter(
            StorageEngine storage,
            ViewMaintenance views,
            ReplicaAdmission admission,
            SlowReplicas slow,
            NodeTimeouts timeouts) {
        this.storage = storage;
        this.views = views;
        this.admission = admission;
        this.slow = slow;
        this.timeouts = timeouts;
        deferredSync = new DeferredSync(storage, admission.timer());
    }

    /// Called once, before the first write.
    public void fenceWith(ChangeFence check) {
        fence = check;
    }

    /// Called once, before the first write.
    public void checkChangesWith(ChangeCheck check) {
        changes = check;
    }

    /// Called once, before the first write.
    public void checkCommitsWith(CommitCheck check) {
        commits = check;
    }

    /// Called once, before the first write.
    public void checkViewRowsWith(ViewRowCheck check) {
        viewRows = check;
    }

    /// Rejects client writes, hints and repairs that add data to user tables. Paxos commits and read repairs still pass,
    /// because reads depend on them; streaming checks the disk itself.
    ///
    /// @param reason null to accept all writes again
    public void acceptOnlyDeletions(@Nullable String reason) {
        fullDisk = reason;
    }

    /// @return whether the task has been failed
    private boolean rejectsForSpace(WriteBatch batch, WriteOrigin origin, WriteCallback task) {
        String reason = fullDisk;
        if (reason == null || origin == WriteOrigin.READ_REPAIR || origin == WriteOrigin.STREAM) {
            return false;
        }
        MutationReader mutation = new MutationReader();
        for (int i = 0; i < batch.count(); i++) {
            if (!SchemaNames.isSystem(batch.table(i).name().keyspace())
                    && !mutation.wrap(batch.array(i), batch.offset(i), batch.length(i))
                            .onlyDeletes()) {
                task.failed(new WritesRefusedException(reason));
                return true;
            }
        }
        return false;
    }

    /// @see ChangeFence#oldestEpoch
    long oldestEpoch() {
        return fence.oldestEpoch();
    }

    /// Admits a payload and applies it.
    ///
    /// @param callback always called, perhaps within this call
    public void admit(byte[] payload, WriteOrigin origin, WriteCallback callback) {
        admit(origin, payload.length, task -> apply(payload, origin, task), callback);
    }

    /// Admits a batchlog entry and applies it.
    ///
    /// @param batch whose bytes nobody changes any more
    /// @param observer wraps the callback that storage gets, and so sees the write end even after its timeout
    /// @param callback always called, perhaps within this call
    public void admit(
            WriteBatch batch,
            Durability durability,
            UnaryOperator<WriteCallback> observer,
            WriteCallback callback) {
        admit(
                WriteOrigin.CLIENT,
                batch.bytes(),
                task -> begin(batch, durability, observer.apply(task)),
                callback);
    }

    private void admit(
            WriteOrigin origin, long bytes, Consumer<WriteCallback> work, WriteCallback callback) {
        long deadline = admission.nanoTime() + timeouts.current().write().toNanos();
        admission.write(new LocalWriteTask(admission, origin, deadline, bytes, work, callback));
    }

    /// Applies the payload of a [ReplicaTask] that has been admitted.
    ///
    /// @param task always called, perhaps within this call
    public void apply(byte[] payload, WriteOrigin origin, WriteCallback task) {
        WriteBatch batch;
        try {
            batch = WritePayload.read(payload, false, this::table);
        } catch (RuntimeException e) {
            task.failed(e);
            return;
        }
        Durability durability = WritePayload.durability(payload);
        CommitCheck check = commits;
        if (check != null && check.isNeeded(batch, origin)) {
            check.check(batch, origin, task, allowed -> apply(allowed, durability, origin, task));
        } else {
            apply(batch, durability, origin, task);
        }
    }

    private void apply(
            WriteBatch batch, Durability durability, WriteOrigin origin, WriteCallback task) {
        if (batch.count() == 0) {
            task.applied(); // it came too late
        } else {
            boolean isSynced = durability == Durability.DURABLE;
            boolean isExemptFromSpace = isSynced && origin != WriteOrigin.HINT; // a hint can wait
            if (!isExemptFromSpace && rejectsForSpace(batch, origin, task)) {
                return;
            }
            // Paxos commits are fsynced. Their holds protect their changes, not the fence.
            boolean isFenced = origin == WriteOrigin.CLIENT && !isSynced;
            TableStore ended = isFenced ? batch.firstStale() : null;
            if (ended != null) {
                // The coordinator has missed a TRUNCATE that may have returned before this write
                // began.
                task.failed(new EndedIncarnationException(ended.toString()));
                return;
            }
            ChangeCheck check = changes;
            if (check != null && check.isNeeded(batch, origin)) {
                check.check(
                        batch,
                        origin,
                        isFenced,
                        task,
                        next -> store(batch, durability, origin, isFenced, next));
            } else {
                store(batch, durability, origin, isFenced, task);
            }
        }
    }

    private void store(
            WriteBatch batch,
            Durability durability,
            WriteOrigin origin,
            boolean isFenced,
            WriteCallback task) {
        if (durability == Durability.LOGGED) {
            applyLogged(batch, isFenced, task);
            return;
        }
        WriteCallback guarded = fence.guard(batch, isFenced, task);
        // Repair and streaming write large batches, which no peer's writes compare with.
        LatencySample sample =
                origin == WriteOrigin.CLIENT
                        ? slow.sampleLocally(RequestKind.ofWrite(durability == Durability.DURABLE))
                        : null;
        begin(batch, durability, sample == null ? guarded : new Sampled(sample, guarded));
    }

    /// The coordinator stores no hint for an acknowledged write, so rows are acknowledged only once they are as durable as
    /// `commitlog_sync` promises.
    private void applyLogged(WriteBatch batch, boolean isFenced, WriteCallback task) {
        if (!hasUserRows(batch)) {
            begin(batch, Durability.LOGGED, task);
        } else if (storage.syncsEveryWrite()) {
            begin(
                    batch,
                    Durability.LOGGED,
                    fence.guard(batch, isFenced, deferredSync.before(task)));
        } else {
            begin(batch, Durability.CONFIGURED, fence.guard(batch, isFenced, task));
        }
    }

    private static boolean hasUserRows(WriteBatch batch) {
        for (int i = 0; i < batch.count(); i++) {
            if (!SchemaNames.isSystem(batch.table(i).name().keyspace())) {
                return true;
            }
        }
        return false;
    }

    /// Measures a write to the local replica, whichever node coordinates it.
    private record Sampled(LatencySample sample, WriteCallback callback) implements WriteCallback {
        @Override
        public void applied() {
            sample.completed();
            callback.applied();
        }

        @Override
        public void failed(Throwable failure) {
            if (RequestDroppedException.isCauseOf(failure)) {
                sample.rejected();
            } else {
                sample.discard();
            }
            callback.failed(failure);
        }

        @Override
        public boolean isExpired() {
            return callback.isExpired();
        }
    }

    /// Applies a write of a [ReplicaTask] that has been admitted.
    ///
    /// @param batch whose bytes nobody changes any more
    /// @param task always called, perhaps within this call
    public void apply(WriteBatch batch, WriteCallback task) {
        if (!rejectsForSpace(batch, WriteOrigin.CLIENT, task)) {
            begin(batch, Durability.CONFIGURED, task);
        }
    }

    private void begin(WriteBatch batch, Durability durability, WriteCallback callback) {
        ViewRowCheck check = viewRows;
        if (check != null && check.isNeeded(batch)) {
            check.check(batch, callback, () -> writeOrEnqueue(batch, durability, callback));
        } else {
            writeOrEnqueue(batch, durability, callback);
        }
    }

    private void writeOrEnqueue(WriteBatch batch, Durability durability, WriteCallback callback) {
        if (storage.mayWrite()) {
            writeNow(batch, durability, callback);
        } else {
            enqueue(batch, durability, callback);
        }
    }

    /// Applies a write when storage has caught up.
    ///
    /// @param batch whose bytes nobody changes any more
    public void enqueue(WriteBatch batch, Durability durability, WriteCallback callback) {
        admission.storageQueue().add(() -> writeNow(batch, durability, callback), callback);
    }

    /// How long a record of the commit log can be.
    public int recordBytesMax() {
        return storage.recordBytesMax();
    }

    private TableStore table(UUID id) {
        return storage.lookup(id).orElseThrow();
    }

    private void writeNow(WriteBatch batch, Durability durability, WriteCallback callback) {
        Trace trace = Trace.current();
        if (trace != null) {
            trace.add("Writing %s mutations to commit log and memtable".formatted(batch.count()));
        }
        WriteOutcome outcome;
        try {
            outcome = write(batch, durability, callback);
        } catch (RuntimeException e) {
            callback.failed(e);
            return;
        }
        if (outcome == WriteOutcome.APPLIED) {
            callback.applied();
        }
    }

    /// Writes what storage is ready for, with all that follows from it.
    ///
    /// @param later told if this returns `LATER`
    public WriteOutcome write(WriteBatch batch, Durability durability, WriteCallback later) {
        if (!batch.lacksFollowing()) {
            try {
                return storage.write(batch, durability, later);
            } catch (MissingViewUpdatesException _) {
                // somebody follows one of the tables by now
            }
        }
        return views.write(batch, durability, later);
    }

    /// The same with one mutation.
    public WriteOutcome write(TableStore table, ByteWriter mutation, WriteCallback later) {
        if (table.followers() == null) {
            try {
                return storage.write(table, mutation, later);
            } catch (MissingViewUpdatesException _) {
                // as above
            }
        }
        return views.write(new WriteBatch().add(table, mutation), Durability.CONFIGURED, later);
    }

    /// Takes all rows of a table away, and all that follows from them.
    public CompletionStage<?> truncate(TableStore table) {
        return table.followers() == null ? table.truncate() : views.truncate(table);
    }
}
