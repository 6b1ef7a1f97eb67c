/// The schema of the database as immutable values: [io.helenus.engine.schema.Schema] holds keyspaces, a keyspace
/// holds tables and user types, a table holds columns and options. A request reads the current schema once and uses
/// it until it completes.
///
/// This package has the model, laid out for lookups on the hot path (columns by id and by kind), and its changes. A
/// [io.helenus.engine.schema.SchemaTransformation] describes a change in resolved terms: table ids, column ids and
/// types. The metadata log records transformations, and applying one needs only the preceding schema.
/// [io.helenus.engine.schema.SchemaCodec] serializes schemas and transformations. Each table option is declared in
/// [io.helenus.engine.schema.TableOption], and the types of their values are in `options`.
/// The following subpackages depend on the model, which does not depend on them:
///
/// | package | job |
/// |---|---|
/// | `resolution` | resolves the type names of a statement |
/// | `ddl` | validates a DDL statement and turns it into a transformation |
/// | `describe` | formats a schema as the CQL that creates it |
/// | `sstable` | derives the options and the schema header of a table's SSTables |
/// | `view` | derives the row filter and the hidden cells of a materialized view |
/// | `system` | defines the system keyspaces and computes the rows of virtual tables |
///
/// Called by the query layer, storage and the metadata log, on any thread. It does no I/O, reads no clock and does
/// not depend on its callers. Everything is immutable except builders, which are confined to one thread.
///
/// A schema change costs what it changes. Keyspaces and tables are kept in [io.helenus.engine.schema.DiffableMap]s, so a listener
/// gets the differences from `keyspacesNotIn`, `groupsNotIn` and `tablesNotIn` instead of visiting the whole schema.
///
/// A materialized view is a table that refers to its base table ([io.helenus.engine.schema.ViewSchema]).
///
/// Each column has an id that is unique in its table, and stored rows refer to columns by id, not by name. A
/// transformation includes the ids, so every replay assigns the same ones. The id of a dropped column is reused
/// only by a new column of the same name, which exposes only cells with timestamps after the drop. Reads of such a
/// table skip the older cells ([io.helenus.sstable.model.DroppedCells]), and flushes and compactions purge them.
///
/// A rename changes no id and no file. Two internal table options record what files still say: the table's original name,
/// which its directory keeps, and the former names of its columns ([io.helenus.engine.schema.sstable.ColumnMatch]).
///
/// A snapshot's `schema.cql` lists the former names too. SSTables of another table are matched by column name after the
/// renames and drops that their snapshot records, and are refused if a name is ambiguous or a key column has moved.
@NullMarked
package io.helenus.engine.schema;

import org.jspecify.annotations.NullMarked;
