/// Computes materialized view updates: the mutations of a view that result from a write to its base table. This package
/// reads the local base table and knows nothing of commit logs or other nodes. `update` applies and sends the updates,
/// `build` fills a new view from existing rows, and `check` compares a view with its base table.
///
/// `TableViews` is attached to the base table's storage ([io.helenus.engine.storage.AttachedViews]). The write path calls it
/// on any thread, under the partition lock.
///
/// | class | job |
/// |---|---|
/// | `TableViews`, `ViewMapping` | the views of one table, and how base rows map to the rows of one view |
/// | `ViewChanges`, `ExistingRowUpdates` | compute the updates for new writes, and for existing rows |
/// | `PartitionChange`, `RowChange` | a base write, by partition and by row |
/// | `BaseRows`, `BaseRow`, `BaseKey` | read and hold stored base rows, tombstones included |
/// | `ViewRows`, `ViewRowWriter`, `ViewWrites` | derive, encode and collect the updates |
/// | `ViewKeyCell` | the base cell whose value is part of a view's key |
/// | `ComputedViewRows`, `SourceItems` | derive the updates of a computed view from DynamoDB JSON items |
/// | `InheritedSpellings` | gives a write the spelling, such as 10.50 for 10.5, that its base row will show |
/// | `ReturningRows`, `FormerValues` | find the values that a write to a view replica would revive, and compare them with the base row |
/// | `StaleViewRows` | reads such values before the update is computed, on the only node of a cluster |
/// | `ViewUpdateSize` | estimates the size of the updates without reading |
///
/// # Why updates can be applied in any order
///
/// A view row holds the base row's cells and tombstones unchanged, with their timestamps and expiry times, and both tables
/// reconcile them by the same rules. After any subset of the updates, in any order and with duplicates, the view row
/// therefore shows what the base row shows after the same subset of writes.
///
/// Whether the view row is live depends on the view's primary key ([io.helenus.engine.schema.view.HiddenCells]):
///
/// - **Only base key columns.** A base row always maps to the same view row, which is live while the base row is, through
///   its liveness marker or any cell. The view therefore also stores the unselected cells, without their values.
/// - **One regular column as well.** The base row maps to another view row whenever that column changes. Each of these view
///   rows stores the column's latest cell: as a *match marker* if the value equals the one in the view row's key, otherwise
///   as a tombstone or another marker. Markers reconcile as the cell does in the base table. A view row without the match
///   marker is dead whatever else it holds, and every update of a live row includes the cell. When a base row moves to a
///   view row, or back to one, all its cells are written.
/// - **Computed columns.** Key and value are functions of one base cell, the item, and the marker has that cell's timestamp
///   and expiry. Many items map to one view row, so a lower or higher marker cannot order items with equal timestamps. A
///   replica that sees such a tie writes a [io.helenus.sstable.model.TieMarker] to the rows of both items. Every replica
///   that applied the losing item does so when the winner arrives, so the view converges with the base table.
///
/// The one exception is a tombstone that the base table has purged while the row was under another key; see below.
///
/// A collection may be larger than the heap. `BaseRows` reads its elements in chunks, and a move or a build copies one chunk
/// at a time. Compaction purges cells that have no live marker in its input, so every mutation with a part of a row has one.
/// Until the last part, that is a marker with a lower value: it keeps the row hidden, and loses to the match marker.
///
/// # What a former view key keeps
///
/// Every change of the marker rewrites all cells of the view row, so ordering needs only the tombstones of a dead row. Its values need no
/// grace period. Three mechanisms rely on that:
///
/// - A compaction drops the values once the marker is deleted or expired in its SSTables, unless the replica has a newer marker
///   elsewhere ([io.helenus.engine.compaction.merge.OverlapMarkers]). It therefore never changes what the replica returns.
/// - Surveys count them as dead, and sweeps drop them while the tombstone is still in another SSTable.
/// - Merkle trees and read repair ignore them ([io.helenus.engine.storage.read.DeadViewRows]). Replicas that compact at different times
///   are equal, and a repair that revives a row sends its values too.
///
/// # When a row returns to a former key
///
/// Until a compaction, the dead row may still have a value that the base table has deleted since. If the tombstone is purged, the update that
/// brings the row back does not mention that value. A rule in the merge cannot drop it: a compaction may meet the old values and the new
/// marker without the tombstone between them, and then cannot tell them from values that a repair left in place.
///
/// So a view replica reads its row before it applies a newer marker, whichever way that arrives. If the row has values that the write
/// neither repeats nor deletes, the write waits. The replica reads the base row from all its replicas, and first deletes the values that
/// none of them has. Such a tombstone is permanent, and spreads by repair. While a base replica is down, the others therefore count as proof
/// only for values from before `gc_grace_seconds`, as they do for purging. The same age is required if the stored row is live, which means
/// that this replica has missed the move.
///
/// A coordinator drops the values of a row that is dead in one response before it merges that with the others.
///
/// A view's `WHERE` clause filters on the base table's key, so a row either always or never matches it.
@NullMarked
package io.helenus.engine.replication.view;

import org.jspecify.annotations.NullMarked;
