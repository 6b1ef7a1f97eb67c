/// Tables with siblings under partitions, outages, power losses and range movements.
@NullMarked
package io.helenus.test.simulation.cluster.directed.siblings;

import org.jspecify.annotations.NullMarked;
