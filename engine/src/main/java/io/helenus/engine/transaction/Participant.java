package io.helenus.engine.transaction;

import io.helenus.engine.coordinator.read.ReadCommand;
import io.helenus.engine.placement.ReplicatedTable;
import org.jspecify.annotations.Nullable;

/// A partition that a transaction reads or writes.
///
/// @param partition token, length and key
/// @param rows a read of this partition alone that the replicas answer together with the Paxos promise, which saves
///     [Snapshot#open] a round trip; must not be changed or reused; null for none
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Participant(ReplicatedTable table, byte[] partition, @Nullable ReadCommand rows) {}
