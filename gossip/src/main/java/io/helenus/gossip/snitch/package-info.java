/// The snitch: the data centre and rack of each node, and the address at which to reach it.
///
/// A node's location is configured on that node ([io.helenus.gossip.snitch.RackDcProperties] reads Cassandra's
/// `cassandra-rackdc.properties` format) and reaches other nodes through gossip and the metadata log. The engine
/// calls the snitch on any thread. Peer locations come from an injected function, so nothing here is mutable.
@NullMarked
package io.helenus.gossip.snitch;

import org.jspecify.annotations.NullMarked;
