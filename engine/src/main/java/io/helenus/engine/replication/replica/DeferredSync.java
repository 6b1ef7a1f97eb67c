package io.helenus.engine.replication.replica;

import io.helenus.engine.error.Callbacks;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.mutation.WriteCallback;

/// Fsyncs the commit log after a replayed write has been applied, and then acknowledges it. A write to a table with views
/// holds its partition lock until it is applied, so with the fsync first, each hint of a partition would need its own.
record DeferredSync(StorageEngine storage, WriteCallback callback) implements WriteCallback {
    static boolean appliesTo(WriteBatch batch) {
        for (int i = 0; i < batch.count(); i++) {
            if (SchemaNames.isSystem(batch.table(i).name().keyspace())) {
                return false; // Paxos state must be durable before it is visible
            }
        }
        return batch.lacksFollowing();
    }

    @Override
    public void applied() {
        Callbacks.whenComplete(
                storage.syncLog(),
                (_, failure) -> {
                    if (failure == null) {
                        callback.applied();
                    } else {
                        callback.failed(failure);
                    }
                });
    }

    @Override
    public void failed(Throwable failure) {
        callback.failed(failure);
    }

    @Override
    public boolean isExpired() {
        return callback.isExpired();
    }
}
