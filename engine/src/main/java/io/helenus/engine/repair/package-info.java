/// Anti-entropy repair, and the row transfer that it shares with streaming. The `repair` admin command and
/// [io.helenus.engine.topology] call it. Read repair is in [io.helenus.engine.coordinator.read].
///
/// | class | job |
/// |---|---|
/// | `AntiEntropyRepair` | repairs tables over token ranges, for `repair` and after a replication change |
/// | `RepairPlan` | the ranges to repair, and the replicas of each |
/// | `ReplicaSync` | compares ranges between nodes and writes the rows that a target is missing |
/// | `SyncRanges`, `SyncPage` | the remaining key ranges, and the read of one page or its digest |
/// | `SyncSession` | makes the copied rows durable; fails if a target has restarted meanwhile |
/// | `DurabilityBarrier` | makes nodes fsync everything they have acknowledged (the verb `SYNC`) |
/// | `PaxosStateFilter` | selects the Paxos state that is streamed with a keyspace |
/// | `Throttle` | limits the bytes per second of streaming and repair together |
///
/// A repair runs on the node that received the command, and builds no Merkle trees. It reads each range from all replicas
/// one page at a time. It requests digests while the replicas agree, and full pages where they differ. It merges those
/// pages and writes to each replica what that replica is missing, with tombstones and original timestamps. A repair
/// therefore reads all rows but transfers little if little differs, is idempotent, and may run alongside writes. It returns
/// after the replicas have fsynced.
///
/// Repair and `ReplicaSync` block, so they run on virtual threads. `DurabilityBarrier` never blocks.
@NullMarked
package io.helenus.engine.repair;

import org.jspecify.annotations.NullMarked;
