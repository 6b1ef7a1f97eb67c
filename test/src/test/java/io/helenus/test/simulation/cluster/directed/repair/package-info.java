/// Directed tests of anti-entropy repair.
@NullMarked
package io.helenus.test.simulation.cluster.directed.repair;

import org.jspecify.annotations.NullMarked;
