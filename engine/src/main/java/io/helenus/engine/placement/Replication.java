package io.helenus.engine.placement;

import io.helenus.engine.schema.ReplicationParams;
import org.jspecify.annotations.Nullable;

/// The current replication of a keyspace.
///
/// @param reads finds the natural replicas
/// @param others finds more nodes that writes go to, while rows are moved from one replication to another; null if there
///     are none
public record Replication(ReplicationParams reads, @Nullable ReplicationParams others) {}
