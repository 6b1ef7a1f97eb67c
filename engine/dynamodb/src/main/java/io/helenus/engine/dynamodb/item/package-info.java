/// The DynamoDB operations on items by key: single, in batches and in transactions.
///
/// `ItemOperations`, `Batches` and `ItemTransactions` validate a request into `ItemRequest`s, and bind each to its table
/// as an `Action`. `ItemStore` executes actions through [io.helenus.engine.query.write.DirectRequests]. Every write and
/// every consistent read is an `ActionTransaction`, which gives one `Outcome` per action. A failed condition is an
/// outcome rather than an exception, so that the protocol validates the rows on which it failed.
///
/// A `Throttle` surrounds each execution on the coordinator, and charges the `OnDemandThroughput` of its tables and indexes. Expiry has none.
///
/// # Formats
///
/// Integers are big-endian; `bytes` and `text` are a u32 length and the content.
///
/// | what | fields |
/// |---|---|
/// | forwarded statement | u8 255 · i64 schema epoch · u8 flags: 1 to measure capacity, 2 with an invocation id, from feature level 10 · with flag 2: 16 id, and u8 0 for a first attempt, 1 for a retry, or from level 11 u8 2, i32 attempt number, i32 signature, u32 date · for each action: text kind · text table · bytes item or key · bytes other parameters, both JSON |
/// | result, also in a receipt | empty if there is nothing to report; or u8 1 if applied, else 0 · an outcome for each action |
/// | outcome | u8 status · bytes attributes · text message · i32 size · u8 count · i32 write units of each index |
///
/// # Threads
///
/// Operations block the request's virtual thread, and a batch uses up to 25 more. An eventually consistent `GetItem`
/// stays on the event loop if this node has the item in memory. So does an `ItemWrite` (`PutItem`, `UpdateItem` or
/// `DeleteItem`), like an LWT, unless its partition is contended or its table has a stream. It restarts only before its
/// first Paxos request. From then on it moves to a thread instead, which repeats at most the evaluation.
///
/// # Client tokens
///
/// A token is recorded in each table of its transaction, so one that is reused on entirely different tables counts as
/// new.
///
/// # Retries
///
/// `Retries` hashes an SDK's invocation id with the role and the bytes of the request, so an id reaches no other caller's receipt and
/// stops no other write. Permissions are checked for each attempt. Every write passes the hash on as an
/// [io.helenus.engine.replication.transaction.InvocationId]; each item of a batch has its own. A transaction without a token also uses
/// the hash as one if it has several tables, or below feature level 11.
@NullMarked
package io.helenus.engine.dynamodb.item;

import org.jspecify.annotations.NullMarked;
