/// Directed tests of transactions across partitions: recovery, activation and schema changes.
@NullMarked
package io.helenus.test.simulation.cluster.directed.transactions;

import org.jspecify.annotations.NullMarked;
