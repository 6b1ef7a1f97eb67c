/// The token ring and replica placement. A token is a signed 64-bit number, the Murmur3 hash of a partition key
/// exactly as drivers compute it; the smallest one is the ring's sentinel. A node may have it. Of the keys only the
/// empty one has it, which a materialized view can store and a table cannot.
///
/// | class                 | describes                                                      |
/// |-----------------------|----------------------------------------------------------------|
/// | `Murmur3Token`        | the token of a partition key                                   |
/// | `TokenRange`          | a range of tokens, for every module                            |
/// | `RangeSet`            | a set of tokens, with union, difference and intersection       |
/// | `Ring`                | which member has which tokens                                  |
/// | `RingChange`          | a join, leave, replace or move in progress, or a group of them |
/// | `ReplicationStrategy` | how replicas are found: Simple or NetworkTopology              |
/// | `RingLayout`          | the ring and the changes of each token, during a change's steps |
/// | `Placement`           | replicas of every token, natural and pending, for one strategy |
/// | `RangeMovement`       | what has to be streamed from one placement to the next         |
/// | `TokenAllocator`      | the tokens of a joining node                                   |
///
/// The ring and its changes come from the metadata log, so all nodes compute the same placement at the same epoch.
/// The engine makes a new `Placement` for each replication configuration when the epoch changes and publishes it;
/// requests look tokens up in it on whichever thread serves them. All classes here are stateless or immutable.
///
/// Replicas, their order and pending ranges are those of Apache Cassandra 5.0. There is one addition: when a node
/// is replaced by one in another rack, other nodes of the data centre may also gain ranges. Helenus treats them as
/// pending replicas, whereas Cassandra considers only the new node.
///
/// The package does not depend on tables, types or sockets.
@NullMarked
package io.helenus.gossip.ring;

import org.jspecify.annotations.NullMarked;
