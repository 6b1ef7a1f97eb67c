/// The write path of tables with materialized views: applies a base write together with its view updates, and sends updates
/// to the view replicas on other nodes. Any thread.
///
/// | class | job |
/// |---|---|
/// | `BaseTableWriter` | locks the base partitions, computes the view updates, and applies both atomically |
/// | `ViewUpdateSender` | routes updates to the view replicas that [io.helenus.engine.cluster.placement.ViewReplicaPairing] chooses |
/// | `ReturningRowCheck` | on a view replica, deletes the obsolete values of a row before a write makes it live again |
/// | `LargeBaseWrite` | a base write whose view updates exceed one commit log record |
/// | `ViewUpdateWriter` | writes large view updates part by part |
/// | `ViewUpdateSplitter` | splits one large update, and repeats its markers in each piece |
/// | `IncomingBaseRows`, `RowSpans` | update the views where streamed SSTables meet the rows that this node already has |
/// | `ViewWriteLimit` | refuses a client's write that is too large together with its view updates |
///
/// Each base replica computes the view updates itself, for writes of every origin: clients, hints, read repair and batchlog
/// replay. It reads the existing rows under the partition lock, and writes the base mutation and the local view updates in
/// one commit log record, so a crash keeps both or neither. An update for another node goes into the local batchlog in that
/// same record, and stays there until that node has acknowledged it or a hint is stored.
///
/// Writes that have waited for the lock are merged, and share that record ([io.helenus.engine.replication.replica.GroupCommit]). A view
/// key that one of them names and another supersedes still gets its tombstone, because other base replicas may have applied it.
///
/// A view with the base table's partition key has the same replicas, so each of them, pending ones included, has updated its
/// own copy when it acknowledges a write, unless the update waits for a `ReturningRowCheck`. A quorum read of such a view misses no other
/// row of a quorum write. It can return a row
/// under its former key as well: a replica that missed the former value writes no tombstone for it.
///
/// Updates that exceed one record, for example from the deletion of a large partition, are written in parts, and batchlog
/// replay completes them after a crash. A write to a table without views pays only for one field read.
///
/// A part ends at 2,000 base rows, 1 MiB of them, or 4 MiB of view updates. Stored rows do not count towards a write's
/// size limit, so moving a large row to another view key is never refused. A base replica updates all view replicas of
/// its data centre during builds and range movements, and if the write's timestamp precedes the last ring change or
/// restart.
@NullMarked
package io.helenus.engine.replication.view.update;

import org.jspecify.annotations.NullMarked;
