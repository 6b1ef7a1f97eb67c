/// Moves rows to the nodes that are about to have them, when a node joins, leaves or is removed, or a keyspace is
/// replicated in another way, and makes replicas equal when an operator wants that.
///
/// | class             | what it is                                                                      |
/// |-------------------|---------------------------------------------------------------------------------|
/// | `RangeMovements`    | the door: has all nodes fetch what they need, and answers their questions       |
/// | `TopologyChangeDriver`     | takes the steps of a change, from the first to the last                         |
/// | `ReplicationChangeDriver`     | has rows go where keyspaces want them whose replication was changed             |
/// | `PlacementUpdater`  | tells requests where rows are while they move                                   |
/// | `StreamPlan`       | which ranges a node needs, and from whom                                        |
/// | `RangeStreamer`        | the work of one node for one change                                             |
/// | `StreamProgress`     | how far that is                                                                 |
/// | `AntiEntropyRepair`          | gives all replicas of ranges what one of them lacks                             |
/// | `RepairPlan`      | which nodes these are                                                           |
/// | `OwnedRanges`       | which rows a node has to keep                                                   |
/// | `Throttle`        | bytes a second of all of it                                                     |
///
/// The node that drives a change ([io.helenus.engine.cluster.MembershipChange]) polls every node that gains ranges; the
/// first request starts streaming. The gaining node reads a page at a time from its sources, compares it with its own rows
/// and writes what it lacks, with deletions and timestamps. It receives client writes meanwhile, in any order with these.
/// After a restart it starts over, but does not write again what it has.
///
/// Why no acknowledged write is lost:
///
/// - Streaming starts when all nodes write to the pending replicas and every earlier write has ended.
/// - The number of replicas that lack a write never grows: a new replica has everything that the replica it replaces had
///   or, if none hands over, everything that a set of replicas had that overlaps every quorum.
/// - Paxos state is streamed in the same way, before the rows of its keyspace.
/// - A node reports that it is done only after an fsync ([io.helenus.engine.repair.SyncSession]).
///
/// Where a source has a corrupt SSTable, the affected pages are read from the other replicas. If there is none, or a node
/// keeps rejecting requests, streaming is *blocked*: it stops until it is requested again, and the operator's command fails.
///
/// A repair runs on the node that was asked for it. It compares digests of pages as long as they are the same, and pages
/// where they are not; so it reads all rows, and sends little where little is missing. A keyspace whose replication has
/// changed is repaired among all its old and new replicas.
///
/// # Messages
///
/// `FETCH_ROWS`, integers big-endian:
///
/// | part     | fields                                                                                   |
/// |----------|------------------------------------------------------------------------------------------|
/// | request  | u128 host id of the node that comes or goes · i64 epoch of the state that it is about    |
/// | response | u8 1 if all is here · i64 bytes · i64 partitions written · i32 tables left · UTF-8 what   |
/// |          | is in the way; it starts with `Streaming is blocked: ` if that needs an operator         |
///
/// # Threads
///
/// Work is done on virtual threads, which wait for answers. Everything else returns at once, on any thread.
@NullMarked
package io.helenus.engine.topology;

import org.jspecify.annotations.NullMarked;
