/// Cluster backups in an [object store][io.helenus.engine.backup.objectstore]. The SSTables are those of [io.helenus.engine.backup.objects];
/// [io.helenus.engine.backup.restore] restores them.
///
/// | class | job |
/// |---|---|
/// | `BackupService` | a node's entry point, and its metrics |
/// | `BackupRepository`, `BackupVerifier` | list, read, delete and verify the backups of a location; also used without a node |
/// | `BackupHeader`, `BackupManifest`, `NodeManifest` | the documents below |
/// | `BackupCoordinator`, `Participant`, `RangeCoverage` | run one attempt on all nodes, and decide whether it is complete |
/// | `NodeBackups`, `NodeBackup`, `PinnedTables` | one node's part of an attempt |
/// | `Phase`, `CommitRecorder`, `CommitRecording` | capture what makes transactions whole |
/// | `BackupTables` | the SSTables of each table of a complete backup |
/// | `BackupSchedule` | starts scheduled backups and applies their retention |
/// | `TableBackups` | the entry point to backups of single tables, with `TableBackup`, `TableBackupName` and `BackedUpTable` |
/// | `TableBackupCoordinator`, `PendingBackups`, `TableBackupRecovery` | run one, record that it is unfinished, and finish it on any node |
///
/// # A backup
///
/// 1. The coordinator claims the name by writing the header, unless it exists, and chooses a new *attempt* id.
/// 2. Each node flushes its tables and pins their SSTables. It uploads them, its cluster state and its manifest.
/// 3. If the nodes that succeeded are replicas of all token ranges, the coordinator writes `backup.json`, unless another
///    attempt has. That makes the backup complete.
///
/// During a ring change, step 2 runs in the phases below. If token ranges have switched by the cut, a new attempt begins before
/// anything is uploaded, because such a range may count for neither its old nor its new replica.
///
/// Resuming is a new attempt: all nodes pin their SSTables again, so the backup still shows one moment, and upload only
/// what is missing. The references of earlier attempts keep their objects until the backup is complete.
///
/// The schema and roles of a backup are those of the node with the highest epoch, which know every column of every
/// SSTable. A node's SSTables count only for the ranges of which it was a natural replica both before and after it pinned
/// them: elsewhere they may have rows whose deletion the node never received. Indexes and materialized views are not
/// stored, because a restore computes them. A table is in the backup if the manifests of all its nodes list it; that
/// excludes one that was being created or filled by `RESTORE TABLE`. A table without replicas is left out too.
///
/// Deleting the header deletes the backup. Its other objects are written after the header, so a cleanup that lists them
/// before it lists the headers can remove all whose header is gone.
///
/// # Transactions
///
/// Nodes and tables are flushed at different times, so the SSTables alone can have part of a transaction. If the cluster has a
/// transactional table, step 2 runs in phases, and no node begins a phase before all have completed the one before. No
/// transaction waits for any of them.
///
/// | phase | each node |
/// |---|---|
/// | flush | flushes its tables, to shorten the recording |
/// | record | begins to record the Paxos commits of transactions in memory, and adds the registers that are held |
/// | pin | flushes again and pins its SSTables |
/// | cut | marks its position in the recording |
/// | upload | ends the recording and uploads it with the SSTables |
///
/// Every write in an SSTable was committed before any node's cut. A commit record reaches a local quorum before any other write
/// of its transaction, and a write before the next one to its partition. So all that a write before a cut depends on is
/// in an SSTable or a recording. A restore adds the commits before the cuts, and selects from the later ones as it does in
/// an archive ([io.helenus.engine.backup.archive.read.TransactionPart]).
///
/// A recording is a u8 version (1) and these fields for each mutation, big-endian:
///
/// | field | type | meaning |
/// |---|---|---|
/// | late | u8 | 1 after the cut |
/// | write | i32 | the same for a commit's mutation and its row of `system.paxos` |
/// | table | u128 | its id |
/// | mutation | i32 n, n | |
///
/// # Backups of one table
///
/// The DynamoDB API's `CreateBackup` takes a backup whose header names a table. The nodes pin only that table, always in phases. The schedule
/// ignores such a backup, and nobody resumes it by hand, so the nodes have to finish it:
///
/// 1. The coordinator writes a *marker* that names itself as the owner, and then the header.
/// 2. It runs the phases up to the cut, adds the attempt and its nodes to the marker, and responds to the client.
/// 3. It lets the nodes upload. The backup is complete if they have half of each range's replicas, and so every write that a majority has
///    acknowledged. The coordinator then removes the marker.
///
/// A node polls the markers from the time that it takes part in such a backup, sees an incomplete one or starts the API, until none is left.
/// The owner repeats step 3, or the driver if the owner is down. The nodes keep their parts meanwhile, so the backup keeps its moment. If
/// too few parts are left, it begins a new attempt, or deletes the backup if the table is gone. Two nodes that both act do no harm, because only one
/// can write `backup.json`. A marker without a header stands for a deleted backup whose objects have yet to be freed.
///
/// A new attempt needs the table, so `DeleteTable` is refused while a backup of it is incomplete. Each node remembers the markers that it
/// has seen, so that an outage of the location does not block the deletion of other tables.
///
/// # Keys
///
/// All except `commits` are documents of [io.helenus.engine.backup.objects.JsonDocuments]. Times are ISO 8601; an object is `sha256` and
/// `bytes`.
///
/// | key | members |
/// |---|---|
/// | `backups/NAME` | `id`, `cluster_id`, `cluster_name`, `started_at`, `scheduled`, and for one table `table` (`id`, `incarnation`, `epoch`, `keyspace`, `name`, `label`, `region`, `items`, `bytes`). Release 1.3 ignores that, and sees a backup that lacks the other tables |
/// | `pending/CLUSTER_ID/NAME`, and `NAME.deletion` | a marker: `owner`, and after the cut `attempt`, `taken_at`, `nodes`. Empty if the store has refused its deletion |
/// | `manifests/ID/backup.json` | `attempt`, `taken_at`, `finished_at`, `replicas_min`, `nodes` (`host_id`, `address`, `epoch`, `sstables`, `bytes`, `uploaded_bytes`), `missing_nodes` (`address`, `reason`) |
/// | `manifests/ID/ATTEMPT/HOST/node.json` | `epoch`, `ranges` (by keyspace, and by the id of a table with its own replication; pairs of tokens: excluded, included), `tables` (`id`, `name`, `incarnation`: 0 if absent, `sstables`: objects, the newest first), `commits`: an object, if there is a recording. Version 2 with a recording or an incarnation above 0, and 3 with a table's ranges |
/// | `manifests/ID/ATTEMPT/HOST/state.json` | `cluster_state`: Base64 of [io.helenus.engine.cluster.ClusterCodec]'s state, encrypted if the node is |
/// | `manifests/ID/ATTEMPT/HOST/commits` | the recording, encrypted if the node is |
/// | `references/backups/ID/ATTEMPT/HOST` | the reference to the node's SSTables |
///
/// # Messages
///
/// `BACKUP` starts a node's part unless it has started, and reports its progress. The coordinator repeats it until the part has
/// ended. Both payloads are JSON in UTF-8.
///
/// | payload | members |
/// |---|---|
/// | request | `name`, `id`, `attempt`, `epoch` that the node must have applied, `phase` up to which it may run (absent without phases) |
/// | response | `state` (`running`, `done`, `failed`), `phase` that it has completed, `error`, `total_bytes`, `hashed_bytes`, `uploaded_bytes`, `reused_bytes` |
///
/// # Admin routes
///
/// A request returns when its work has ended, and the work continues if the client disconnects.
///
/// **Threads.** All work blocks, on the workers of the `BackupEnvironment`. The verb's handler only looks up or starts a
/// task, and runs on an event loop.
///
/// # Limits and special cases
///
/// A backup leaves out a node that commits over 64 MiB of transactions while the nodes flush.
@NullMarked
package io.helenus.engine.backup;

import org.jspecify.annotations.NullMarked;
