/// Deterministic simulation of the data path, on the virtual time and network of [io.helenus.test.simulation]. The
/// product's code runs from the query processor down to the bytes on disk: coordinator, replicas, storage, commit log,
/// hints, gossip, membership changes, streaming and messaging. Only disk, network, clocks, randomness and threads are
/// simulated. [io.helenus.test.simulation.cluster.directed] has directed scenarios.
///
/// | class                | role                                                                                 |
/// |----------------------|--------------------------------------------------------------------------------------|
/// | `DataCluster`        | the nodes of a run, replica placement and the network                                |
/// | `DataNode`           | what outlives a process: disk, clock, host id                                        |
/// | `NodeProcess`        | one process of a node, wired as in `engine.node`                                     |
/// | `NodeStorage`        | its tables and commit log                                                            |
/// | `NodeCompactions`    | its compactions, run in small steps                                                  |
/// | `NodeMembership`     | calls its `Membership` to bootstrap, decommission and remove nodes                   |
/// | `FollowedCluster`    | its view of the cluster metadata, and its proposals                                  |
/// | `ClientPort`         | its entry point for client requests                                                  |
/// | `SimulatedTransport` | its internode messages                                                               |
/// | `VirtualThreads`     | runs its blocking tasks one at a time                                                |
/// | `CrashingDisk`       | keeps written data in a crash, fsynced data in a power cut; fills up, corrupts files |
/// | `AgreedCluster`      | the committed schema and membership, which change under load                         |
/// | `AgreedSchema`       | adds and drops a column                                                              |
/// | `Operator`           | bootstraps, decommissions and removes nodes, and runs cleanup                        |
/// | `ReplicationChanges` | changes the keyspace's replication factors and data centres                          |
/// | `Faults`             | crashes, pauses, partitions, lost messages, clock skew, flushes, disk faults         |
/// | `VoteAmbush`         | cuts the power of a Paxos acceptor after it responds, and kills the proposer         |
/// | `CounterClients`     | update counters                                                                      |
/// | `BatchClients`       | write logged batches to several partitions                                           |
/// | `QuietReader`        | runs the final reads and compares replicas                                           |
/// | `InjectedBug`        | bugs that must be exposed; `BugInjector` compiles them in                            |
///
/// # Crashes and power cuts
///
/// A crashed process leaves everything that it wrote. A power cut also loses unsynced data, so random scenarios cut the
/// power only if the commit log is synced before acknowledgement, or if clients run only operations that always fsync.
///
/// # Injected bugs
///
/// An `InjectedBug` replaces a piece of the engine's source. The test compiles the changed file and loads a second copy
/// of product and simulation with it.
///
/// # Not simulated
///
/// Metadata agreement, which [io.helenus.test.simulation] covers: here a proposal commits at once, and each node learns
/// of it after a delay.
@NullMarked
package io.helenus.test.simulation.data;

import org.jspecify.annotations.NullMarked;
