/// Replica placement: which nodes are natural or pending replicas of a token, and how many of them a consistency level
/// requires. A natural replica serves reads and writes. A pending replica is about to own the range, during a topology
/// or replication change, and receives writes only.
///
/// | class | purpose |
/// |---|---|
/// | `ClusterReplicas` | the entry point: the placement of all keyspaces |
/// | `PlacementUpdater` | applies each new version of the cluster metadata to it |
/// | `KeyspaceReplicas` | the current placement of one keyspace; checks that enough replicas are up |
/// | `Replication` | a keyspace's replication, and the second one that applies while it is being changed |
/// | `ReplicaLayout` | the placement at one cluster state, shared by keyspaces with equal replication |
/// | `ReplicaSet` | the replicas of one range, nearest first |
/// | `ReplicaNode` | one node: address, location, liveness and read latency |
/// | `ReplicaCounts` | the number of replicas that each consistency level requires |
/// | `ReplicatedTable` | a table with its placement; statements are bound to it |
/// | `OwnedRanges` | the ranges that a node owns or is about to own |
/// | `ClusterEpochs` | the metadata epoch that this node has reached |
/// | `SloppyQuorumSubstitutes` | the nodes that store a write for replicas that are down |
/// | `ViewReplicaPairing` | the view replicas that a base replica updates |
/// | `RequestTimeouts`, `SpeculativeRetryDelay` | how long requests wait for replicas |
///
/// The metadata and gossip threads update the placement. Any thread reads it, through immutable snapshots; only a
/// node's liveness and latency change in place.
@NullMarked
package io.helenus.engine.cluster.placement;

import org.jspecify.annotations.NullMarked;
