/// Plans a SELECT and executes it page by page; the select list is in [io.helenus.engine.query.selector]. A plan is
/// immutable and shared. A [io.helenus.engine.query.select.SelectExecution] is confined to one thread and reused.
/// Its parts are:
///
/// | class            | job                                                              |
/// |------------------|------------------------------------------------------------------|
/// | `SelectValues`   | binds the request's values: limits, filters and the paging state |
/// | `CommandWriter`  | builds the read command for the coordinator                      |
/// | `PartitionsRead` | reads partitions by key                                          |
/// | `TokensRead`     | reads a token range                                              |
/// | `RowScanner`    | decodes and filters rows, and passes the matches to the page     |
/// | `PageWriter`     | writes rows or groups, and enforces the limits                   |
/// | `SortedRows`     | keeps the top rows of a page that the coordinator sorts          |
/// | `RowCopier`      | the fast path: copies runs of rows by the plan's `CopyPlan`      |
/// | `RowSkipper`     | passes runs of rows that are only counted or rejected            |
/// | `RowLookups`     | reads one row of each partition of an IN by point lookups        |
/// | `SuppliedPage`   | takes rows from another source, such as a change feed            |
/// | `SiblingCursor`  | groups the versions of a row, in a table with siblings           |
/// | `ReadBudget`     | limits the work that one read does on an event loop              |
/// | `ReadGuard`      | enforces the tombstone and read size thresholds                  |
///
/// # Leaving the event loop
///
/// A local read by key that uses up its budget or misses the block cache saves its page, its open group and its position
/// in a `SuspendedRead`, which pins nothing. The next attempt continues from there if the current partition is unchanged
/// ([io.helenus.engine.replication.replica.PartitionVersion]), and restarts otherwise. Scans, sorts and index queries always
/// restart, so a plan's `SizeHistory` sends the large ones directly to a reader thread.
///
/// # Paging state
///
/// A client receives the paging state with a page and sends it back for the next page. It is valid on every node.
/// Integers are big-endian.
///
/// | field             | type     | meaning                                                      |
/// |-------------------|----------|--------------------------------------------------------------|
/// | version           | u8       | 1; 2 if the coordinator sorts: the last key is a sort key.   |
/// |                   |          | 4 and 5 are the same for a virtual table                     |
/// | fingerprint       | i64      | of the statement; of the table and its bound values. One of  |
/// |                   |          | the two has to be the same                                   |
/// | rows left         | i32      | of LIMIT                                                     |
/// | left in partition | i32      | of PER PARTITION LIMIT, in the partition of the last row     |
/// | key index         | i32      | index of the last row's key in the IN list; for a virtual    |
/// |                   |          | table, the id of the scan in `PausedScans`                   |
/// | last key          | u32 n, n | row key of the last row; after one of a partition alone `60` |
/// |                   |          | instead of its position; after a group a bound behind it     |
/// | checksum          | u32      | CRC32C of all before                                         |
///
/// If the table has a masked primary key column, `PagingCipher` encrypts that state with AES-GCM. The AES key is the
/// HMAC-SHA256 of the version, the salt, the table's id and the columns that the coordinator sorts by, under the
/// [io.helenus.engine.cluster.auth.PagingKey].
///
/// | field      | type | meaning                                                                        |
/// |------------|------|--------------------------------------------------------------------------------|
/// | version    | u8   | 3                                                                              |
/// | salt       | u128 | random                                                                         |
/// | ciphertext |      | of i32 length and the state, padded with zeros to a power of two, at least 256 |
/// | tag        | u128 |                                                                                |
///
/// # Groups that need only their first row
///
/// Without aggregates, or with only the `min` or `max` of the clustering column by which a group's rows arrive, the first row gives
/// the result (`Grouping.firstRowSuffices`). A group of whole partitions is then read like `PER PARTITION LIMIT 1`, also on
/// replicas. In a smaller group the reader seeks after four rows. Replicas do not know these groups, so the coordinator seeks
/// within their responses, and begins its next request behind the group.
///
/// # Cost of an index
///
/// On one replica, an index makes a query at most about twice as expensive as filtering, even if most rows match. A
/// read from several replicas takes two round trips: one for the matching keys and one for their rows.
///
/// # Limits and special cases
///
/// A read leaves the event loop after 256 rows. One that wants between 257 and 512 rows gets twice that budget, so that its
/// page is finished there. A read that has left starts again if it uses siblings, or if its page already exceeds 256 KiB.
///
/// An LWT skips the non-static collections that it neither tests nor overwrites, unless it is contended, deletes rows,
/// edits a list by index or value, or its table is transactional or has row images.
///
/// In a large filtering query on a table without multi-cell columns, replicas apply one condition on a regular column: a
/// comparison of an integer or timestamp, or `=` on text, a blob, a UUID, a date or a time.
@NullMarked
package io.helenus.engine.query.select;

import org.jspecify.annotations.NullMarked;
