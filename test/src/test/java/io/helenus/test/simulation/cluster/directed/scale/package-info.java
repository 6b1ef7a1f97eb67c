/// Directed tests of what must not grow with the number of nodes or tables: messages, waits and background work.
@NullMarked
package io.helenus.test.simulation.cluster.directed.scale;

import org.jspecify.annotations.NullMarked;
