package io.helenus.engine.cluster.placement;

import io.helenus.engine.schema.ReplicationParams;
import org.jspecify.annotations.Nullable;

/// The current replication of a keyspace.
///
/// @param reads determines the natural replicas
/// @param others determines the additional targets of writes while data is streamed for a replication change; null if
///     there are none
public record Replication(ReplicationParams reads, @Nullable ReplicationParams others) {}
