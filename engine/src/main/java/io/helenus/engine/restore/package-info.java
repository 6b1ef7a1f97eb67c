/// Executes `RESTORE TABLE`: creates a table as another was at some moment, and fills it from the
/// [io.helenus.engine.archive]. `tools/RESTORE.md` is the manual.
///
/// | class | job |
/// |---|---|
/// | `RestoreService` | the entry point; runs a job for each restore that this node coordinates |
/// | `RestoreStart` | executes the statement: finds the moment, checks permissions, creates the table |
/// | `RestoreJob` | reads the parts of the archive, retries, and records checkpoints and the result |
/// | `RowSender` | sends the rows of the parts to the replicas, in bounded memory |
/// | `MutationRewriter` | adapts an archived mutation to the new table |
/// | `Waiter` | blocking waits that end when a job is stopped |
/// | `RestoreRows` | the rows of the two tables in `system_views` |
///
/// Statements and jobs block, each on its own thread of the executor. At most two jobs of a node write at a time.
///
/// # A restore
///
/// 1. The live nodes upload their commit logs up to the moment, and the archive lists the *parts*, SSTables and commit
///    log chunks, that make up the table at that moment on each of its replicas.
/// 2. The table is created with a [io.helenus.engine.schema.TableRestore] in status `RUNNING`. Until the status is
///    `COMPLETED`, all nodes refuse statements on the table, and compaction purges none of its tombstones.
/// 3. The coordinator writes every part to the new table's replicas, with the original timestamps. Storage merges
///    them, so the order does not matter and writing a part twice changes nothing. The writes go through the commit
///    log, so they follow topology changes and are themselves archived.
/// 4. About once a minute, and at the end, the live nodes fsync and the coordinator commits a checkpoint to the
///    metadata log. After a failure or a restart the job resumes there.
///
/// A job exists only as that state in the schema: dropping the table stops it, and if its coordinator leaves the
/// cluster, the node with the lowest host id takes it over.
@NullMarked
package io.helenus.engine.restore;

import org.jspecify.annotations.NullMarked;
