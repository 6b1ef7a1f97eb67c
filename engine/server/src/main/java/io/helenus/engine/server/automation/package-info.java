/// The services by which a cluster balances, restarts and heals its nodes by itself, and steers the drivers meanwhile.
///
/// | class | job | thread |
/// |---|---|---|
/// | `AutomationStatus` | reports groups, spares and replacements; pauses all unattended operations | any |
/// | `HandoverStatus` | reports the share, freed space and time left of an operation that takes steps | any |
/// | `BalancingService` | `nodetool balance` and `auto_balance` | its worker |
/// | `SafeStop`, `LeaderDrain` | stop a node without failing requests | a virtual thread; the closing thread |
/// | `RollbackRecovery` | detects an old data directory or lost unsynced writes, and catches up | `helenus-lineage` |
/// | `DriverEvents` | publishes topology and status events | any |
/// | `DriverRingRefresh` | makes drivers reread the tokens after they have moved | the timer |
@NullMarked
package io.helenus.engine.server.automation;

import org.jspecify.annotations.NullMarked;
