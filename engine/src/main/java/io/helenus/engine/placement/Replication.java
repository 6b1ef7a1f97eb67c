package io.helenus.engine.placement;

import io.helenus.engine.schema.ReplicationParams;
import org.jspecify.annotations.Nullable;

/// How the rows of a keyspace are replicated at present.
///
/// @param reads finds those who have all of them
/// @param others finds more nodes that writes go to, while rows are moved from one replication to another; null if there
///     are none
public record Replication(ReplicationParams reads, @Nullable ReplicationParams others) {}
