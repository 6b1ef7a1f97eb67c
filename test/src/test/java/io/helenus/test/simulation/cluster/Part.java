package io.helenus.test.simulation.cluster;

import java.util.Map;

/// A group of features, operations, faults or checks. Its constructor makes its draws from the [Plan], and does nothing
/// else. The other methods are listed in the order of their calls, and may block.
public interface Part {
    /// Before the first node starts.
    default void prepare() throws Exception {}

    /// Before each start of a node.
    default void configure(SimulatedNode node, Map<String, String> settings) throws Exception {}

    /// The cluster is up and has its keyspace.
    default void begin() throws Exception {}

    /// All steps and client requests have ended. Waits for what the cluster must now finish by itself.
    default void settle() throws Exception {}

    /// The cluster is healthy, and its replicas are equal.
    default void check() throws Exception {}
}
