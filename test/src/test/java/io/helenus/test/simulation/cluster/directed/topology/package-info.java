/// Directed tests of range movements: bootstrap, decommission, replication changes and cleanup.
@NullMarked
package io.helenus.test.simulation.cluster.directed.topology;

import org.jspecify.annotations.NullMarked;
