/// Compaction: merges a table's SSTables into fewer ones, and drops overwritten, deleted and expired data.
///
/// Every compaction is one cursor merge that allocates nothing per row: the input cursors are merged, purged and
/// written. [io.helenus.engine.compaction.strategy] chooses the candidates, from SSTable metadata alone. The
/// **manager** assigns SSTables to compactions. Each compaction is a sequence of short steps on an injected
/// executor, so it can be throttled, stopped and run in a simulation.
///
/// **Levels.** An SSTable's level is stored in the manifest, and only leveled compaction uses it. Correctness never
/// depends on it, so the strategy can be changed at any time. Imported SSTables start in level 0, and streamed ones keep theirs. An
/// SSTable that can change level without being rewritten is moved by a manifest edit.
///
/// **Purging.** A tombstone or expired cell is purged only if it is older than `gc_grace_seconds` and older than
/// every timestamp that its partition has elsewhere: in SSTables outside the compaction, in corrupt SSTables, in
/// SSTables being received, in any memtable, and in writes that a commit log replay would apply again. With
/// `tombstone_gc` mode `repair` it must also be verified on all replicas ([io.helenus.engine.storage.verification]).
/// The same holds for an expired SSTable that is dropped unread.
///
/// **Time windows.** [io.helenus.sstable.window] splits a compaction's output, as it does a flush's. Imported and streamed
/// SSTables enter the table as they are, and the strategy splits those that have several windows. A split increases the
/// number of files and a merge stays within one window, so neither undoes the other.
///
/// **Bounded files.** Flushes and merges end their files at halvings of the ring, so that none exceeds
/// [io.helenus.engine.storage.budget.DataVolume#fileBytes]. `CompactionAdmission` divides a large merge into *slices*, each an
/// ordinary compaction of whole files. No row is stored twice between slices, and a crash or a stop leaves a valid table. A
/// `SlicedMerge` or an `OperatorRequest` remembers the rest. In a cluster, a large merge also ends files with the ranges of the ring,
/// unless its strategy sets their bounds. Streaming and cleanup then cut only the files that have a new token.
///
/// **Sweeps.** `SpaceReclaimer` has the deadest files rewritten, by the estimates of [io.helenus.engine.compaction.space]. A sweep
/// reads the newer files beside its inputs and omits what they shadow, but does not replace them. The purge rules are the same.
/// While sweeps are due on a nearly full disk, flushes wait for them. `IdleFlush` gets deletions out of idle memtables, and
/// `FileRewrites` splits or recompresses single files.
///
/// **Erasure.** For a table with `purge_within_seconds`, `PurgeDeadline` schedules a `FullMerge` and stores its time in the manifest.
/// `system.paxos` and `system.batches` follow the shortest limit of the node's tables. [io.helenus.engine.storage] erases the commit log,
/// and [io.helenus.engine.replication.sync] deletes committed Paxos proposals.
///
/// **Subcompactions.** A large merge is divided by token range. Each `Subcompaction` has its own cursors, memory and outputs,
/// and one manifest edit publishes them all. `LogicalSSTables` shows such fragments, and those of a flush, to the strategy as
/// one SSTable.
///
/// **Planning** takes O(n log n) time for n SSTables. A plan with many merges is reused for some seconds.
///
/// **Cleanup** does not merge: `CleanupCopy` copies the blocks of the owned token ranges. An SSTable without owned rows is
/// deleted, and one without foreign rows stays as it is. While the node loses ranges in steps, cleanup and merges end their files at
/// the ranges that have yet to go, so later steps drop whole files. `DepartingRanges` lets a file that is too small for that wait.
/// No manifest edit of a cleanup removes a tombstone while data that it may shadow stays (`CleanupOrder`), so an unfinished cleanup exposes
/// no deleted row.
///
/// **Resource use.** A step reads or writes about 2 MiB, including data that it drops, and then waits for the
/// throttle and for [io.helenus.engine.util.throttle.StoragePacer], which `CompactionBacklog` informs. Reads use blocks that
/// are already cached but do not fill the block cache, except with the Bloom filters of other SSTables that purging checks.
/// `CacheWarmer` then loads the output's blocks for the data that was hot. SSTables that do not overlap are read sequentially. A compaction
/// reserves memory for its blocks from [io.helenus.engine.compaction.merge]. `CompactionAdmission` leaves out the inputs that
/// do not fit; an operator's compaction then takes several passes. Outputs go to the disk as they are written.
///
/// **Failure and cancellation.** Outputs are announced in the manifest before they are created, and are added in
/// the same edit that removes the inputs, so the replacement is atomic. Files left by a crash are deleted at the
/// next startup. After a failed compaction, the table is not compacted for a minute.
///
/// Called by the node, which supplies each table's options; by the admin endpoint, through
/// [io.helenus.engine.compaction.Compactions]; and by storage when SSTables are added or removed.
///
/// # `compaction_history`
///
/// This file in the data directory records the compactions of the last week. It is appended to and never fsynced.
/// Integers are big-endian; a string is an i32 length and UTF-8. There is no header, so a new layout needs a new
/// file name. Reading stops at the first invalid record; the valid records are then written to a temporary file,
/// which replaces the old one.
///
/// | field        | type     | meaning                                                                |
/// |--------------|----------|------------------------------------------------------------------------|
/// | length       | i32      | of what follows the checksum                                           |
/// | crc          | u32      | CRC32C of that                                                         |
/// | id           | 16 bytes |                                                                        |
/// | completed at | i64      | milliseconds since 1970                                                |
/// | bytes        | i64, i64 | of the files before, and after                                         |
/// | keyspace     | string   |                                                                        |
/// | table        | string   |                                                                        |
/// | rows merged  | i32 n    | and n times: i32 number of files, i64 rows merged from that many files |
/// | properties   | i32 n    | and n times: string name, string value                                 |
///
/// # Limits and special cases
///
/// Restored and imported fragments each count as an SSTable, and are usually merged once, unless they are large
/// and disjoint. `nodetool compact --split-output` of a size-tiered table uses one thread.
///
/// A closed window with nothing left to merge is rewritten in columns once, if that saves a quarter of its size and it
/// is not about to expire.
///
/// A split by time window writes at most 64 files at a time. It takes one pass for a span of up to 64 windows, and two
/// for up to 3,584. With a compression dictionary it writes six files at a time, and takes more passes.
///
/// A large SSTable is merged with the late rows of its window once they reach a quarter of its size. Expired windows
/// that late rows hold back are rewritten, up to 512 SSTables, as soon as that frees at least as much as it writes.
///
/// A table with 1,024 SSTables or more is planned once a second at most, and after each automatic compaction.
///
/// Old data keeps LZ4 if a dictionary would save less than a fifth. Its blocks have 3 KiB, or 16 KiB if nine in ten reads
/// return that much.
@NullMarked
package io.helenus.engine.compaction;

import org.jspecify.annotations.NullMarked;
