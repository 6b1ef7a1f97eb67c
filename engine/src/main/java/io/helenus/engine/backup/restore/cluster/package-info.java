/// The nodes' side of `helenus backup restore`: reads what a backup or the archive defines, and starts the restore of each
/// table in [io.helenus.engine.backup.restore]. The tool creates everything else by CQL. `tools/manual/operate/backup.md` is the manual.
///
/// | class | job |
/// |---|---|
/// | `RecoveryRoutes` | the admin routes below |
/// | `RecoveryRequest`, `RestoreSelection` | their parameters |
/// | `RecoveryPlanner` | resolves the source, and checks every table before anything is changed |
/// | `SourceProbe` | checks that the other nodes find the source too |
///
/// All routes need a superuser: they read any location with the node's credentials, and return password hashes. None
/// keeps state. The progress of a table is in its definition, so any node can continue a restore.
///
/// | method | path | parameters | action |
/// |---|---|---|---|
/// | GET | `/v1/restores` | | the node's host id, the feature level, the nodes, and the state of each restored table |
/// | POST | `/v1/restores/plan` | source, keyspaces, tables, merge, resume | the cluster, moment, definitions and tables of a source; changes nothing |
/// | POST | `/v1/restores` | source, keyspace, table, merge, rate, ignore (host ids) | starts or resumes the restore of a table |
///
/// A source is `from` (default: `backup_location`), `master_keys` (Base64), and either `name` or `at` (ISO 8601 or, for a
/// plan, `latest`) with `cluster`. If the nodes cannot read it, the plan has only the member `unreadable`, with the cause.
/// The plan of a backup that cannot be restored has only `backup_id` and `refusal`.
///
/// `FIND_RESTORE_SOURCE` (internode version 7) has the payload text location · text backup name · uuid cluster; an empty
/// text means `backup_location`, or the archive. The response is empty, or failure 256 with the cause.
///
/// **Threads.** A POST blocks on a thread of the restore service; the admin port's connection limit bounds their number.
@NullMarked
package io.helenus.engine.backup.restore.cluster;

import org.jspecify.annotations.NullMarked;
