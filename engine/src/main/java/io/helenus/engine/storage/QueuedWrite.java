package io.helenus.engine.storage;

import io.helenus.commitlog.CommitLog;
import io.helenus.commitlog.CommitLogException;
import io.helenus.commitlog.DurabilityCallback;
import io.helenus.commitlog.LogRecord;
import io.helenus.commitlog.QueuedAppend;
import io.helenus.commitlog.RecordParts;
import io.helenus.engine.storage.mutation.WriteCallback;

/// A batch that one of the commit log's agents appends as a record of its own, and then applies.
final class QueuedWrite implements QueuedAppend, DurabilityCallback {
    private final LoggedWrites writes;
    private final CommitLog log;
    private final WriteBatch batch;
    private final RecordParts record;
    private final boolean isSynced;
    private final WriteCallback callback;

    /// @param batch whose write groups have been entered, with bytes of its own
    /// @param isSynced whether it is applied only after an fsync
    QueuedWrite(
            LoggedWrites writes,
            CommitLog log,
            WriteBatch batch,
            boolean isSynced,
            WriteCallback callback) {
        this.writes = writes;
        this.log = log;
        this.batch = batch;
        this.isSynced = isSynced;
        this.callback = callback;
        record = batch.queuedParts();
    }

    void enqueue() {
        if (isSynced) {
            log.enqueueForSync(this);
        } else {
            log.enqueue(this);
        }
    }

    @Override
    public LogRecord record() {
        return record;
    }

    @Override
    public void beforeAppend() {
        writes.markArrival(log);
    }

    @Override
    public void onAppended(long position) {
        batch.logged(position);
        if (isSynced) {
            log.whenDurable(position, this);
            return;
        }
        boolean isApplied;
        try {
            isApplied = new PendingWrite(batch, callback).apply();
        } catch (RuntimeException e) {
            callback.failed(e);
            return;
        }
        if (isApplied) {
            callback.applied();
        }
    }

    @Override
    public void onDurable(long position) {
        new SyncedWrite(batch, callback).complete(position, null);
    }

    @Override
    public void onFailure(long position, CommitLogException failure) {
        onFailure(failure);
    }

    @Override
    public void onFailure(RuntimeException failure) {
        batch.leave(0, batch.count());
        callback.failed(failure);
    }
}
