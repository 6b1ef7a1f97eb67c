/// Supplies the virtual tables of the system keyspaces from the components of a running node. `Node` registers them;
/// their rows are computed on every read. Any thread.
///
/// | class | supplies |
/// |---|---|
/// | `NodeVirtualTables` | the list of all virtual tables |
/// | `SystemViewsSource`, `TableMetricRows` | node and per-table metrics in `system_views` |
/// | `PeerTableSource` | gossip state and internode traffic |
/// | `IndexTableSource` | secondary index status and files |
/// | `TableEstimates` | size estimates by token range |
@NullMarked
package io.helenus.engine.node.tables;

import org.jspecify.annotations.NullMarked;
