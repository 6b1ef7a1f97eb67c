/// The types shared by all packages of this module: a node's address ([io.helenus.gossip.Endpoint]), its data
/// centre and rack ([io.helenus.gossip.Location]), and the bounds-checked reader for bytes from other nodes
/// ([io.helenus.gossip.CheckedInput]), on which the cluster's wire formats are built.
///
/// The module covers cluster membership and token ownership:
///
/// | package    | job                                                                     |
/// |------------|-------------------------------------------------------------------------|
/// | `ring`     | tokens, ownership, replica placement, token allocation, range movements |
/// | `snitch`   | the data centre and rack of each node                                   |
/// | `detector` | failure detection                                                       |
/// | `exchange` | the gossip protocol, and the shadow round that precedes it              |
///
/// Every class is either immutable or a state machine that takes a message or a tick with the current time and
/// returns effects. The module uses no clocks, threads, sockets or files. All randomness comes from an injected
/// generator, and no decision depends on hash iteration order. A simulation of a thousand nodes therefore runs the
/// same code as a real cluster.
///
/// Imports between the packages point one way: `exchange` uses `detector`, `snitch` uses neither,
/// and all may use this one.
@NullMarked
package io.helenus.gossip;

import org.jspecify.annotations.NullMarked;
