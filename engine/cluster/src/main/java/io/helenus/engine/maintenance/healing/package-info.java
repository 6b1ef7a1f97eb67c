/// Replaces corrupt SSTables with data from other replicas, without an operator.
///
/// | class | job |
/// |---|---|
/// | `CorruptionHealer` | hears of damage from storage, heals one table at a time, and retries |
/// | `TableHealing` | heals the damaged and discarded SSTables of one table |
/// | `SSTableDamage` | finds the token ranges that an SSTable cannot serve |
/// | `ReplicaRefetch` | fetches those ranges, and tells how far their sources can be relied on |
/// | `ShadowedRows` | removes the rows that lost tombstones may have shadowed |
/// | `LiveDataFilter` | copies entries without that data, but with their tombstones |
/// | `RollbackCatchUp` | copies what a rollback of the whole data directory, or a crash with unsynced writes, has lost ([io.helenus.engine.cluster.lineage]) |
///
/// # Steps
///
/// 1. A read, compaction, repair, stream or the start of the node finds damage. The file stays in the table, so reads that
///    need a corrupt block keep failing on this node, also after a restart, and coordinators use other replicas.
/// 2. The healer verifies the whole file. Whole partitions around each corrupt block count as lost; so does the file's
///    whole token range if it cannot be opened. A file that proves sound is simply opened again.
/// 3. The lost ranges are streamed as SSTables ([io.helenus.engine.maintenance.streaming]) from replicas that overlap every quorum,
///    so the node again has every write that it acknowledged as part of one.
/// 4. If the sources may have purged tombstones that the file had, old live data in the lost ranges is removed, so that
///    the streamed rows replace it (see below).
/// 5. The intact blocks are copied to a new SSTable, and the damaged file moves to `lost+found`. Files that needed step 4
///    leave last, in one manifest edit.
///
/// A cold SSTable whose object repair has found missing or damaged counts as lost entirely. Its stub moves to
/// `lost+found` only after step 3, so a wrong `backup_location` loses nothing; if the object returns first, the SSTable is
/// opened again.
///
/// If an operator discards the file first, storage records its token range
/// ([io.helenus.engine.storage.manifest.MissingRanges]) and fails reads of it until steps 3 and 4 are done. A range that returns to this node
/// without streaming, before its cleanup, is recorded and healed in the same way.
///
/// A replica that keeps reporting corruption of its own in the ranges is skipped. If all do, the file stays until the
/// operator has restored or discarded it on each of them; the replicas then exchange what they have left. The file also
/// stays if the remaining sources do not overlap every quorum and step 4 would remove unverified data. After a discard,
/// that data is kept.
///
/// Nothing is healed in a table without other replicas, or while a node's release cannot stream SSTables. Damaged index
/// parts are rebuilt by storage.
///
/// # Which data step 4 removes
///
/// A replica forgets its [record][io.helenus.engine.storage.verification] of a range when it loses rows, so a source
/// with a record is complete. Unless the same repair has verified it, data is first copied to `lost+found`.
///
/// | the best source has | removed |
/// |---|---|
/// | this node's last repair | data from before that repair, or before the grace period if the table purges by time |
/// | another repair | data from before the grace period |
/// | streamed the range | the same, but nothing newer than this node's last repair unless the table purges by time |
/// | no record, nor has this node | data from before the grace period if the table purges by time; otherwise nothing was purged |
/// | no record, but this node has one | nothing; if there is old data, the file stays until it is discarded |
///
/// A replica has no record of a range that it gained without streaming, as by `assassinate`, or streamed with release 1.1.
/// Deleted rows can return if all replicas have lost their records.
///
/// # Threads
///
/// Healing blocks one streaming worker. While nothing is damaged it has no thread and no timer.
@NullMarked
package io.helenus.engine.maintenance.healing;

import org.jspecify.annotations.NullMarked;
