/// Counts the copies of each write and deletion on the nodes' own storage. `test/SIMULATION.md` defines the rules.
///
/// | class | role |
/// |---|---|
/// | `CopyChecker` | applies the rules at each metadata entry and each removal of SSTables |
/// | `TableLedger` | how many copies each version of one table must keep |
/// | `Replication` | the replicas of one table at one epoch, and how many it wants |
/// | `NodeStorage` | reads the memtables and SSTables of a node, up or down, without the node's caches and locks |
/// | `Contents`, `Version` | what was read |
@NullMarked
package io.helenus.test.simulation.cluster.copies;

import org.jspecify.annotations.NullMarked;
