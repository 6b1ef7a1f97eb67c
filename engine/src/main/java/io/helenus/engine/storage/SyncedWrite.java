package io.helenus.engine.storage;

import io.helenus.engine.storage.mutation.WriteCallback;
import org.jspecify.annotations.Nullable;

/// A batch that is applied to its memtables after its commit log record has been fsynced. The parts are applied in
/// order, each once the previous one is visible. The thread that applies a part continues with the next, so one thread
/// at a time uses it.
final class SyncedWrite implements WriteCallback {
    private final WriteBatch batch;
    private final WriteCallback callback;
    private int next; // handed on with the part
    private @Nullable Throwable failure;

    /// @param batch whose write groups have been entered; not changed any more
    SyncedWrite(WriteBatch batch, WriteCallback callback) {
        this.batch = batch;
        this.callback = callback;
    }

    /// @param logFailure null if the record is durable
    void complete(long position, @Nullable RuntimeException logFailure) {
        if (logFailure == null) {
            batch.logged(position);
            applyRest();
        } else {
            batch.leave(0, batch.count());
            callback.failed(logFailure);
        }
    }

    private void applyRest() {
        while (next < batch.count()) {
            int part = next++;
            try {
                if (!batch.memtable(part)
                        .apply(batch.array(part), batch.offset(part), batch.length(part), this)) {
                    return; // another thread does it, perhaps has by now
                }
            } catch (RuntimeException e) {
                failure = failure == null ? e : failure;
            }
        }
        if (failure == null) {
            callback.applied();
        } else {
            callback.failed(failure);
        }
    }

    @Override
    public void applied() {
        applyRest();
    }

    @Override
    public void failed(Throwable met) {
        failure = failure == null ? met : failure;
        applyRest();
    }
}
