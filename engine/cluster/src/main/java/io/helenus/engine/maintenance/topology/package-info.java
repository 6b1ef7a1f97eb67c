/// Topology changes: bootstrap, decommission, removenode and changes of a keyspace's or a table's replication, with the streaming that
/// they need. This package decides which ranges move; [io.helenus.engine.maintenance.streaming] chooses their sources and moves them.
///
/// The node calls `Membership.enter` when it starts, and the admin commands call `Membership.leave` (decommission) and
/// `Membership.remove` (removenode).
///
/// | class | job |
/// |---|---|
/// | `Membership` | the entry point for bootstrap, decommission and removenode |
/// | `JoinPreparation` | frees a new node's address, and finds the dead node that it replaces |
/// | `TopologyOperator` | the entry point for move, balancing, the decommission of a group, assassinate and abort |
/// | `GroupDriver` | drives the nodes that join, leave or shift tokens together, and drops dead joiners |
/// | `BalancingWatch` | aborts a balancing that makes no progress |
/// | `OperationResumer` | resumes a bootstrap, decommission, move or removal that has lost its driver |
/// | `Rebuild`, `RebuildPlan` | stream the ranges that this node already owns again |
/// | `TopologyChangeDriver` | runs the steps of a [io.helenus.engine.cluster.StagedChange]: proposes, waits, streams |
/// | `HandoverDriver` | opens, streams, switches and ends the steps of a ring change |
/// | `HandoverPlan`, `StepPolicy`, `StepSelection` | the ranges that move; how large a step is; which ranges it takes |
/// | `SourceSizes` | asks the sources for the size of their data; serves `DATA_SIZE` |
/// | `RangeMovements` | starts streaming on each node that gains ranges and polls it; serves `FETCH_ROWS` |
/// | `StreamPlan` | which nodes gain which token ranges |
/// | `RangeStreamer` | streams the ranges that this node gains in one change |
/// | `StreamPoll`, `StreamProgress` | poll a node's `RangeStreamer`; its report |
/// | `AutomaticReplicationDriver` | proposes the changes of [io.helenus.engine.cluster.AutomaticReplication] |
/// | `ReplicationChangeDriver` | moves data after a change of a replication group's replication; runs several groups concurrently |
/// | `ReplicationPlan`, `ReplicationStreams` | which nodes fetch what for it; start and poll them, and serve `FETCH_KEYSPACE` |
/// | `AutomaticCleanup`, `StaleRanges` | remove the rows of lost ranges, at the latest before such a range is streamed again |
/// | `RegainedRanges` | which stale rows may be the last copy; hands a range that returns without streaming to healing |
/// | `ReplicaErasure` | removes a table that has left the data centre from the Paxos state, hints, batchlog and commit log |
/// | `StreamingServices` | starts streaming, healing and automatic cleanup on a node |
/// | `TableOwnership`, `DegradedRanges` | the token ranges that cleanup must keep |
///
/// # Bootstrap
///
/// The joining node drives its own bootstrap. [io.helenus.engine.cluster.MembershipChange] derives the next step from the
/// cluster state, so a restarted node resumes. Each change of state is an entry in the metadata log.
///
/// 1. The node registers its tokens and becomes `JOINING`. It is now a *pending replica* of its ranges: it receives
///    writes, while reads still go to the old replicas.
/// 2. It waits until all live nodes have applied that entry, and then at the [write barrier][io.helenus.engine.cluster.barrier], so
///    that no write with the old replica set is still in flight.
/// 3. `RangeStreamer` fetches the ranges as SSTables. Client writes may interleave in any order. After a restart it
///    compares the ranges that it has received, and fetches the rest.
/// 4. After an fsync the node becomes `ARRIVED`: reads go to it, and writes still go to the old replicas too.
/// 5. When all live nodes have applied that entry, it becomes `NORMAL`. The old replicas then clean up.
///
/// Only one node or group joins or leaves at a time, and neither begins during a replication change
/// ([io.helenus.engine.cluster.ReplicationChecks]). A cluster without user tables skips steps 2 to 4.
///
/// The registration also raises the [automatic factors][io.helenus.engine.cluster.AutomaticReplication] that have a replica on every
/// node. The joiner is then a further replica of all their ranges, and no other node loses one.
///
/// # Steps
///
/// A bootstrap, replacement, decommission or removal that will stream for 20 s or more repeats the phases above for up to about 32
/// *steps*, each a set of token ranges. A smaller operation, a move or a balancing is the
/// case of one step that covers the ring. The tokens are final from the first entry on. The cluster state only adds an
/// [io.helenus.engine.cluster.Handover]: the ranges that have switched, and the open steps. From it follows an
/// [io.helenus.gossip.ring.RingLayout], in which each token has the old ring or the new one, with or without pending replicas. So for
/// one token an operation is still a single switch, and everything that is safe across one is safe across the steps.
///
/// | entry | reads of the step's ranges go to | writes also go to | the next entry waits for |
/// |---|---|---|---|
/// | open | the old replicas | the new replicas | all live nodes, the earlier writes, then streaming and its fsync |
/// | switch | the new replicas | the old replicas | all live nodes, and the earlier requests |
/// | end | the new replicas | | nothing; the old replicas clean up |
///
/// The next step opens when the current one has ended. The switch and the end of the last step are the entries that change the node's state. A crash repeats at most the
/// step in progress. A paused operation keeps its step and stops streaming; it repeats that step when it is resumed.
///
/// The duration is estimated from the sizes that the sources report, at the configured rate, or 500 MiB/s, and then measured. A step takes ranges from the source with the
/// highest disk usage and traffic first, and gives each receiver the same part of its work.
/// A leaving node's ranges go straight to their final replicas. An operation that lowers the number of replicas, or raises that of an automatic factor, takes one step,
/// because quorums are counted for a keyspace and not for a range.
///
/// A joining node starts its services and its client ports after its first switch, and drivers get its final tokens then. It
/// forwards the requests for ranges that have not moved, as any coordinator does.
///
/// An operation on a dead node overtakes one that is partly done. Its driver ends the other's open steps, and the other keeps its
/// switched ranges and resumes afterwards.
///
/// ## Taking an operation back
///
/// The old replicas have deleted what they handed over, so an abort after the first switch reverses the operation. The set of
/// switched ranges becomes its complement, and no token changes its replicas by that entry.
///
/// | aborted | continues as |
/// |---|---|
/// | a bootstrap | a decommission of that node, or a removal if it is down |
/// | a decommission, or the removal of a node that is up again | a bootstrap |
/// | a replacement whose new node is down | nothing: the replaced node, which has missed writes, is declared lost |
///
/// ## Steps and other features
///
/// | feature | effect of a step |
/// |---|---|
/// | LWTs, transactions | the Paxos state and locks of its ranges are streamed before their rows; quorums include the pending replicas |
/// | counters | shards move with the rows, and a new replica leads with a shard of its own |
/// | change feeds | the change log moves with its table, with the sources' clocks and holds; a joiner that serves reads takes part in horizons |
/// | views | a view and its base table switch by their own tokens, and replicas are paired only if both rows have equally many; a view build in progress is checked again after each switch |
/// | repair state | the ranges count as streamed, not as repaired; each segment of a repair takes the current replicas, verifies nothing if these change or are pending, and starts again if one loses its range |
/// | the catch-up after a rollback or crash | it keeps what it has compared, and takes the current replicas for the rest |
/// | cold storage | only the stubs of whole cold files move |
/// | backups, the archive | each node stores the ranges whose reads it serves, so a joiner takes part from its first switch; a backup pins again after a switch during its cut, up to five times in all |
/// | restores | a node whose ranges change restores those that it has gained, so a restore may end only with the operation |
/// | bulk loads | the loader sends the gained ranges in a further round |
/// | hints | those for a range that their target has lost go to its current replicas |
/// | replication changes, failover, enabling transactions | they wait for the whole operation, also while it is paused |
/// | a wiped or dead joiner | its bootstrap is taken back as a removal before its successor joins; never automatically if it has the only replica of a range |
///
/// # Decommission and removenode
///
/// These take the same steps through `LEAVING` and `DEPARTED`. The driving node, which is the leaving one or the one that
/// runs `removenode`, polls every node that gains ranges, and its first request starts streaming there. A decommissioned
/// node hands over its hints and batchlog entries before it is removed.
///
/// # Groups
///
/// A group takes the same steps with one entry each, so its only pending replicas are those of its final ring. A `NORMAL`
/// node drives it. Each leaving member records its handover, and the last entry removes all of them. Where a range
/// exchanges several replicas, each new one streams from a different old one.
///
/// # Replacement, move and abort
///
/// A replacement is a bootstrap with the tokens of a dead node. That node stays a replica, though one that always counts as
/// down, until the last entry removes it. A move has the same two phases, with the node `NORMAL` throughout. Before the first
/// switch, an abort is an entry that takes the pending replicas away again. After the last one it is refused.
///
/// A rebuild changes no ownership. The file `metadata/rebuild` exists while it is unfinished, with the field types of
/// [io.helenus.engine.cluster]: u8 format (1) · text source data centre · text keyspace · list of (i64 left · i64 right) ·
/// list of u128 sources · u8 1 if the local data centre is excluded.
///
/// # Why no acknowledged write is lost
///
/// - Streaming starts when all nodes write to the pending replicas and every earlier write has ended. A live node that
///   has not applied a step after 30 s must acknowledge an [io.helenus.engine.cluster.metadata.EpochFence] instead.
/// - A node that was down meanwhile may return with the old ring. So a source acknowledges no write or Paxos request from an
///   earlier epoch once streaming from it begins. A write carries the epoch in which it has chosen its replicas, if these have
///   changed since.
/// - The number of replicas that lack a write never grows. A new replica streams from the replica that it replaces or, if
///   there is none, from a set of replicas that overlaps every quorum.
/// - A replica that gives a range up is always a source. A replication change leaves dead nodes out only for a range that loses no
///   replica, and only if the others overlap every old quorum; see `ReplicationPlan`.
/// - Paxos state is streamed in the same way, before the rows of its keyspace.
/// - A node reports completion only after an fsync ([io.helenus.engine.replication.sync.SyncSession]).
///
/// If a source has a corrupt SSTable, the affected pages are read from the other replicas. If there is none, or a node
/// keeps rejecting requests, streaming is *blocked*: it stops until it is requested again. The operator's command then
/// fails, while a bootstrap keeps retrying.
///
/// # Why no deleted row returns
///
/// - Cleanup removes no tombstone before the rows that it covers ([io.helenus.engine.compaction]). What is left of a lost range therefore
///   never shows a row that was deleted before the loss.
/// - It lacks the later deletions, whose tombstones the replicas may have purged. A node that streams the range again first removes
///   these stale rows. While a replica is down, it keeps the SSTables that are younger than `gc_grace_seconds`, less a day.
/// - A node that gains the range without streaming records it as missing. Healing then streams it, and replaces the old rows.
///
/// # Messages
///
/// `FETCH_ROWS`, with big-endian integers:
///
/// | part | fields |
/// |---|---|
/// | request | u128 host id of the joining or leaving node · i64 epoch of the cluster state to stream for |
/// | response | u8 1 if complete · i64 bytes · i64 partitions written · i32 tables left · UTF-8 cause of a delay |
///
/// The cause starts with `Streaming is blocked: ` if it needs an operator.
///
/// `FETCH_KEYSPACE` has the same response. Its request is i64 epoch · u8 round of the `ReplicationPlan` · UTF-8 id of the group.
///
/// # Threads
///
/// `Membership.enter` and `TopologyChangeDriver` block their caller. Bootstrap, decommission and removenode run on virtual
/// threads, streaming and cleanup on the workers of `streaming`. Everything else returns at once, on any thread.
///
/// # Limits and special cases
///
/// In a forced decommission, the remaining replicas stream what they lack from the leaving node, so it waits for those
/// that are down. Meanwhile each write needs the acknowledgement of a remaining replica.
///
/// A rebuild skips a range without a permitted source, or fails if the operator has named the keyspace.
///
/// A bootstrap aborts a balancing, and a decommission overtakes a single bootstrap, if these are still streaming. A
/// decommission that a removal has overtaken checks the number of replicas again, and has forgotten `--force` if its
/// node has restarted. A second `ALTER KEYSPACE` supersedes the first, and is refused if it drops a data centre that is
/// still being added. A rebuild waits for a replication change. While a node cleans up a range that it regains, it
/// refuses bulk loads of that keyspace, and waits for any corrupt SSTable in the range to be healed or discarded.
///
/// Cleanup removes the ranges of a step when the writes to them have ended, and those of an operation's only step after 10 s. A longer
/// read follows its ranges to their new replicas ([io.helenus.engine.replication.read]). Cleanup drops whole SSTables first, and
/// rewrites only those at the edges of the ranges.
@NullMarked
package io.helenus.engine.maintenance.topology;

import org.jspecify.annotations.NullMarked;
