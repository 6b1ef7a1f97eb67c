package io.helenus.engine.replication.request;

import java.util.function.BooleanSupplier;

/// The way in which a request waits for the responses of replicas.
public interface ResponseWaiter {
    /// Something has come. Any thread.
    void wake();

    /// Whether [#await] may take time.
    boolean mayTakeTime();

    /// Returns when something holds that others bring about; each of them then calls [#wake].
    ///
    /// @throws io.helenus.sstable.model.BlockNotCachedException if it does not hold, and waiting may take no time
    void await(BooleanSupplier done);
}
