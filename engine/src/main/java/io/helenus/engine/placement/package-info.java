/// Which nodes are natural or pending replicas of a token, and how many of them a consistency level needs. Updated
/// by the metadata and gossip threads; read by any thread through immutable snapshots.
@NullMarked
package io.helenus.engine.placement;

import org.jspecify.annotations.NullMarked;
