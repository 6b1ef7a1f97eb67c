/// Directed tests of disk faults: full disks, corrupt SSTables and power loss.
@NullMarked
package io.helenus.test.simulation.cluster.directed.disk;

import org.jspecify.annotations.NullMarked;
