/// Simulates whole clusters of production nodes on [io.helenus.test.simulation.machine]. Requests go to their CQL ports and
/// operations to their admin ports. `test/SIMULATION.md` lists what is checked.
///
/// | class | role |
/// |---|---|
/// | `Scenario` | one run: start, clients beside operations and faults, settling, final checks |
/// | `Plan`, `Step` | what the seed has drawn; one operation or fault |
/// | `Part`, `Parts` | everything that can be drawn or checked |
/// | `SimulatedCluster`, `SimulatedNode` | hosts, disks and processes |
/// | `EventLog`, `Violation` | the report |
///
/// A new `NodeService` runs here without any change. To exercise it, add a `Part` to `Parts`: it draws its features and
/// actions from the `Plan`, and sets what it needs in `configure`. A new kind of table is a `Workload`, which every
/// operation and fault then meets. A procedure of the manual with several commands belongs in `procedure`. The scenarios
/// of `growth` have a list of parts of their own.
///
/// Scenario code blocks freely. Its threads switch only where they block, so it needs no locks. It must take time from
/// `World` and randomness from `Chance`.
@NullMarked
package io.helenus.test.simulation.cluster;

import org.jspecify.annotations.NullMarked;
