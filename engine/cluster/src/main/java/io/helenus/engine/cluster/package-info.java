/// The cluster metadata: the schema, the roles, the nodes with their tokens and states, and the metadata members. Together they form
/// one [io.helenus.engine.cluster.ClusterState], the result of applying a totally ordered log, the *metadata log*.
/// Everything in this package is immutable and may be used on any thread, except that a `StagedChange` tracks its progress.
///
/// | subpackage | job |
/// |---|---|
/// | `agreement` | decides the next log entry by Paxos |
/// | `metadata` | runs that protocol in a node; the interface that other packages use |
/// | `gossip` | failure detection |
/// | `identity` | seeds, host ids and address changes |
/// | `lineage` | detects an old or cloned data directory; lists all that a node numbers or promises from local state |
///
/// | class | job |
/// |---|---|
/// | `ClusterState` | the metadata at one epoch; applies an entry to produce the next state |
/// | `ClusterTransformation` | one change, with all its ids and tokens resolved |
/// | `LogEntry` | a transformation with its epoch and proposal id |
/// | `ClusterPlanner` | computes a transformation from the latest state |
/// | `ClusterPlans` | the planners for DDL, joining, leaving and metadata membership |
/// | `StagedChange` | a multi-step change of ownership, run by [io.helenus.engine.maintenance.topology] |
/// | `MembershipChange` | the steps of bootstrap, replacement, decommission and removenode |
/// | `ReplicationEdit`, `RelocationChange` | begin the change of a keyspace's or a table's replication; its steps |
/// | `MoveChange` | the steps of a change of a node's token |
/// | `GroupChange` | the steps of nodes that join, leave or shift tokens together |
/// | `Automation` | stop permits, and the pause of unattended operations |
/// | `TopologyOperations`, `NodeOperation` | replacements, removals and moves in progress, aborts, lost nodes and failovers |
/// | `Handover`, `HandoverEdit` | the ranges that an operation in several steps has switched, and its open steps |
/// | `RingTransitions`, `OperationChecks` | what each operation does to the ring, and when it may start |
/// | `ReplicationChecks` | which operations wait for a replication change, or are refused |
/// | `AutomaticReplication` | the replication factors of keyspaces that follow the number of nodes |
/// | `LastCopies` | the tables that would lose rows without some nodes; guards every operation that gives up a dead node |
/// | `MemberPlacement` | which nodes should be the metadata members |
/// | `FeatureLevel`, `Release` | the features that the cluster may use, and those that each node supports |
/// | `ClusterCodec` | serialises entries and states; `RoleCodec` does so for their roles |
///
/// The *epoch* of a state is the number of its last entry. Applying an entry is deterministic: it uses only the previous
/// state, and no clock, randomness or name lookup. The proposer chooses table ids, column ids and tokens and puts them in
/// the entry. A state carries a hash over all its entries, so different hashes at the same epoch mean a forked log.
///
/// | node state | meaning |
/// |---|---|
/// | `JOINING` | registered with its tokens; bootstrapping, and a replica of the ranges that its steps have switched |
/// | `ARRIVED` | has its data and serves reads; the old replicas still receive writes |
/// | `NORMAL` | a full replica |
/// | `LEAVING` | its ranges are being streamed to other nodes |
/// | `DEPARTED` | other nodes serve its ranges; it is removed next |
///
/// The [io.helenus.gossip.ring.Ring] and the pending ranges are derived from these states.
/// [io.helenus.engine.cluster.MembershipChange] lists where reads and writes go in each. After a keyspace's replication has
/// changed, the state holds a [io.helenus.engine.cluster.Relocation] with the old replication until the data has moved.
///
/// *Metadata members* are the acceptors that decide the next entry: at first the node that created the cluster and the next two to
/// join, later those that `MemberPlacement` chooses. A transformation adds or removes one member at a time. A member must be replaced before it leaves the cluster,
/// unless it is the last node.
///
/// # Replication groups
///
/// Data is placed and moved by [io.helenus.engine.schema.ReplicationGroup]. A table with the option `replication` forms a group with
/// its views and its change log; the other tables of a keyspace form the keyspace's group. Bootstrap, repair, cleanup, backups and
/// failover treat all groups alike, and a change of one group's replication is one `Relocation`, whichever kind it is. So a table
/// gains or loses a data centre without affecting any other, and keeps its name, its grants and its files.
///
/// A table has at most one relocation. It therefore cannot leave its keyspace's group while that is relocating, and rejoins it only
/// when both have the same replicas. Where a format below names a *group*, that is the keyspace's name or, from feature level 10,
/// the text of the table's id.
///
/// # Feature levels
///
/// Each node announces its [io.helenus.engine.cluster.Release] when it starts. When all releases support a
/// higher [io.helenus.engine.cluster.FeatureLevel] and all nodes are up, a metadata member raises the level. A
/// new cluster starts at the level of its first node. The level never falls, and a node below it is refused.
///
/// An operator can hold the level (`node.upgrade`), and then return to the previous release. So whatever a node stores or uploads
/// must stay readable by the release of the cluster's level, even if all nodes run a later one.
///
/// | to add | gate it like this |
/// |---|---|
/// | a transformation, or a field of one | a new kind that overrides `requiredFeatureLevel()` |
/// | a field of the state | write it only in the format of its level, and give it a default below |
/// | a table option, or a key of `compaction` or `compression` | return its level from `ChangeSchema.requiredFeatureLevel()` |
/// | an SSTable version | give it a level in `FormatLevels` |
/// | behaviour that all nodes must share | compare `state.featureLevel()` with a constant of `FeatureLevel` that names the feature |
///
/// Add a level, or an internode version, only if the current one has been released. A new level also needs the next
/// version of `MetadataLog`.
///
/// # Serialisation
///
/// Integers are big-endian. `text` is u16 length and UTF-8, `bytes` i32 length and that many bytes,
/// `list` i32 count and items, `endpoint` u8 4 or 16, the address, u16 port.
///
/// | part           | fields                                                                   |
/// |----------------|--------------------------------------------------------------------------|
/// | entry          | i64 epoch · u128 proposal · u128 proposer · bytes transformation         |
/// | transformation | u8 format (1) · u8 kind · fields of the kind, nothing after them         |
/// | 1 schema       | bytes, see [io.helenus.engine.schema.SchemaCodec]                        |
/// | 2 register     | node, whose state is joining                                             |
/// | 3 finish join  | u128 host id                                                             |
/// | 4 start leave  | u128 host id                                                             |
/// | 5 remove       | u128 host id                                                             |
/// | 6 update       | u128 host id · endpoint · endpoint for clients · text release            |
/// | 7 add member   | u128 host id                                                             |
/// | 8 remove member| u128 host id                                                             |
/// | 9 place rows   |                                                                          |
/// | 10 take over   | u128 host id                                                             |
/// | 11 relocate    | text group                                                               |
/// | 12 cancel leave| u128 host id                                                             |
/// | 13 raise level | i64 feature level                                                        |
/// | 14 replace     | node · u128 host id of the dead node; this and later kinds need level 3  |
/// | 15 start remove| u128 host id · u128 coordinator                                          |
/// | 16 start move  | u128 host id · i64 token                                                 |
/// | 17 advance move| u128 host id                                                             |
/// | 18 abort       | u128 host id                                                             |
/// | 19 declare lost| u128 host id                                                             |
/// | 20 recover     | list of u128 lost nodes · list of u128 members, both ascending           |
/// | 24 roles       | changes, see `RoleCodec`                                                 |
/// | 25 create      | as kind 1 · changes, which are the grants to the creator                 |
/// | 26 group join  | list of node; this and later kinds need level 6                          |
/// | 27 group leave | list of u128 host ids, ascending                                         |
/// | 28 shift       | list of (u128 host id · list of i64 tokens), all ascending               |
/// | 29 group step  |                                                                          |
/// | 30 handover    | u128 host id                                                             |
/// | 31 stop permit | u128 host id · u8 1 if it is held                                        |
/// | 32 pause       | u8 1 if automation is paused                                             |
/// | 33 owe         | list of bytes obligation, see `ObligationStore`; from level 8            |
/// | 34 discharge   | bytes obligation; from level 8                                           |
/// | 35 setting     | text name · u8 1 if a value follows · text value; from level 9           |
/// | 36 fail over   | text data centre · list of u128 members, ascending; 36 to 39 need level 9|
/// | 37 withdraw    | text data centre · text group                                            |
/// | 38 fail back   | text data centre · u8 1 for its end, 0 for its beginning                 |
/// | 39 restore     | text data centre · text group                                            |
/// | 40 jobs        | jobs to store · list of text ids to remove; from level 10                |
/// | 41 in steps    | u8 kind 2, 4, 14, 15, 26 or 27 · its fields; 41 to 46 need level 10      |
/// | 42 open step   | u128 host id · ranges                                                    |
/// | 43 switch step | u128 host id                                                             |
/// | 44 end step    | u128 host id                                                             |
/// | 45 pause steps | u128 host id · u8 1 to pause                                             |
/// | 46 take back   | u128 host id · u8 1 if the node is dead                                  |
/// | ranges         | list of (i64 left · i64 right)                                           |
/// | jobs           | list of (text id · text document), ascending                             |
/// | node           | u128 host id · endpoint · endpoint for clients · text data centre ·      |
/// |                | text rack · u8 state · text release · list of i64 tokens, ascending      |
/// | state          | u8 format (2, 3, 4, 5 from levels 1, 2, 3, 6) · i64 feature level (from format 3) ·   |
/// |                | u128 cluster id · text name · i64 epoch · u128 hash ·    |
/// |                | u128 last proposer · list of node, ascending by host id · list of u128   |
/// |                | members, ascending · list of (u128 proposal · i64 epoch), ascending by   |
/// |                | epoch · bytes schema · u8 1 if rows are placed · list of relocation,     |
/// |                | ascending by group; the last two not in format 1, whose rows are not  |
/// |                | placed · from format 4: operations · role catalog, see `RoleCodec`       |
/// |                | · from format 5: u8 1 if paused · list of u128 stop permits, ascending   |
/// |                | · format 6, of a level 7 state with access keys or a paging key:         |
/// |                | bytes access keys · u8 has a paging key · that key                       |
/// |                | · format 7, of a level 8 state with obligations: as 6, with a list of    |
/// |                | (bytes obligation · i64 epoch) after the stop permits                    |
/// |                | · format 8, of a level 9 state with settings: as 7, then a list of       |
/// |                | (the fields of kind 35 · i64 epoch), ascending by name                   |
/// |                | · if there are failovers, also format 8, and then: u8 36 · list of       |
/// |                | (text data centre · failover), ascending                                 |
/// |                | · format 9, of a level 10 state with jobs: as 8, with the jobs before    |
/// |                | the settings                                                             |
/// |                | · if there are handovers, also format 9, and last: u8 41 · list of       |
/// |                | (u128 host id, or 0 for the group · handover), ascending                 |
/// | handover       | ranges that have switched · list of (ranges · i64 first epoch · u8 1 if  |
/// |                | the step has switched) · u8 1 if it is paused                            |
/// | failover       | list of u128 lost nodes · list of (text group · i64 factor), both        |
/// |                | ascending · u8 1 if its failback has begun                               |
/// | operations     | list of (u128 host id · operation) · list of (u128 host id · i64 epoch   |
/// |                | of the last abort) · list of u128 lost nodes, all ascending by host id   |
/// | operation      | u8 1 · u128 replaced node; or u8 2 · u128 coordinator of the removal; or |
/// |                | u8 3 · i64 other token of the move · u8 1 if it has streamed             |
/// |                | or u8 4 · i64 first epoch of the group · u8 phase · list of i64 tokens   |
/// | relocation     | text group · u8 1 if its rows have moved · list of (text option ·     |
/// |                | text value) of the previous replication                                  |
///
/// *Take over* switches reads to the new replicas once streaming has finished. *Place rows* records that every row is on
/// its replicas; only a cluster of a release without replication lacks that mark, until it is repaired.
///
/// Host ids ascend as `UUID.compareTo` orders them. Limits: 256 bytes a name, 1024 tokens of a node,
/// 4096 nodes with 262 144 tokens, 63 members, 16 MiB a transformation, 64 MiB a schema. Oversized, unknown
/// or trailing data is rejected with its byte offset.
@NullMarked
package io.helenus.engine.cluster;

import org.jspecify.annotations.NullMarked;
