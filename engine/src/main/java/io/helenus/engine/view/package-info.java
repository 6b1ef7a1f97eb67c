/// Materialized views: what they are told when their base tables are written to.
///
/// [io.helenus.engine.view.TableViews] is kept with the storage of a base table; who writes to that asks it, in the
/// turn of the partition, and writes what it says along ([io.helenus.engine.coordinator]). Reads the base table, knows
/// nothing of logs or nodes. Any thread.
///
/// # Why updates can be applied in any order
///
/// A row of a view holds the cells and deletions of the base row as they are there: with their timestamps, expiries and
/// all. Both tables reconcile them by the same rules. So whatever part of the changes a row of the view has been told,
/// in whichever order and how often, it shows what the base row shows after the same part.
///
/// What is left is whether the row is there at all. Two kinds of views differ in that
/// ([io.helenus.engine.schema.HiddenCells]):
///
/// - The key has columns of the base table's key alone. Then a base row is one row of the view for ever, and that is
///   there as long as the base row is: by its liveness, or by any cell. So the view also has the cells that it does not
///   select, without their values.
/// - The key has another column, too. A base row then moves through the view as that column changes. Each of its rows
///   there keeps the cell that decided on it last: with a mark for the value if that is the one in the row's key, as
///   a deletion or another mark if something has replaced it. The mark loses and wins against others as the cell does in the base
///   table. A row whose cell does not have the mark is not there, whatever else it has; and what is written to a row
///   that is there has the cell with it. When a base row comes to a row of the view, perhaps back, all that it has is
///   written.
///
/// The one exception deletes cells that a returning row no longer has. It depends on what this replica has seen, so
/// [io.helenus.engine.view.StaleViewRows] restricts it to cells that are provably deleted.
///
/// [io.helenus.engine.view.check.ViewCheck] compares a view with its table nevertheless, for operators who ask for it.
///
/// A condition of a view is about the base table's key, so that a row meets it for ever or never.
@NullMarked
package io.helenus.engine.view;

import org.jspecify.annotations.NullMarked;
