/// Restores tables from a backup, or from an archive at a moment. `RESTORE TABLE` and `helenus backup restore` both end
/// here. `tools/manual/operate/restore.md` is the manual.
///
/// | class | job |
/// |---|---|
/// | `RestoreService` | the entry point; runs a job for each restore of which this node has rows to write |
/// | `RestoreStart` | executes `RESTORE TABLE`: finds the moment, checks permissions, creates the table |
/// | `RestoreRequest`, `RestoreTarget`, `RequestedRestore`, `RestoreAction`, `RestoreStatus` | the same for a request that names its source |
/// | `RestoreAdmission` | decides whether a request creates, merges, resumes, does nothing or is refused |
/// | `RestoreLocation`, `RestoreSource`, `BackupParts`, `SourceLookup` | open a source and list its parts |
/// | `RestoreJob` | reads the parts into [io.helenus.engine.maintenance.load], retries, and records checkpoints |
/// | `RestoreShares`, `RestoreSupervisor` | which nodes are done; completes the restore |
/// | `MissedRestores` | keeps a node from serving a table that was restored without it |
/// | `RestoreKeys` | holds the keys that a request has supplied |
/// | `RestoreUpdates` | commits a restore's state |
/// | `CoverageLookup` | finds the restorable moments of one table |
/// | `RestoreRows` | the rows of the two tables in `system_views` |
///
/// Statements, jobs and the supervisor block, each on its own thread. At most two jobs of a node write at a time.
///
/// # A restore
///
/// 1. The source lists the *parts* of the table: SSTables and commit log chunks of each of its replicas, and the writes
///    that complete its transactions.
/// 2. The table gets a [io.helenus.engine.schema.TableRestore] in status `RUNNING`. A new table has a new id, so no hint,
///    Paxos state or batchlog entry of the source applies to it. Until the status is `COMPLETED`, compaction purges none
///    of its tombstones, and all nodes refuse statements on it, unless the restore is a merge that leaves it in service.
/// 3. Each node writes the rows of its natural and pending ranges to its own replica, with the original timestamps.
///    Storage merges them, so the order does not matter and writing a part twice changes nothing. The writes go through
///    the commit log, so they update indexes and views and are themselves archived. The source has a row once for each
///    of its replicas. Only a copy that changes the stored row updates the views, and it updates all their replicas.
/// 4. Each node fsyncs and commits its *share*, a checkpoint with a hash of its ranges, periodically and at the end. It
///    resumes there after a restart. A ring change invalidates the shares of the nodes whose ranges it changes, and those
///    nodes restore what they have gained.
/// 5. When all live nodes are done and every range has a natural replica that is done, both now and after the ring and
///    replication changes in progress, the driver among them records the feed's `load` event and commits
///    `COMPLETED`. The same change lists all other nodes as *lagging*.
/// 6. A lagging node marks the table's whole ring as missing before it publishes that schema, streams the rows from the
///    other replicas, and removes itself from the list.
///
/// A restore exists only as that state in the schema: dropping the table stops it, and truncating the table fails a merge.
///
/// A restore that began below feature level 6 has no shares. The node that received its statement writes all rows to all
/// replicas, and if it leaves the cluster, the node with the lowest host id takes over.
///
/// # Messages
///
/// `RESTORE_KEYS` is one-way: the u128 id of the table, then 32 bytes for each key.
///
/// # Limits and special cases
///
/// `RESTORE TABLE` takes the table that had the name at the moment or, if none had, the one that has got it since.
///
/// Without a moment, another cluster's table is the source only if this cluster has archived none of that name. Each
/// read of `restorable_windows` makes the nodes archive their latest writes; a node serves four such reads at a time. A
/// restore of a transactional table reads the archive 10 s beyond the moment, and waits if that time has not passed. A
/// node that needs less than half of a large SSTable downloads only that part. Checkpoints are at least 10 s times the
/// number of nodes apart. A node downloads up to 256 MiB ahead, and at most an eighth of its free disk space.
///
/// If any write of a transaction had arrived at the moment, the table gets all of them, and every earlier write to their
/// partitions. Locks and request tokens are not restored.
@NullMarked
package io.helenus.engine.backup.restore;

import org.jspecify.annotations.NullMarked;
