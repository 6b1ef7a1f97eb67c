/// Directed tests of writes: failing replicas, hints, the batchlog, truncation and view updates.
@NullMarked
package io.helenus.test.simulation.cluster.directed.writes;

import org.jspecify.annotations.NullMarked;
