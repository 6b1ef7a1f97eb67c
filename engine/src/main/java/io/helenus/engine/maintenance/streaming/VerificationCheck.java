package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.replication.sync.ReplicaSyncException;
import io.helenus.engine.storage.verification.VerifiedRange;
import java.util.UUID;

/// Finds out whether another replica still has the rows that a repair has verified.
@FunctionalInterface
public interface VerificationCheck {
    /// Whether the replica has the same verification, which it forgets when it loses rows. Blocks.
    ///
    /// @param range as this node has verified it
    /// @throws ReplicaSyncException if the replica is down or has not responded
    boolean isShared(UUID table, VerifiedRange range, UUID replica) throws ReplicaSyncException;
}
