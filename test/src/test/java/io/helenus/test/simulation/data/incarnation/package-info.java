/// Simulation runs in which tables are truncated, dropped and recreated while clients write and nodes fail.
@NullMarked
package io.helenus.test.simulation.data.incarnation;

import org.jspecify.annotations.NullMarked;
