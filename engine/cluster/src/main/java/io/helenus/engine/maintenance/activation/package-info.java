/// Activates `transactional_mode = 'full'` on an existing table. `ALTER TABLE` sets the mode to `ENABLING`, in which
/// ordinary statements already use Paxos and transactions are refused. This package then moves it to `FULL`.
///
/// A transaction reads at quorum and relies on locks. That is sound only if every write that has bypassed Paxos is
/// either on all replicas or will never arrive; otherwise a row could change under a lock, or between two quorums.
///
/// In a keyspace with several data centres, `'off'` first sets the mode to `DISABLING`, and the same steps lead to `OFF`. The table
/// is plain at once, but one data centre may lack what transactions have written, or hold a proposal that they have voided. In
/// both transitions, `LOCAL_SERIAL` uses quorums that overlap those of the old mode and of the new one.
///
/// | class | job | thread |
/// |---|---|---|
/// | `ActivationService` | the entry point: runs and retries activations on the node that `ReplicaHealth.driver` chooses | any |
/// | `TableActivation` | one attempt for one table | blocks a virtual thread |
/// | `ScopeChange` | one step of a table's change of decision scope, or the addition of its pending replicas | blocks a virtual thread |
/// | `FailedPauses` | what its next attempt knows of the earlier ones | the same |
/// | `RegionDrain` | ends the transactions of a region that a global table is leaving, before its rows are streamed | blocks the driver of the replication change |
/// | `WriteDrain` | waits until a node has replayed its hints and batchlog, or ended a table's decisions; serves `DRAIN_WRITES` | any |
///
/// # Steps
///
/// 1. Every node confirms that it has the new schema. A node that is down may hold hints, so all must be up.
/// 2. The driver waits at the [write barrier][io.helenus.engine.cluster.barrier], so that no write from the old schema is in flight.
/// 3. Every node replays its batchlog entries and hints; for `DISABLING` it first scans for the table's transactions, and ends them.
///    This is done twice, because a replay may store a hint on a node that has already responded.
/// 4. Anti-entropy repair copies to all replicas what only some have, such as writes at `ONE`.
/// 5. The driver commits the new mode, unless the table or the placement of its rows has changed since step 1.
///
/// The only state is the mode in the schema, so after any failure the attempt starts over, on any node. Transaction recovery
/// does not depend on the mode.
///
/// # Changing the decision scope
///
/// The same driver moves a table between cluster-wide and regional decisions ("Regions" in
/// [io.helenus.engine.replication.transaction]). A statement only sets the state that follows `CLUSTER` or `REGION`, or turns back.
///
/// | state | quorum of a decision | the driver, before it commits the next state |
/// |---|---|---|
/// | `CLUSTER` | of all replicas | |
/// | `TO_REGION` | of each data centre | drains twice, and repairs the table and its change log, so each region has all earlier writes |
/// | `PAUSED_TO_REGION` | the same; new statements wait | drains twice |
/// | `REGION` | of the coordinator's data centre | |
/// | `LEAVING_REGION` | the same | drains once, which shows that all nodes respond |
/// | `PAUSED_TO_CLUSTER` | the same; new statements wait | drains twice |
/// | `TO_CLUSTER` | of each data centre, which sees the writes of all regions | drains twice, and repairs |
///
/// A node is *drained* when it has the state, runs no statement of an earlier quorum (in a pause, none at all), and has seen each
/// of the table's unsettled registers free. Hints do not matter: the repair covers their rows, and their ballots are earlier than
/// any that follow. Quorums of each data centre overlap those of all replicas, so these two need no pause between them.
///
/// A pause lasts about six round trips between the regions, plus the statements in flight. If a node is not drained within 1.5 s, the
/// driver returns to the state before it. It then tries again without another repair, and doubles that limit each time, up to 12 s.
/// If the driver dies or loses the metadata majority, the pause lasts until another node
/// takes over, and statements fail as overloaded at their deadline. Every step needs all nodes up, and no range movement.
///
/// A table in one data centre has the same quorums and registers in every state. It needs no repair on the way to `REGION`, and no drain of
/// nodes in other data centres that are down. Once the scope is `CLUSTER` or `REGION`, the driver adds the table's `pending_replicas` to its
/// replication. That is an entry of its own, so that a refusal cannot prolong a pause.
///
/// # Messages
///
/// | `DRAIN_WRITES` | fields |
/// |---|---|
/// | request | i64 epoch, big-endian, that the node must have applied · for a change of scope: 16 table id · u8 ms between the 150 checks of a pause, otherwise 0 |
/// | response | UTF-8 text of what is still pending; empty if nothing is |
@NullMarked
package io.helenus.engine.maintenance.activation;

import org.jspecify.annotations.NullMarked;
