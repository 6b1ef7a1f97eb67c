/// Directed tests of requests whose replicas differ or misbehave.
@NullMarked
package io.helenus.test.simulation.cluster.directed.replica;

import org.jspecify.annotations.NullMarked;
