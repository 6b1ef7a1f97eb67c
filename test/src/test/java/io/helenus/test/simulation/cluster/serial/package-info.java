/// Lightweight transactions (LWTs) and transactions. Clients append unique values to lists, so a read shows the order of all
/// earlier writes, and [io.helenus.test.history.ListAppendChecker] can decide whether the history is strictly serializable.
///
/// | class | role |
/// |---|---|
/// | `ListTable`, `ListRow`, `Version` | a table of lists, one list, and its content |
/// | `Call`, `Statements` | a request with its retries and its outcome; the CQL of each kind |
/// | `ListHistory` | the safety checks, across `TRUNCATE` and `DROP` |
/// | `ListWorkload` | sends requests, and checks their availability |
/// | `LwtWorkload`, `TransactionWorkload` | the mix of requests, and the tables |
/// | `HotWorkload`, `HotFaults` | episodes of many requests to one partition, and the faults that aim at them |
/// | `Lease`, `ListFeed`, `ListView` | the checks of an expiring cell, a change feed and a view |
/// | `DynamoWorkload`, `DynamoRequests`, `DynamoItem`, `DynamoStream` | the same lists as items of the DynamoDB API |
/// | `DynamoRetries` | late and repeated attempts, and colliding invocation ids |
/// | `DynamoRegions` | makes that table global; cuts, clock skew and changes of its scope |
/// | `PaxosFaults` | crashes and pauses between the phases of Paxos |
@NullMarked
package io.helenus.test.simulation.cluster.serial;

import org.jspecify.annotations.NullMarked;
