package io.helenus.engine.replication.paxos;

import io.helenus.engine.replication.write.MutationBatch;
import org.jspecify.annotations.Nullable;

/// The statement of a lightweight transaction, as its coordinator sees it. Called by one thread at a time; the last
/// call is [#ended] or [#failed].
public interface ConditionalWrite {
    /// Reads what the conditions are about: [PaxosRequest#rows], or if there are none the partition at the serial level.
    /// Called anew whenever others have come in between.
    ///
    /// @param mayWait for disks and other nodes; else this may throw [io.helenus.sstable.model.BlockNotCachedException],
    ///     and is called again where it may
    /// @return one mutation of the partition, good until the next call; null to write nothing
    @Nullable MutationBatch decide(PaxosRequest request, boolean mayWait);

    /// What the last [#decide] has said holds.
    ///
    /// @param isWritten whether that was a change; as many replicas have it as the client wants
    void ended(boolean isWritten);

    /// @param why a [io.helenus.engine.error.CqlException] says what has become of the change; others are mistakes
    void failed(RuntimeException why);
}
