/// The coordinator's read path: it reads from as many replicas as the consistency level requires, merges their
/// responses and performs read repair.
///
/// | class | purpose |
/// |---|---|
/// | `ReadCommand`, `PositionRange` | describe a read completely before it starts |
/// | `ReadExecutor` | the entry point: chooses between a local and a replicated read |
/// | `RowAccess` | the rows of a command, as cursors |
/// | `LocalSnapshot` | point lookups and partition versions of a local read |
/// | `UndroppedRows` | the same without the cells that the statement's schema has dropped |
/// | `AsyncRead` | a replicated read that no thread waits for |
/// | `ReplicaReadMerger` | requests ranges in rounds, merges the responses and triggers read repair |
/// | `ReadRound` | one request to the replicas of some ranges, with speculative retry |
/// | `ReadRoute` | its replicas, if the ring has changed since the read began |
/// | `ReferenceResponse` | its first response, whose hash lets other replicas omit theirs |
/// | `ResponseDecoder` | separates its responses from their trailers |
/// | `MirroredRead` | a copy of its request, which only measures and warms a slow replica |
/// | `PartitionRanges` | the key ranges of a read by partition key |
/// | `RangeReadAhead` | how many token ranges a scan requests at a time |
/// | `ReplicaIndexScan`, `GroupedReads` | an index query across replicas, with one request per replica set |
/// | `IndexScanCosts`, `CandidateSpan` | its batch sizes, and its scans of dense candidates |
/// | `SearchUnion`, `UnitedPositions` | the branches of an OR; replicas see only ordinary searches |
/// | `StaleVectors` | outdated candidates of a vector search, which make the coordinator request more |
/// | `ReadProfile` | what each replica did, for `EXPLAIN ANALYZE` |
/// | `GapComparison` | ends the responses where the digests of their omitted tombstones differ |
/// | `SplitRowCheck` | fails a read if a row changes between its parts |
/// | `ReplicaDiff`, `ReversedEntries` | compute the mutations that each replica is missing |
/// | `BlockingReadRepair`, `RepairRound` | send those mutations and wait for the acknowledgements |
///
/// Called by the query layer on the thread of the request, and by Paxos and anti-entropy repair. Responses arrive on
/// any thread.
///
/// # Threads
///
/// - If the consistency level needs one replica and this node is a replica, the read is local. It runs on the event
///   loop unless it needs a block from disk. If that block is corrupt or the disk is late, the read restarts as a
///   replicated one.
/// - A read of one row or a few ranges sends its requests from the event loop, and runs there again when the responses
///   have arrived (`AsyncRead`). No thread waits.
/// - If that read needs a second round or a read repair, or has too many rows, it continues with its responses on a
///   virtual thread, which blocks. Index queries and large scans start there.
///
/// # Requests and merging
///
/// The coordinator requests rows with their tombstones.
/// A replica may end its response early ([io.helenus.engine.replication.replica.protocol]). The coordinator merges, by
/// timestamp as for SSTables, only up to the key that all responses cover, and then requests the rest.
///
/// Replicas are chosen in order of proximity, but a slow one comes last, even if it is this node
/// ([io.helenus.engine.cluster.placement.SlowReplicas]). A failed replica is replaced by the next. If responses to a read by
/// partition key take longer than the table's `speculative_retry`, the coordinator sends the request to one more replica
/// and uses the first responses to arrive.
///
/// A read may outlast a change of the ring, after which the former replicas delete their rows. So from such a change on, each round
/// goes to the current replicas, and a round whose ranges have switched before its responses are used is repeated.
///
/// # Hashes
///
/// The coordinator sends the hash of the nearest replica's response to the other replicas. One with the same response sends
/// only a status byte, and any other its rows, so a difference costs no further round trip.
///
/// | nearest replica | the hash | to replicas | for responses from |
/// |---|---|---|---|
/// | this node, from memory | is in the request | all | 12 bytes |
/// | this node, on a reader thread | follows the request | in other racks | 512 bytes |
/// | this node, on a reader thread | follows the request | in this rack | 32 KiB |
/// | another node of this rack | follows the request | in other racks | 4 KiB |
///
/// No request waits for a hash, so all replicas read at the same time. Whether a hash follows depends on the average
/// size of similar responses. The replica then holds its response for 2 to 25 ms at most (250 ms for a scan), depending
/// on its size and on the time that the read took, and otherwise sends the rows.
/// Paxos promises and `EXPLAIN ANALYZE` use no hashes.
///
/// # Projection
///
/// A `SELECT` names the columns that it neither returns nor filters on. Replicas replace the large values of those columns by
/// empty ones, and send only enough elements of their collections to show how long the row exists
/// ([io.helenus.sstable.model.Projection]). A response says whether it has omitted anything. Such responses are used only if
/// they agree, because then every replica has the cells that keep a row alive. If they differ, the coordinator requests whole
/// rows for the rest of the page, so read repair never writes an omitted value. The reads of LWT conditions and of anti-entropy
/// repair are not projected.
///
/// The request also names the selected elements, and the rows per partition that `DISTINCT` or `PER PARTITION LIMIT` needs
/// ([io.helenus.sstable.selection]). What replicas skip counts as omitted. Once a filter or an aggregate has received 256 KiB,
/// replicas also omit small unneeded values, and the rows that one simple condition rejects.
///
/// # Read repair
///
/// Read repair is part of every read that gets responses from more than one replica, unless the table sets `read_repair
/// = 'NONE'`. It covers only the data that was read and the replicas that responded. There is no background read
/// repair.
///
/// 1. `ReplicaReadMerger` passes the responses of a round to `ReplicaDiff`, which compares each with the merged result
///    and builds mutations from the cells and tombstones that the replica is missing.
/// 2. `BlockingReadRepair` sends these mutations to the stale replicas as ordinary writes, with their original
///    timestamps. Live pending replicas get them too, because they may have streamed from a stale replica.
///    `RepairRound` sends a mutation that exceeds a commit log record in parts, in order.
/// 3. The read waits for the acknowledgements before it returns, so a later quorum read cannot return older data.
/// 4. If a replica fails, is slow, or has not responded after a tenth of the write timeout, its mutations also go to a
///    replica that was not read and counts for the consistency level, and either acknowledgement will do. If none is left,
///    the client gets a read failure, or a read timeout if no replica has given a reason.
///
/// Quorum reads are therefore monotonic, with one exception:
/// a write that was never acknowledged may be read and then disappear when its range moves.
///
/// Replicas omit tombstones older than `gc_grace_seconds` ([io.helenus.engine.replication.replica.protocol.GracePeriod]). Otherwise
/// read repair would copy them back to replicas that have purged them. With `tombstone_gc` mode `repair`, such a tombstone
/// may shadow a row on a replica that was down for longer. So if the responses differ and a replica has omitted one,
/// the coordinator repeats the request with all tombstones, and merges and repairs those responses instead.
///
/// # Limits and special cases
///
/// A replica that lacks over 4 MiB of a partition receives it in parts, tombstones first. A row over 16 MiB is read in
/// parts, split between collection elements. Both sizes shrink in proportion with a `commitlog_segment_size` under 32 MiB.
/// The coordinator reads all parts but the last one twice, and fails the read if they have changed.
///
/// A replica that agrees with the coordinator's copy responds without the rows. Scans and index queries gain from that only
/// for the ranges that have a replica in the coordinator's rack, and `SERIAL` reads do not gain.
@NullMarked
package io.helenus.engine.replication.read;

import org.jspecify.annotations.NullMarked;
