/// Cluster backups in an object store. The SSTables are those of [io.helenus.engine.backup.objects]; the restore is a
/// tool, `io.helenus.tools.backup`.
///
/// | class | job |
/// |---|---|
/// | `BackupService`, `BackupRoutes` | a node's entry point, metrics and admin routes |
/// | `BackupRepository`, `BackupVerifier` | list, read, delete and verify the backups of a location; also used without a node |
/// | `BackupHeader`, `BackupManifest`, `NodeManifest` | the documents below |
/// | `BackupCoordinator`, `Participant`, `RangeCoverage` | run one attempt on all nodes, and decide whether it is complete |
/// | `NodeBackups`, `NodeBackup`, `PinnedTables` | one node's part of an attempt |
/// | `BackupSchedule` | starts scheduled backups and applies their retention |
///
/// # A backup
///
/// 1. The coordinator claims the name by writing the header, unless it exists, and chooses a new *attempt* id.
/// 2. Each node flushes its tables and pins their SSTables. It uploads them, its cluster state and its manifest.
/// 3. If the nodes that succeeded are replicas of all token ranges, the coordinator writes `backup.json`, unless another
///    attempt has. That makes the backup complete.
///
/// Resuming is a new attempt: all nodes pin their SSTables again, so the backup still shows one moment, and upload only
/// what is missing. The references of earlier attempts keep their objects until the backup is complete.
///
/// The schema and roles of a backup are those of the node with the highest epoch, which know every column of every
/// SSTable. A node's SSTables count only for the ranges of which it was a natural replica both before and after it pinned
/// them: elsewhere they may have rows whose deletion the node never received. Indexes and materialized views are not
/// stored, because a restore computes them. A table is in the backup if the manifests of all its nodes list it; that
/// excludes one that was being created or filled by `RESTORE TABLE`.
///
/// Deleting the header deletes the backup. Its other objects are written after the header, so a cleanup that lists them
/// before it lists the headers can remove all whose header is gone.
///
/// # Keys
///
/// All are documents of [io.helenus.engine.backup.objects.JsonDocuments]. Times are ISO 8601; an object is `sha256` and
/// `bytes`.
///
/// | key | members |
/// |---|---|
/// | `backups/NAME` | `id`, `cluster_id`, `cluster_name`, `started_at`, `scheduled` |
/// | `manifests/ID/backup.json` | `attempt`, `taken_at`, `finished_at`, `replicas_min`, `nodes` (`host_id`, `address`, `epoch`, `sstables`, `bytes`, `uploaded_bytes`), `missing_nodes` (`address`, `reason`) |
/// | `manifests/ID/ATTEMPT/HOST/node.json` | `epoch`, `ranges` (by keyspace, pairs of tokens: excluded, included), `tables` (`id`, `name`, `sstables`: objects, the newest first) |
/// | `manifests/ID/ATTEMPT/HOST/state.json` | `cluster_state`: Base64 of [io.helenus.engine.cluster.ClusterCodec]'s state, encrypted if the node is |
/// | `references/backups/ID/ATTEMPT/HOST` | the reference to the node's SSTables |
///
/// # Messages
///
/// `BACKUP` (internode version 5) starts a node's part unless it has started, and reports its progress. The coordinator
/// repeats it until the part has ended. Both payloads are JSON in UTF-8.
///
/// | payload | members |
/// |---|---|
/// | request | `name`, `id`, `attempt`, `epoch` that the node must have applied |
/// | response | `state` (`running`, `done`, `failed`), `error`, `total_bytes`, `hashed_bytes`, `uploaded_bytes`, `reused_bytes` |
///
/// # Admin routes
///
/// A request returns when its work has ended, and the work continues if the client disconnects.
///
/// | method | path | parameters | action |
/// |---|---|---|---|
/// | GET | `/v1/backups` | | list the backups of the location |
/// | POST | `/v1/backups` | name | create or resume a backup |
/// | DELETE | `/v1/backups` | name, force | delete one |
/// | POST | `/v1/backups/verify` | name, quick | verify one |
/// | GET | `/v1/backups/status` | | the location, and the progress of the operations started on this node |
///
/// **Threads.** All work blocks, on the workers of the `BackupEnvironment`. The verb's handler only looks up or starts a
/// task, and runs on an event loop.
@NullMarked
package io.helenus.engine.backup;

import org.jspecify.annotations.NullMarked;
