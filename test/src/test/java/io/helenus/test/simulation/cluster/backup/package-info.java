/// Everything that uses `backup_location` or an encryption key.
///
/// | class | role |
/// |---|---|
/// | `RecoveryParts` | the parts of this package, in order |
/// | `Location` | the object store, its faults, and the settings of the archive |
/// | `Keys`, `ColdTables` | encryption with key rotation; cold storage |
/// | `Backups`, `Archive`, `Source` | what can be restored, and the read that it stands for in the model |
/// | `Restorer` | runs one restore, and decides whether it may fail |
/// | `TableCopies`, `InPlaceRestores` | `RESTORE TABLE`; `backup restore`, also with `--merge` |
/// | `ClusterRollback`, `ClusterCopy` | the whole cluster returns to copies of its directories |
/// | `NodeSnapshots`, `ClusterLoss`, `LeftoverObjects` | the last checks, which destroy the tables |
@NullMarked
package io.helenus.test.simulation.cluster.backup;

import org.jspecify.annotations.NullMarked;
