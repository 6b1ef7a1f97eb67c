/// Replica placement: which nodes are natural or pending replicas of a token, and how many of them a consistency level
/// requires. A natural replica serves reads and writes. A pending replica is about to own the range, during a topology
/// or replication change, and receives writes only.
///
/// | class | purpose |
/// |---|---|
/// | `ClusterReplicas` | the entry point: the placement of all tables |
/// | `PlacementUpdater` | applies each new version of the cluster metadata to it |
/// | `TableReplicas` | the current placement of one table, with its views and change log; checks that enough replicas are up |
/// | `Replication` | a group's replication, and the second one that applies while it is being changed |
/// | `ReplicaLayout` | the placement at one cluster state, shared by tables with equal replication |
/// | `ReplicaSet` | the replicas of one range, nearest first |
/// | `ReplicaNode`, `Staleness` | one node: address, location, liveness and missed writes |
/// | `SlowReplicas` | detects the nodes that are up but slow, and says which replicas to avoid |
/// | `ReplicaLatency`, `LatencyWindow`, `LatencySample`, `RequestKind` | its measurements of one node |
/// | `ReplicaCounts` | the number of replicas that each consistency level requires |
/// | `GrowingRing` | the replicas that an automatic factor has while nodes join or leave, which quorums count |
/// | `ReplicatedTable` | a table with its placement; statements are bound to it |
/// | `OwnedRanges` | the ranges that a node owns or is about to own |
/// | `ClusterEpochs` | the metadata epoch that this node has reached |
/// | `ServedEpochs` | the oldest epoch whose requests this node serves |
/// | `SloppyQuorumSubstitutes` | the nodes that store a write for replicas that are down |
/// | `ViewReplicaPairing` | the view replicas that a base replica updates |
/// | `RequestTimeouts`, `SpeculativeRetryDelay` | how long requests wait for replicas |
/// | `NodeTimeouts` | the timeouts in force, and the highest that a write in flight may have |
///
/// The metadata and gossip threads update the placement. Any thread reads it, through immutable snapshots; only a
/// node's liveness, health and latency change in place.
///
/// # Slow replicas
///
/// At most every 10 ms, one request of each `RequestKind` to each node becomes a *sample*. It counts with its age while
/// it is outstanding, so a node that hangs is noticed before anything times out. The local replica is sampled like the
/// others; its writes count whichever node coordinates them. All other requests cost a clock read and no shared write.
///
/// A node's *excess* in a kind is the largest of these:
///
/// | measure | above | finds |
/// |---|---|---|
/// | the third highest of the outstanding and the last 8 completed samples | 30 ms | a hang, a lossy link |
/// | the age of a sample since which none has completed | 250 ms | a hang under little traffic |
/// | the median of the last 32 samples | 5 ms | a cold cache, a busy CPU |
///
/// The node is *slow* if its excess is more than three times the median of its peers' peaks: their highest latency of that
/// kind in the last second or two. Only peers in its data centre count, so neither distance nor an overload of all nodes
/// makes one slow. Without such a peer, the other nodes count with a peak of at least 150 ms.
///
/// A slow node still gets all writes. It is also pinged, and gets copies of reads if its reads are the cause, so its
/// samples stay fresh without a client waiting for them. Samples expire after 5 s. Half a second after it was last late,
/// its share of requests begins to grow from 0 to 1. That takes 2 s, doubling with each relapse up to 16 s.
///
/// A verdict only changes the order of the replicas, and only a preferred proposer shares its own. A request that needs a slow
/// replica still uses it. Between healthy remote replicas of a data centre, reads follow a moving average of their
/// latency if one is over twice as fast. They leave the coordinator's rack for that only above 100 ms.
///
/// A replica that [has missed or lost writes][io.helenus.engine.cluster.health.HintBacklogs] comes after a slow or
/// distant one for reads, unless that one has stalled for 200 ms. A read that needs only one replica tolerates 1.5 s, and
/// retries on such a replica only after half its timeout.
///
/// A replica is slow if it takes over three times as long as its peers. A counter update that it has already begun still
/// waits for it.
@NullMarked
package io.helenus.engine.cluster.placement;

import org.jspecify.annotations.NullMarked;
