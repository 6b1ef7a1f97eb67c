/// Random scenarios of anti-entropy repair and tombstone purging, on the cluster of [io.helenus.test.simulation.data]
/// and under its faults. Hints are off in most of them, `gc_grace_seconds` is a few seconds, and no operator runs repair.
///
/// | class | role |
/// |---|---|
/// | `RepairScenario` | one run: load and faults, an outage longer than `gc_grace_seconds`, then the final checks |
/// | `DeletingClients` | write and delete cells, rows, ranges and partitions, and know which results are allowed |
/// | `RepairSimulationTest` | runs seeds, and the injected bugs of this layer with their recorded seeds |
///
/// # Invariants
///
/// - No read at QUORUM returns a value whose deletion was acknowledged before the read began.
/// - Without any read repair, the replicas become equal, and have every acknowledged write and deletion.
/// - A replica that missed writes is repaired at once, also in a table that is not due for days.
/// - Once the replicas are equal, compaction purges every tombstone, and repair reads nothing.
///
/// `-Dhelenus.repair.first-seed=N` and `-Dhelenus.repair.seeds=N` choose the seeds. If a change in what nodes do
/// invalidates the seed of a bug, `-Dhelenus.repair.search=N` tries seeds 1 to N and prints the new one.
@NullMarked
package io.helenus.test.simulation.data.repair;

import org.jspecify.annotations.NullMarked;
