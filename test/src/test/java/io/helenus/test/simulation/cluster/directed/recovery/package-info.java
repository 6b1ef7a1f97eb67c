/// Nodes that have lost local state: a token range, an SSTable, or everything since a copy of their disk.
@NullMarked
package io.helenus.test.simulation.cluster.directed.recovery;

import org.jspecify.annotations.NullMarked;
