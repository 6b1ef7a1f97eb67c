/// Nodes with their rows in one thread: several of them, virtual time, one seed, as in
/// [io.helenus.test.simulation]. What runs is the product from the door for clients down to the bytes on the disk:
/// queries, coordinator, replicas, storage with its commit log, hints, gossip, moves of rows when nodes come and go, and
/// the messages between them. Only disk, network, clocks, randomness and threads are simulated.
///
/// | class                | what it is                                                                      |
/// |----------------------|---------------------------------------------------------------------------------|
/// | `DataScenario`          | what clients and fate do, and the quiet end                                     |
/// | `DataCluster`        | the nodes of a story, where rows belong, who can reach whom                     |
/// | `DataNode`           | what survives a process: disk, clock, host id                                   |
/// | `NodeProcess`        | a node until it ends: its parts, put together as `engine.node` does it          |
/// | `NodeStorage`        | its tables and commit log                                                       |
/// | `NodeCompactions`    | its compactions, in small steps                                                 |
/// | `FollowedCluster`    | how far it has followed what was agreed on, and what it proposes                |
/// | `NodeMembership`     | brings it into the cluster, and nodes out of it                                 |
/// | `ClientPort`         | its door for clients                                                            |
/// | `CrashingDisk`       | keeps what was written when a process ends, and what was forced when power does;|
/// |                      | may be full, and damage files                                                   |
/// | `AgreedCluster`      | schema and nodes, which change while rows are written                           |
/// | `AgreedSchema`       | a column that comes and goes                                                    |
/// | `Operator`           | has nodes join and leave, removes dead ones, and cleans up                      |
/// | `ReplicationChanges` | has the keyspace on more nodes, on fewer, or in another data centre             |
/// | `SimulatedTransport` | its messages                                                                    |
/// | `VirtualThreads`     | runs requests that wait, in turns                                               |
/// | `Faults`             | kills, pauses, cuts links, loses messages, sets clocks, flushes, fills disks,   |
/// |                      | damages files                                                                   |
/// | `VoteAmbush`         | takes the power from who has voted, and ends who has counted the vote           |
/// | `RowClients`         | write and read rows; `RowHistory` knows what they may find                      |
/// | `RegisterClients`    | change rows by conditional writes                                               |
/// | `CounterClients`     | add to counters                                                                 |
/// | `BatchClients`       | write to several partitions in logged batches                                   |
/// | `QuietReader`        | reads in the end, and compares replicas                                         |
/// | `DataScenarios`        | many stories, of a `ScenarioKind`                                                  |
/// | `InjectedBug`     | mistakes that have to be found; `BugInjector` compiles them in                     |
///
/// # What must hold
///
/// - A read at QUORUM or ALL finds the latest write that was acknowledged at one of these before it began, or that another
///   read has seen while no rows moved, or a later one. Timestamps say which is later; clocks differ.
/// - What was refused as unavailable is never seen, nor what was written before a truncation.
/// - There is one order of all conditional writes and reads at SERIAL of a partition that explains what clients were told.
/// - A logged batch is there as a whole or not at all, and as a whole if it was acknowledged. One that was not may be half
///   there if the node is lost for good that alone kept it.
/// - A column that was dropped and added again has nothing of what was written before the drop.
/// - A counter is what was acknowledged, and some of what failed, each once.
/// - When all nodes are back and hints are delivered, replicas are equal: at once if no process has ended that was writing
///   to others, all disks were sound and all nodes have stayed, else when all have been read.
/// - All of that holds while nodes join, leave and are removed, and while the keyspace gets other replicas, and each of these
///   changes comes to its end; in some stories each row is on one node alone, so that no other one hides what a move has lost.
///   But no node is lost for good while the keyspace gets other replicas.
/// - A disk that is full or has a damaged file may have requests fail; none is answered wrongly. There is one node at most
///   with damaged files, and they are given up in the end.
/// - No request ends twice or never, and none with a mistake.
///
/// # Power and processes
///
/// Processes end, and leave what they have written. Where the commit log is forced before writes are acknowledged, power is
/// lost, too, and with it what was not forced; also where clients only do what is forced in any case. `LostPowerTest.PowerCut`
/// cuts the power of all nodes at the moment of a change of ownership, and has injected bugs of its own.
///
/// # Kinds of stories
///
/// A seed decides what befalls a story. Two kinds go by the seed itself, so that they leave other stories as they are: with
/// each eighth the keyspace is replicated in other ways, and with each eighth replicas do not hear of one write in three.
/// `--kind` tells only stories of one kind (`ScenarioKind`).
///
/// # Planted mistakes
///
/// A mistake is a line of the engine's source and what would stand there. It is compiled while the test runs, and a class
/// loader of its own has product and simulation once more with it. `mvn verify` looks for one of them, `-Pthorough` and
/// `test/simulate.sh data --mistake WORDS` for all. Where the engine's source has changed, they say which line to plant anew.
///
/// # What is left out
///
/// How nodes agree on schema and members: that is simulated in [io.helenus.test.simulation], without rows. Here what one
/// proposes is agreed on at once, and each node hears of it in its own time. Deletions are younger than `gc_grace_seconds`,
/// so compactions keep them.
@NullMarked
package io.helenus.test.simulation.data;

import org.jspecify.annotations.NullMarked;
