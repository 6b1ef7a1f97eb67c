/// The cluster-wide side of automatic snapshots: the trial before `DROP` and `TRUNCATE`, and `ALTER TABLE … RESTORE COLUMN`.
///
/// | class | job |
/// |---|---|
/// | `SnapshotTrial` | has all live nodes try their snapshots |
/// | `ColumnRestore` | coordinates one `RESTORE COLUMN` |
/// | `ColumnRestorePlan` | its schema change |
/// | `ColumnWriteBack` | lists this node's snapshots, and writes their cells back |
/// | `ColumnCells` | the part of a snapshot that is written back |
///
/// # Restoring a column
///
/// A drop hides the column's cells up to a timestamp, and each node takes a snapshot before it deletes any. A restore lowers that
/// timestamp to what it was, by one log entry that drops and adds the column. A snapshot is *due* while the table has the column
/// and does not hide its cells. Each node writes its due snapshots to the present replicas and then deletes them, so the work needs
/// no other state, and survives restarts, outages and ring changes. A due snapshot does not expire.
///
/// The cells keep their timestamps, so later tombstones shadow them. That holds only while these tombstones exist, which is why a
/// snapshot older than `gc_grace_seconds` is refused.
///
/// # Messages
///
/// Their payloads are JSON.
///
/// | verb | request | response |
/// |---|---|---|
/// | `SNAPSHOT_TRIAL` | `tables`, their ids | empty; a snapshot that fails makes the request fail |
/// | `COLUMN_SNAPSHOTS` | `table`, its id | `snapshots`, each as its `column.json`; `error` of the last attempt to write them back |
@NullMarked
package io.helenus.engine.backup.undo;

import org.jspecify.annotations.NullMarked;
