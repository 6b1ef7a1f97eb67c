/// Directed tests of reads: projection, read repair and speculative retry.
@NullMarked
package io.helenus.test.simulation.cluster.directed.reads;

import org.jspecify.annotations.NullMarked;
