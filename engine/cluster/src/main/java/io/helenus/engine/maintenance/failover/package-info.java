/// The failover from a lost data centre, and its failback. `FailoverService` in `server` has the admin routes.
///
/// | class | job |
/// |---|---|
/// | `SiteLoss` | what the loss of one data centre does to the metadata and to each replication group; the lines of `nodetool status` |
/// | `FailoverPlans` | the texts that both commands print before they ask |
/// | `FailoverDriver`, `FailbackDriver` | run the steps of the two commands |
/// | `Steps` | their shared proposals, dry runs and waits |
/// | `FailoverFence` | drops the requests of lost nodes, and notifies them |
/// | `MergeRequests`, `MergeReport` | start and poll the merge on each returning node |
/// | `FailoverDirectory`, `Copy` | set a returning node's files aside, and list such copies |
/// | `CopyMerge`, `SSTableMerge` | decide for each table whether its rows are merged, and write them |
/// | `UnfinishedWrites` | a copy's hints, batchlog entries and committed transactions |
/// | `FeedMerge` | restores a table's change log, or tells its consumers of a gap |
///
/// # Failover
///
/// The metadata has one [io.helenus.engine.cluster.TopologyOperations.Failover] for each lost data centre. Every step follows
/// from the cluster state, so any surviving node can repeat the command.
///
/// 1. One entry declares all its nodes lost and makes survivors the metadata members. Without a majority,
///    [io.helenus.engine.cluster.metadata.QuorumRecovery] appends it. It also cancels the replication changes whose only
///    sources, or only new replicas, are in the data centre.
/// 2. Lost nodes that take part in a topology operation are removed, because a replication change would wait for them.
/// 3. One entry for each replication group records its factor there and takes the data centre out of its replication. A group
///    without replicas elsewhere keeps its replication; see "Single-region tables".
/// 4. These are ordinary replication changes, which run concurrently. The surviving replicas fetch rows and Paxos state from each other before the
///    smaller quorums apply, and acknowledge no request from an earlier epoch.
/// 5. The other lost nodes are removed, with streaming if a keyspace has `SimpleStrategy`.
///
/// A quorum of all replicas includes a survivor if the lost data centre had at most half of them. After step 4 every survivor has
/// what any of them had, so the new quorums see every write of an old one. With 3 + 3 replicas, a write may have been acknowledged
/// by three lost replicas and one survivor; without step 4, the two other survivors would be a quorum that lacks it.
///
/// A dry run of either command confirms that the metadata has a majority, or runs the checks of `QuorumRecovery`. It then applies
/// the entries that change the failover and the replications to a copy of the state, and so meets the checks of the real run.
///
/// # The lost side
///
/// A data centre that is only cut off cannot know of the failover. It goes on serving what it can decide alone, and its metadata
/// log may fork. None of that reaches the survivors: while a failover is recorded, a node delivers requests only from registered
/// nodes that are not lost. Other senders get a *notice* with the host ids of the lost nodes.
///
/// A node that finds its host id in a notice stops serving at once. It never serves under that id again, so its metadata and Paxos
/// state need no reconciliation, and its counter shards are final. It sets its directory aside as a *copy*, starts as a new node,
/// fetches the survivors' metadata, and waits outside the ring.
///
/// If the operator has failed over in both directions, each side ignores the other's notices, and both go on.
///
/// # A node's return
///
/// Each step survives a crash, because the next start finds it in the directory `failover`.
///
/// | it finds | the start |
/// |---|---|
/// | `notice` | replays the commit log, flushes, takes the snapshot `failover` of each table and change log, of `system.paxos` and of `system.batches`, writes `state`, and starts again |
/// | `state` | has each owner of files set them aside in `failover/HOST_ID` or discard them, moves `state` there, and renames `notice` to `contacts` |
/// | `contacts` | is that of a new node with these seeds; it deletes the file when it has joined |
///
/// A merge ends by writing `report` and renaming the copy's `state` to `state.merged`. It deletes the copy's hints; only the
/// operator deletes the rest. A corrupt file is reported and passed over. Any other read error fails the merge, which can be
/// repeated.
///
/// | file | content |
/// |---|---|
/// | `notice`, `contacts` | text, with a survivor's `IP:PORT` on each line; an operator may write `notice` |
/// | `state` | u8 version (1) · u128 host id · bytes cluster state, see [io.helenus.engine.cluster] · u32 CRC32C of the rest |
/// | `report` | the response of `FAILBACK_MERGE` |
///
/// # Failback
///
/// 1. An entry lets the waiting nodes join. They own nothing of the withdrawn groups yet.
/// 2. Each of them writes the rows of its copy, from SSTables and `UnfinishedWrites`, to the current replicas, with their timestamps.
/// 3. One entry for each group restores its factor, and the replication changes stream the data.
/// 4. The last entry forgets the failover.
///
/// | a copy's rows | merged | because |
/// |---|---|---|
/// | of a plain or global table, written within `gc_grace_seconds` | yes | they are late writes, like hints |
/// | older ones | no | the survivors may have purged a tombstone that shadows them |
/// | of another transactional table | no | they would bypass its registers; both sides may have decided one partition |
/// | of a counter table | yes | shards merge idempotently, and only their lost owners have added to them |
/// | of a counter table that had one replica, or all there, and has moved since | no | both sides may have used the fixed shard of an only replica |
/// | of another incarnation, or with columns that the table lacks | no | the two schemas have diverged |
/// | of a view or an index | no | the write path derives them |
/// | of a group with replicas only there | all, even with `--discard` | no other side has written or purged anything |
///
/// # Single-region tables
///
/// The nodes that join in step 1 are empty replicas of a group that only their data centre stores. So from the declaration on,
/// [io.helenus.engine.cluster.ClusterState#awaitedDatacenter] makes its requests unavailable and its replication fixed. Step 1 adds
/// such groups to the recorded factors, and their entry in step 3, which follows all merges, only removes them from there.
///
/// Paxos state is not restored. An acknowledged decision has its commit in the table, or is in a committed transaction's record,
/// whose writes are merged. Request tokens are forgotten.
///
/// # Change feeds
///
/// | table | its log | consumers |
/// |---|---|---|
/// | single-region | is restored with its ids | resume at their positions |
/// | global | the same; the rows have the lost region's tag, so they are in no other feed | of that region resume; the others get the changes from [io.helenus.engine.replication.relay] after step 3 |
/// | either, if the copy's log is missing or corrupt | gets a rewind event | get a `load` event or `TrimmedDataAccessException` |
/// | global, not merged | gets a rewind event for the returning region only | the same, in that region |
/// | any other that is merged | is left out, because the survivors' horizon has passed its changes | get a `load` event |
///
/// # Messages
///
/// The field types are those of [io.helenus.engine.cluster].
///
/// | verb | request | response |
/// |---|---|---|
/// | `FAILOVER_NOTICE` | u128 cluster id · u128 sender · list of u128 lost nodes · list of endpoint survivors | none |
/// | `FAILBACK_MERGE` | i64 epoch · u8 0 to preview, 1 to merge, 2 to discard | u8 1 if finished · list of (u8 1 if merged · text table · text detail) |
///
/// # Threads
///
/// A driver blocks its own thread, and ends when that is interrupted. A merge runs on `helenus-failback`, and the starting
/// thread sets the files aside. The rest runs on any thread, and never blocks.
@NullMarked
package io.helenus.engine.maintenance.failover;

import org.jspecify.annotations.NullMarked;
