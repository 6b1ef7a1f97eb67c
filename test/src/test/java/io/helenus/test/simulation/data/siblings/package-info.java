/// Simulation of tables with siblings, on the cluster of [io.helenus.test.simulation.data]. `SiblingScenario` runs
/// `SiblingClients` under crashes, power cuts, partitions, lost writes, clock skew, disk faults, bootstrap, decommission,
/// automatic repair and compactions that purge tombstones. `SiblingFaultsTest` has directed scenarios.
///
/// # Invariants
///
/// A write *covers* the versions that were returned together with its context.
///
/// - A read at QUORUM returns every write that was acknowledged at QUORUM before it began, unless a write that has been
///   sent covers it. In the end that write must itself have been applied.
/// - It returns no version that is covered by such an acknowledged write.
/// - No read returns a write twice, or one that was rejected as unavailable.
/// - In the end all replicas are equal, and one write with the context of a read at ALL leaves one version.
///
/// Some reads and writes are at ONE or ANY, and some reads have a `LIMIT`, so that contexts have gaps.
@NullMarked
package io.helenus.test.simulation.data.siblings;

import org.jspecify.annotations.NullMarked;
