/// Reads a node's data centre and rack from Cassandra's `cassandra-rackdc.properties`, when the engine loads its
/// settings. Other nodes learn them through gossip and the metadata log.
@NullMarked
package io.helenus.gossip.snitch;

import org.jspecify.annotations.NullMarked;
