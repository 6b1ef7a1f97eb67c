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
/// `manual/reference/admin-api.md` describes their parameters.
///
/// `FIND_RESTORE_SOURCE` (internode version 7) has the payload text location · text backup name · uuid cluster; an empty
/// text means `backup_location`, or the archive. The response is empty, or failure 256 with the cause.
///
/// **Threads.** A POST blocks on a thread of the restore service; the admin port's connection limit bounds their number.
@NullMarked
package io.helenus.engine.backup.restore.cluster;

import org.jspecify.annotations.NullMarked;
