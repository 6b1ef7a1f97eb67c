/// Streaming between nodes: a node fetches token ranges as its sources' SSTables, or as blocks of them. [io.helenus.engine.maintenance.topology]
/// decides which ranges move, and [io.helenus.engine.maintenance.healing] which ones a node has lost. Both get their sources from `SourcePlanner`. Bulk loading is in
/// [io.helenus.engine.server.bulkload].
///
/// | class | job |
/// |---|---|
/// | `Transfers` | the entry point: starts transfers, registers the verbs, reports progress |
/// | `SourcePlanner` | chooses the `Sources` of ranges, given the `FetchCause` and the `SourceHealth` |
/// | `RangeFetch` | runs every plan: fetches the ranges with their Paxos state |
/// | `FetchHistory`, `FetchedRanges` | what earlier attempts have copied, and which sources are rolled back or corrupt |
/// | `FileSources` | chooses the source of each range's SSTables |
/// | `StreamLimits`, `ParallelTasks`, `RequestQueue` | how many sources, files and reads run at a time; run them on the receiver, and on the source |
/// | `TableFetch` | one table from one source: decides between files and rows for each segment |
/// | `RowComparison` | compares a segment with its sources, and writes the rows that are missing |
/// | `SSTableReceiver`, `SSTableSender` | the two sides of the protocol; `TransferMessages` has its payloads |
/// | `OutgoingFile`, `OfferedFile` | one file of a segment on its source, and its description for the receiver |
/// | `FileReceiver`, `SourceRequest`, `RequestWindow` | receive one file, with as many requests ahead as the link needs |
/// | `IncomingRuns` | groups received files into sorted runs, which are not merged while they grow |
/// | `OpenRuns` | continues these runs through all steps of a topology change |
/// | `BaseTableFiles` | adds files to a table with materialized views |
/// | `SSTableSlice`, `IncomingSSTables` | read blocks of an SSTable, and build and publish SSTables from them |
/// | `Transfer`, `SegmentProgress`, `TransferProgress`, `Stall` | progress, throttling and cancellation |
/// | `SizedRange`, `SegmentBoundaries` | range sizes and segments |
/// | `QuorumOverlap` | whether some sources have every write of a quorum |
///
/// # A fetch
///
/// The receiver must already get all new writes of the ranges, as a natural or pending replica.
///
/// 1. It copies the Paxos state as rows ([io.helenus.engine.replication.sync.ReplicaSync]), and the clocks and holds of change
///    feeds ([io.helenus.engine.replication.changefeed.horizon]). It stops purging tombstones.
/// 2. Each source flushes if its memtables have rows of the ranges, and reports the size of each range. The receiver checks its free disk space.
/// 3. The ranges are grouped into *segments* of about a sixteenth of the source's total, from 32 MiB to 32 GiB, which end
///    between files where possible. For each segment the source pins its SSTables, and the receiver pulls several at a time,
///    in chunks of 256 to 960 KiB. No two source SSTables are
///    merged, so time windows and sorted runs stay apart. One manifest edit adds all files of the segment.
/// 4. If a range has further sources, the receiver compares it with them and writes the rows that it lacks: by Merkle
///    trees (`RowPuller`), or by digests of pages if that fails. A pending replica compares only the partitions that have
///    changed since the sources were last repaired together.
///
/// A catch-up after a rollback or a crash only compares. Healing takes the SSTables of every source, and does not compare. Neither
/// healing nor the catch-up after a crash copies Paxos state.
///
/// Each attempt is planned anew, and fetches what earlier ones have left. A source that turns out to be rolled back ends the attempt's
/// plan. Where a plan leaves out a replica, the receiver asks the sources for their state first, because gossip may be late.
///
/// Of a whole cold file, only the stub and the index parts move, and both nodes refer to the same object. That needs the same
/// store and encryption key, and healing never does it. Otherwise the file's blocks move, and their copy goes to the object store before
/// the next one is received ([io.helenus.engine.compaction.ColdOffload]).
///
/// An SSTable that has nothing outside the segment moves *whole*, with its index parts and graphs, and is verified by the
/// checksum in its manifest. Otherwise, or if that fails, its blocks move. They stay compressed, and only those
/// at the edges of a range are rebuilt. The receiver then builds block index, Bloom filter and secondary index parts itself: a
/// part is ordered by term, so a token range of it cannot be cut out.
///
/// A segment is compared row by row instead of being sent as files if:
///
/// | case | reason |
/// |---|---|
/// | the receiver's SSTables have at least half of the source's bytes in a range | this resumes a transfer after a restart, without stored state |
/// | the table has materialized views, in some operations | see below |
/// | the source has a corrupt or discarded SSTable | the comparison reads the affected rows from other replicas |
/// | the source cannot flush, as with a full disk | its SSTables lack the latest writes; with cold storage they come first all the same |
/// | the source's internode version is below 4 | it cannot send files |
///
/// # Materialized views
///
/// A view moves as files like any table. So does its base table, if the view updates of its rows exist:
///
/// | case | base table |
/// |---|---|
/// | join, decommission, move | files: the source has computed the updates |
/// | replacement, removal | files: the views are repaired afterwards, which also covers the updates that the dead node has not sent |
/// | rebuild, replication change | rows: the new view replicas may have missed updates that were in flight |
/// | the source has not built a view yet, or the feature level is below 10 | rows |
///
/// The receiver has computed the updates of its own writes without the rows in the files.
/// [io.helenus.engine.replication.view.update.IncomingBaseRows] corrects those before the files enter the table, so a crash needs no recovery.
///
/// # Truncation and schema changes
///
/// A segment is dropped and fetched again if the receiver has truncated the table since before the source pinned its
/// files. Each side catches up with the other's metadata epoch first, and a received file keeps the schema header of its
/// source. A dropped table is skipped.
///
/// # Messages
///
/// Integers are big-endian; `bytes` is an i32 length and that many bytes; a list starts with an i32 count; a range is two i64
/// tokens.
///
/// | verb | request | response |
/// |---|---|---|
/// | `STREAM_PREPARE` | u128 table id · u8 1 to accept incomplete data (this verb then skips the flush) · list of ranges | list of (range · i64 bytes) · for each range i64 bytes in cold storage |
/// | `STREAM_OPEN` | the same | i64 session · i32 files · an unused i64 · for each file i64 bytes if it is cold, else 0 · u8 1 if the source is catching up after a rollback |
/// | `STREAM_READ` | i64 session · i32 file · `bytes` position, empty at first | `bytes` blocks ([io.helenus.sstable.file.BlockExporter]) · `bytes` schema header, in the first chunk · `bytes` next position, empty at the end |
/// | `STREAM_CLOSE` | i64 session | empty |
/// | `STREAM_STATUS` | empty | list of (`bytes` operation · i64 bytes done, total and received · i64 seconds left · i32 tables left · `bytes` obstacle) · i64 bytes per second for each |
///
/// Further fields follow. A receiver reads stored bytes only of a file that was offered whole.
///
/// | payload | further fields |
/// |---|---|
/// | response of `STREAM_PREPARE` | for each range, i64 least size of a segment that ends with it |
/// | response of `STREAM_OPEN` | for each file: range · i64 bytes · u8 1 if whole · i32 CRC32C · u8 level · i64 bytes of its stub, or 0 · list of components (`bytes` kind · i32 id · i64 bytes · i32 CRC32C) |
/// | after these | list of the u128 ids of the table's views that the source has built |
/// | request of `STREAM_READ` | i32 position of a component, -1 for the SSTable, -2 for its stub, -3 for the blocks of a slice from `position` on · i64 offset · i32 length; the response is only those bytes or blocks |
///
/// Failure codes: 256 retry later, 257 corrupt or discarded SSTable, 258 any other error. A session ends by itself when its
/// receiver is down or has been silent for 10 minutes.
///
/// # Threads
///
/// Both sides block, on the workers of the `TransferEnvironment`: platform threads in a node, so that disk I/O does not
/// occupy the carriers of client requests. Progress may be read on any thread.
@NullMarked
package io.helenus.engine.maintenance.streaming;

import org.jspecify.annotations.NullMarked;
