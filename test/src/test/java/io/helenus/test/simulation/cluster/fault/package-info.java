/// The faults of processes, clocks, the network and disks. Each reports to the model what it disturbs and what it may lose.
@NullMarked
package io.helenus.test.simulation.cluster.fault;

import org.jspecify.annotations.NullMarked;
