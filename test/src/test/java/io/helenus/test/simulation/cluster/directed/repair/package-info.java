/// Directed tests of anti-entropy repair: restarts during a job, older replicas, truncation and late tombstones.
@NullMarked
package io.helenus.test.simulation.cluster.directed.repair;

import org.jspecify.annotations.NullMarked;
