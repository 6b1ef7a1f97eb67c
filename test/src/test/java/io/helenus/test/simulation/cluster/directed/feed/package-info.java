/// Change feeds: their state across restarts and ring changes, wrong clocks, delays, and snapshots.
@NullMarked
package io.helenus.test.simulation.cluster.directed.feed;

import org.jspecify.annotations.NullMarked;
