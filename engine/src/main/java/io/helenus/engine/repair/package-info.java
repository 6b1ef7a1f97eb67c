/// Anti-entropy repair, and the row transfer that streaming shares with it: `ReplicaSync` compares ranges page by
/// page and writes what a replica is missing, and `DurabilityBarrier` makes the targets fsync it. Runs on virtual
/// threads.
@NullMarked
package io.helenus.engine.repair;

import org.jspecify.annotations.NullMarked;
