package io.helenus.engine.cluster.placement;

import io.helenus.engine.cluster.FeatureLevel;
import java.util.UUID;

/// The epoch of the cluster metadata (schema and membership) that this node has reached. Any thread.
public interface ClusterEpochs {
    long epoch();

    /// The cluster's feature level at that epoch.
    default int featureLevel() {
        return FeatureLevel.CURRENT;
    }

    /// Up to which another node must have followed as well if its requests are to be served: those of one that is
    /// behind may go to nodes that have had the rows once.
    long oldestServed();

    /// Writes from earlier epochs must not be acknowledged: they bypass replicas to which this node has begun to stream.
    default long oldestAcknowledged() {
        return 0;
    }

    /// Throws the error for a client if this node is too far behind to coordinate requests.
    default void requireUnfenced() {}

    /// Runs something when the node is at an epoch, or when it is clear that it does not get there in time.
    /// Not within this call.
    void whenAt(long epoch, Runnable then);

    /// Whether a table and its replicas are known to be the same at a later epoch, which is durable here.
    default boolean isUnchangedAt(long epoch, UUID table) {
        return false;
    }

    /// Sets what runs when [#isUnchangedAt] may have become true. It must not block.
    default void onPendingChange(Runnable listener) {}
}
