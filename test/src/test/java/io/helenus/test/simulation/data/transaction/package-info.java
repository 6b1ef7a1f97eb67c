/// Simulates transactions across partitions, on the nodes and faults of [io.helenus.test.simulation.data].
///
/// | class | role |
/// |---|---|
/// | `TransactionScenario` | one random run: clients, faults and range movements, then the final checks |
/// | `ListClients` | send list-append requests and record their history |
/// | `ListRequests`, `ListRequest` | generate transactions, reads, writes, LWTs and batches; one of them |
/// | `ListRow` | a row that holds one list |
/// | `StepAmbush` | kills or pauses a node between two of its protocol messages |
/// | `TransactionSimulationTest` | random scenarios, and the injected bugs that they must expose |
/// | `LifecycleClients` | drop, truncate or alter the tables of unfinished transactions, in scenarios of their own |
/// | `ScriptedTransaction` | the transaction of the directed tests |
///
/// # Invariants
///
/// - All requests to transactional tables together are strictly serializable ([io.helenus.test.history]). A request that
///   fails with any error but an unknown outcome has no effect.
/// - The retries of a transaction with a request token count as one operation.
/// - When the faults end, recovery removes every lock and record without a client's help, and a scan, which takes no
///   locks, then finds no transaction in part.
/// - In one seed of four, a table has plain writes at any consistency level and with future timestamps until its mode
///   is switched on. They precede all transactions on it.
///
/// `-Dhelenus.transactions.seeds=N` and `-Dhelenus.transactions.first-seed=N` select the random scenarios.
@NullMarked
package io.helenus.test.simulation.data.transaction;

import org.jspecify.annotations.NullMarked;
