/// The [io.helenus.engine.node.service.NodeService]s by which a cluster grows, balances, replaces and restarts nodes by
/// itself. They store nothing outside the metadata log.
///
/// | class | job | thread |
/// |---|---|---|
/// | `AutomationSettings` | their settings and simple commands | any |
/// | `NodeAutomation` | wires groups and spares; pauses all unattended operations | any |
/// | `NodeBalancing` | `nodetool balance` and `auto_balance` | its worker |
/// | `DriverRingRefresh` | makes drivers reread the tokens after they have moved | the timer |
/// | `SafeStop` | `nodetool safestop`, and the same at a shutdown | a virtual thread |
@NullMarked
package io.helenus.engine.node.automation;

import org.jspecify.annotations.NullMarked;
