/// Scenarios in which a small cluster grows and shrinks, and may lose any node at any metadata entry. They have their own tables and
/// operator, because the model of the other scenarios excuses every loss in a table that has ever had a single replica.
///
/// | class | role |
/// |---|---|
/// | `GrowthParts` | the entry point: whether a seed draws such a scenario, and its parts |
/// | `GrowthWorkload` | the clients, and which requests must succeed |
/// | `KeyedTable`, `CqlTable`, `ItemTable` | a table whose rows are written once and deleted at most once, and its model |
/// | `Resizing` | adds and decommissions nodes |
/// | `Interruptions` | aborts, `ALTER` and crashes at a metadata entry |
/// | `NodeLoss` | destroys a node, and removes or replaces it; accepts a loss of data only after a refusal |
/// | `ReturningViewKeys`, `RolledBackSource`, `SlowPlainWrites` | procedures that need the grown cluster, each with a table of its own |
@NullMarked
package io.helenus.test.simulation.cluster.growth;

import org.jspecify.annotations.NullMarked;
