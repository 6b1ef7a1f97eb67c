/// The workloads whose conflicts need no consensus: plain rows with their index and view, counters and logged batches.
/// Every written value is unique, so a read shows which write it has seen.
@NullMarked
package io.helenus.test.simulation.cluster.rows;

import org.jspecify.annotations.NullMarked;
