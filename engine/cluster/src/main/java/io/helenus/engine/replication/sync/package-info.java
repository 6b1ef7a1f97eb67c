/// Copies rows between replicas, for anti-entropy repair ([io.helenus.engine.maintenance.repair.merkle], scheduled by
/// [io.helenus.engine.maintenance.repair]) and for topology changes. Read repair is in [io.helenus.engine.replication.read].
///
/// | class | job |
/// |---|---|
/// | `AntiEntropyRepair` | compares all ranges of some tables on all their replicas |
/// | `RepairTopology` | the ranges that this node shares with other replicas, and what that means for purging |
/// | `RowExchange` | makes the rows equal whose hashes differ |
/// | `SourceRanges` | notices that a source has lost a range, and may have deleted its rows |
/// | `RepairPlan` | the ranges to repair, and the replicas of each |
/// | `ReplicaSync` | compares ranges between nodes and writes the rows that a target is missing |
/// | `SyncRanges`, `SyncPage` | the remaining key ranges, and the read of one page or its digest |
/// | `SyncSession` | makes the copied rows durable; fails if a target has restarted meanwhile |
/// | `DurabilityBarrier` | makes nodes fsync everything they have acknowledged (the verb `SYNC`) |
/// | `CommitRepair` | repairs the rows of an old Paxos commit that a replica has missed |
/// | `ProposalRepair` | repairs the partition of a Paxos proposal without a commit, before the proposal may expire |
/// | `ProposalErasure` | completes old commits on all replicas and deletes their proposals, for `purge_within_seconds` |
/// | `OverdueProposalGuard` | keeps a later commit from deleting such a proposal before the repair |
/// | `PaxosStateFilter` | selects the Paxos state that is streamed with a keyspace |
/// | `SharedPaxosRows` | withholds, on the source, the Paxos state that must not reach another data centre |
///
/// `ReplicaSync` builds no Merkle trees. It reads each range from all replicas one page at a time: digests while they agree,
/// and full pages where they differ. It merges those pages and writes to each replica what that replica is missing, with
/// tombstones and original timestamps. This is idempotent and may run alongside writes.
///
/// Copying blocks, so it runs on virtual or repair threads. `DurabilityBarrier` never blocks.
@NullMarked
package io.helenus.engine.replication.sync;

import org.jspecify.annotations.NullMarked;
