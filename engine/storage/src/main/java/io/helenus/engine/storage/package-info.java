/// The storage engine of one node: the write path from an encoded mutation to the commit log and memtable, flushes,
/// the SSTables of each table, and the read path over memtables and SSTables.
///
/// The query layer and the replica side of the cluster call it, on event loops and reader threads. Flushes and
/// other blocking work run on an injected executor. Storage handles bytes only and does not depend on CQL types.
///
/// | class | job |
/// |---|---|
/// | `StorageEngine` | entry point: replays the commit log, and accepts writes |
/// | `TableRegistry` | opens, creates and drops tables |
/// | `StorageBudgets` | the memory, disk space and bandwidth that all tables share |
/// | `LoggedWrites`, `LogReplay` | the write path, and commit log replay at startup |
/// | `LogAppender`, `PendingRecord`, `BatchWrite` | collect an event loop's writes in a record; hold a record's writes until its sync; apply a write's parts in order |
/// | `TableStore` | entry point for one table |
/// | `Ingestion` | adds imported and streamed SSTables, with their follow-up work |
/// | `ReadView` | reads a table's memtables and SSTables |
/// | `FlushScheduler`, `TableFlusher`, `FlushWriter` | choose tables to flush, switch memtables in order, write them |
/// | `ParallelFlush`, `FragmentSet` | divide a flush by token range; mark the resulting SSTables as one |
///
/// These classes assemble the following packages, none of which uses this one.
///
/// | package | job |
/// |---|---|
/// | `files` | the file system interface |
/// | `mutation`, `write` | the encoding of a write; rejections and commit log bookkeeping |
/// | `incarnation` | which mutations predate a `TRUNCATE` |
/// | `lookup` | whether a table is open, and why not |
/// | `memtable` | recent writes in memory, and their budget |
/// | `manifest` | the durable list of a table's SSTables |
/// | `lifecycle` | the live memtables and SSTables of a table, their pins and locks |
/// | `read` | cursors over SSTables, and scan memory |
/// | `coverage` | the gaps in a table, and the uses that tolerate them |
/// | `verification` | which data repair has verified |
/// | `snapshot`, `directory` | snapshots; file names and orphan files |
/// | `index` | the index components of SSTables |
///
/// `search` (index reads) and `changefeed` (the change log's rows) build on this package. `encryption` and
/// `metadatalog` provide encrypted files and the metadata directory.
///
/// # Data directory
///
/// | path                                     | content                                                            |
/// |------------------------------------------|--------------------------------------------------------------------|
/// | `commitlog/`                             | commit log segments                                                |
/// | `data/<keyspace>/<table>-<id>/`          | one table; the id is 32 hexadecimal digits                         |
/// | `…/manifest`                             | the list of the table's files                                      |
/// | `…/missing-ranges`                       | discarded or stale token ranges, until they are streamed again     |
/// | `…/<generation>.sst`                     | one SSTable, or its stub ([io.helenus.engine.backup.cold.files])   |
/// | `…/<generation>.sst.<kind>-<number>`     | a component derived from the SSTable, such as an index part        |
/// | `…/<generation>.sst.tmp`, `manifest.tmp` | a file being written; deleted at startup                           |
/// | `…/verified`                             | which token ranges and SSTables repair has verified                |
/// | `…/lost+found/`                          | files that are not in the manifest                                 |
/// | `…/snapshots/<tag>/`                     | a snapshot; see [io.helenus.engine.storage.snapshot]               |
/// | `…/snapshots/.<tag>.tmp/`                | a snapshot being created or deleted; deleted at startup            |
/// | `…/backups/<generation>.sst`             | hard links to flushed SSTables, if incremental backups are enabled |
///
/// Generations increase within a table and are unique across tables and nodes, except that the first release
/// numbered each table's SSTables from 1. At startup, a `<generation>.sst` that is not in the manifest is deleted
/// only if the previous process left it behind. A file that was copied into the directory is moved to `lost+found`,
/// and the log explains how to import it.
///
/// # Limits and special cases
///
/// Commit log replay uses up to 8 cores. A flush of a table with time windows writes the current window and up to seven
/// others, and puts the rest into one mixed SSTable.
///
/// The reads of compaction, streaming, repair and large scans bypass the page cache where `RWF_DONTCACHE` is supported.
/// A compaction's output stays in the page cache if most of its inputs were there, which Linux reports from version
/// 6.5.
///
/// On Linux, SSTables and the commit log go to the disk in pieces of 256 KiB as they are written, so no fsync floods
/// its queue. A large file is deleted in steps of 16 MiB, unless a snapshot or another program still uses it.
@NullMarked
package io.helenus.engine.storage;

import org.jspecify.annotations.NullMarked;
