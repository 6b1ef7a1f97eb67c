/// The system keyspaces, which exist on every node from its first startup, and the rows of their tables.
///
/// | keyspaces                                            | definition in      | rows                 |
/// |------------------------------------------------------|--------------------|----------------------|
/// | `system`                                             | `LocalTables`      | computed             |
/// | `system_schema`, `system_virtual_schema`             | `SchemaTables`     | computed             |
/// | `system_views`                                       | each table's class | computed             |
/// | `system_auth`, `system_distributed`, `system_traces` | `ReplicatedTables` | stored like a user's |
///
/// A computed table is a [io.helenus.engine.schema.system.VirtualTable], usually a
/// [io.helenus.engine.schema.system.ComputedTable]. It adds rows to `VirtualRows` in any order. A table that grows with the
/// schema or the roles adds *groups* instead: the rows of one keyspace, table or role. A read by key looks its groups up by name,
/// and `VirtualListing` sorts them and computes each one only when the read reaches it. The query layer keeps the listing for the
/// next page, so a paged scan computes each row once.
///
/// The schema tables are computed here from the schema; the others get their data from the node through suppliers.
/// [io.helenus.engine.schema.system.SystemSchema] assembles the definitions.
/// [io.helenus.engine.schema.system.StoredSchema] omits the built-in definitions from schemas that are stored or
/// sent to other nodes.
///
/// Called by the node and the query layer, on any thread.
@NullMarked
package io.helenus.engine.schema.system;

import org.jspecify.annotations.NullMarked;
