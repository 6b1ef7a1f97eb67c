/// The order of change feeds: it gives each change its time, and finds the *horizon*, the time up to which a feed is final.
/// [io.helenus.engine.storage.changefeed] stores the changes.
///
/// | class | job |
/// |---|---|
/// | `ChangeOrder` | the entry point |
/// | `ChangeClock`, `ClockLimit`, `StoredLimit` | the node's hybrid logical clock, fence and open writes; their stored upper bound |
/// | `LoggedTimes` | finds the stored changes beyond that bound |
/// | `RewindEvents` | adds `load` events after a rewind of the clock |
/// | `StampedWrites` | gives plain writes and batches their times |
/// | `ServedTimes`, `AuditCheckpoint` | how far each log may have been read, and how far it has been [audited][io.helenus.engine.replication.changefeed.audit] |
/// | `ReplicaFence` | a replica's check of a write against its fence |
/// | `ChangeHold`, `ChangeHolds`, `Holds`, `HoldEntry` | the hold of an LWT or transaction on its coordinator, on a replica, and as bytes |
/// | `HorizonFinder` | finds the horizon of one table |
/// | `FenceRound`, `SnapshotFence` | fence the writes in flight before a scan, on the coordinator and on each node |
/// | `HorizonReplica`, `HorizonMessages`, `HorizonRows` | serve the requests, carry them, and store the state |
/// | `ClockRounds`, `QuorumRound`, `Quorums`, `SharedRounds` | read the clocks of quorums, with shared requests |
///
/// Called by `Coordinator`, Paxos, transactions, streaming and the readers of feeds, on any thread. Only loading the stored
/// state and resolving a hold block, on the coordinator's executor. A node that meets no feed reads, sends and schedules nothing.
///
/// # A write
///
/// 1. The coordinator reads the clocks of as many replicas as the write needs, and issues a later time. A replica's clock is
///    past every change that it has acknowledged, so a write is later than those of its partition that were acknowledged
///    before it began.
/// 2. Each replica stores the write. It acknowledges it only if the time is above its *fence*.
///
/// # A read
///
/// 1. The coordinator reads the clocks of a quorum of every range, and proposes a later time as the horizon.
/// 2. It *drains* all live nodes. Each advances its clock to the proposal, waits up to 250 ms for its earlier writes and
///    holds, and responds with the time before the oldest that is left. The horizon is the least response, provided that a
///    write quorum of every range has responded. If a node is silent, or is down for the coordinator but not for all
///    other nodes, the coordinator waits another 250 ms.
/// 3. Each replica that is read raises its fence to the horizon, durably, before it reads.
///
/// The read and write quorums share a replica. It has either stored the write before its fence rose, and returns it, or has not
/// acknowledged it. So safety rests on step 3 and not on clocks. Step 2 makes the fence fail only the writes of a coordinator
/// that the reader's coordinator cannot reach.
///
/// Any node may coordinate writes, so a round has to reach all of them. In a data centre of eight or more nodes, from feature
/// level 6, a *leader* chosen by the table's id runs steps 1 and 2 for all its coordinators. It collects their requests for
/// 0.25 ms per node before each round. A coordinator whose leader fails runs the round itself. A leader that hangs
/// delays changes by another `write_request_timeout`, until it is marked down.
///
/// For a global table, these steps concern only the nodes of one region; see [io.helenus.engine.replication.relay]. The same goes
/// for a transactional table whose own replication has one data centre, because its replicas have the holds of every coordinator.
///
/// # A snapshot
///
/// A scan after `SINCE now()` must find every acknowledged write that the feed lacks from that position on. Those are the writes
/// before the horizon, and the writes without a change, whose coordinator did not know of the feed. So `SINCE now()` *fences
/// the feed* on all live nodes, and needs a quorum of every range. From then on, although they store it, a fenced node does not
/// acknowledge:
///
/// | write | checked by |
/// |---|---|
/// | as a replica, a write before the horizon, or without a change | `ReplicaFence` |
/// | as a replica, a write or Paxos request from a metadata epoch before the feed's first fence | `ReplicaRequest` |
/// | as a coordinator, a write that was bound before the feed was enabled | `ChangeOrder.requireCaptured` |
///
/// If all nodes are fenced, every acknowledgement precedes the scan. Otherwise an unfenced replica can complete a quorum whose
/// fenced members acknowledged earlier, until the write's deadline. The fenced nodes report when they last stored a write of each
/// coordinator, and `SINCE now()` waits out the deadlines of the coordinators that are unfenced or have open writes. An
/// unfenced coordinator fails a write that predates the feed if it is an LWT, a transaction, or has taken over 250 ms.
///
/// # Holds
///
/// A decided LWT or a committed transaction cannot fail, and another node may write it at any later time. So before the
/// decision its coordinator stores a *hold* on a quorum, with an fsync, and takes a time after their clocks. A drain meets
/// that quorum: it either finds the hold, or has advanced a clock beyond which the time is chosen. The coordinator releases the
/// hold when a quorum has the changes. A replica resolves a hold that is older than the write timeout: it finishes or aborts the
/// operation, and drops the hold.
///
/// # Ring changes and restarts
///
/// Clock reads, drains and holds count pending replicas as writes do. Before a node streams ranges, it copies the clocks and
/// holds of its sources. A write whose replicas change while it reads their clocks starts again.
///
/// After a restart, the clock and the fence begin at the stored limit, which is at most a second ahead of every time that
/// the node has acknowledged, held or closed. The clock also passes the changes that the node has stored. A coordinator may have
/// issued later times, so each process has its own origin, which keeps change ids unique.
///
/// # Wrong clocks
///
/// A node rejects a time that is more than a minute ahead of both its wall clock and its change clock. So a wrong clock that
/// [io.helenus.engine.cluster.clock.ClockGuard] has not detected yet fails that node's own writes, and does not spread. The guard
/// then rewinds that node's change clock. It does the same on every node that restarts after all clocks were set back by over a
/// minute. New changes can then precede stored changes and positions, so the node stores the *abandoned* time with its limit, and
/// adds a `load` event to every feed when that time has passed.
///
/// # Messages
///
/// Integers are big-endian, and times are microseconds since 1970.
///
/// | verb | request | response |
/// |---|---|---|
/// | `CHANGE_CLOCK` | empty | i64 clock |
/// | `CHANGE_DRAIN` | u128 table id · i64 proposed horizon | i64 allowed horizon · i64 digest of the nodes that are down |
/// | `CHANGE_HORIZON` | u128 table id · u8 consistency level | i64 horizon, 0 for none |
/// | `CHANGE_HOLD` | hold | i64 clock |
/// | `CHANGE_HOLD`, one-way | the id of a hold to release | |
/// | `CHANGE_STATE` | empty | i64 clock · holds, to the end |
/// | `CHANGE_FENCE` | u128 log id · i64 horizon | i64 origin, 0 with open writes · i64 ns since the first fence · (i64 origin · i64 ns since its last write), to the end |
///
/// Failure codes: 257 the time is too far in the future, 256 any other error.
///
/// A hold is u8 version (1) · id (i64 time · i64 origin) · u16 count · u128 table ids · u8 kind (0 LWT, 1 transaction) ·
/// i32 length · subject.
///
/// # Stored state
///
/// Rows of `system.paxos`, whose column `proposal` has the value. They are not streamed as rows.
///
/// | `row_key` | `cf_id` | value |
/// |---|---|---|
/// | `change feed limit` | the id of `system.paxos` | u8 version (2 with abandoned times, else 1) · i64 limit · i64 abandoned times, to the end |
/// | `change feed audit` | the id of `system.paxos` | u8 version (1) · i64 checkpoint; from feature level 11 |
/// | `change feed holds` | the hold's id | the hold |
/// | `change feed fences` | the log's id, its second half inverted | u8 version (1) · u128 log id · i64 metadata epoch |
@NullMarked
package io.helenus.engine.replication.changefeed.horizon;

import org.jspecify.annotations.NullMarked;
