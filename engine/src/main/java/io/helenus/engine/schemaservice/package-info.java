/// The schema of a running node. The query processor passes DDL statements to `SchemaService`, from any thread. A
/// statement is planned against the current cluster state and proposed to the metadata log; it needs a majority of
/// the metadata members. The response then waits up to 800 ms for the other nodes, and carries a warning for each one
/// that has not acknowledged the change.
///
/// Committed changes are applied on the metadata applier thread. Tables are created or altered before the new schema
/// becomes visible, and dropped after that; then clients receive schema change events.
///
/// | class | role |
/// |---|---|
/// | `SchemaService` | proposes DDL statements and installs committed schemas |
/// | `LocalMetadata` | the node's copy of the cluster metadata; implemented in `node` |
/// | `TableLifecycle` | opens, alters and drops stored tables; implemented in `node` |
/// | `TableCompactions` | converts table options into compaction settings |
@NullMarked
package io.helenus.engine.schemaservice;

import org.jspecify.annotations.NullMarked;
