/// One protocol for strictly serializable transactions, lightweight transactions (LWTs) and serial reads. It is
/// two-phase locking with a two-phase commit, in which every step is a Paxos decision on one partition's register
/// ([io.helenus.engine.replication.paxos]). Safety does not depend on clocks, and no node has a special role.
///
/// The query layer calls [io.helenus.engine.replication.transaction.Transactions#execute] for `BEGIN TRANSACTION`, and for
/// every write and read by partition key of a table with a `transactional_mode`. Each step uses a quorum of all replicas of its
/// partition, or of one region's (see "Regions"), whatever the consistency level. With `mixed_reads`, only serial reads come
/// here. So do the LWTs and serial reads of all other, *plain*, replicated tables, at their own serial and commit levels.
///
/// | class | job |
/// |---|---|
/// | `Transactions` | the entry point |
/// | `Transaction`, `Participant`, `PartitionSnapshots`, `RequestToken`, `TransactionResult`, `StatementDecoder` | the interface to the query layer |
/// | `PartitionRead` | which reads are transactions |
/// | `SerialStatement`, `StatementErrors` | a statement on its way, with its outcome; its errors |
/// | `Forwarding` | passes contended statements to the preferred replica ([io.helenus.engine.replication.forward]) |
/// | `StatementRunner`, `StatementGroup` | queues statements, and runs them alone, in groups or on an event loop |
/// | `AttemptPlan`, `ParticipantState` | the statements' participants in lock order; limits |
/// | `Execution` | runs attempts, applies and cleans up |
/// | `PromiseChain` | saves the prepare of a repeated write |
/// | `TransactionAttempt` | locks and commits |
/// | `AttemptChanges` | gives the writes one time in their change feeds, and holds the horizons below it ([io.helenus.engine.replication.changefeed.horizon]) |
/// | `Completion` | confirms, applies, unlocks, removes the commit record, and aborts |
/// | `Decisions` | the open ballots and unfinished commits of an attempt |
/// | `Publication` | writes committed mutations ahead of the apply, or at the client's level for `mixed_reads` |
/// | `ConflictWait` | waits for other coordinators |
/// | `OptimisticRead` | a read-only transaction without locks |
/// | `GroupEvaluation`, `TransactionSnapshot`, `PartitionRows` | evaluate the statements; the time and timestamp of each; their rows |
/// | `TokenCheck`, `Receipt` | request tokens |
/// | `InvocationId`, `ClientAttempt`, `InvocationCheck` | invocation ids |
/// | `ReceiptFilter`, `OwnReceipts` | save first attempts the read of a receipt |
/// | `InlineReceipts`, `InlineReceiptCheck` | invocation ids below feature level 11 |
/// | `Scopes` | stops statements while a table's decision scope changes; tells which region recovers an attempt |
/// | `RecoverySweep` | finds what dead coordinators have left on this replica |
/// | `PartitionState`, `PartitionHistory`, `Holder`, `PartitionAddress`, `AttemptId`, `PartitionStateCodec` | a register's value and its format |
/// | `TransactionServices`, `TransactionStatistics` | shared dependencies; metrics |
///
/// # An attempt
///
/// The partitions are sorted by key, and the last one is the *home*.
///
/// 1. **Lock** the other partitions, concurrently. Each lock names the attempt and its home. The promises carry the rows.
/// 2. **Commit** with one decision on the home. It requires that the home is free and its *fence* below the attempt's
///    number. The coordinator evaluates the statement, and proposes the home's mutation together with a *commit record*
///    that holds all other mutations. Acceptance by a quorum is the commit point.
/// 3. **Apply**, concurrently: one decision writes a partition's mutation and removes its lock. Then the client gets its
///    response, in one data centre; see "Round trips" for several.
/// 4. **Remove** the commit record, in the background.
///
/// That makes 2n decisions for n partitions. A single partition needs only
/// step 2. An attempt that writes nothing leaves no record and just unlocks.
///
/// A read-only transaction first tries without locks. It reads all registers with the rows, and then the registers again.
/// If none was locked and no commit count has changed, it has a snapshot after two round trips and no write.
///
/// A read needs an attempt after all if it is at a serial level and finds an open promise, or if it finds a cell expired that
/// expires after the register's *expiry mark*. The attempt raises the mark, and no later statement is evaluated at an earlier time.
/// An attempt on one partition that changes nothing and finds no open promise ends after the prepare. If the response to a failed
/// condition shows a row that the promises lack, one more round reads it with the register, which has to be unchanged.
///
/// On a table's only replica, a plain LWT takes just the partition lock. It comes here if the partition is queued for or watched,
/// or has an unfinished proposal. Each attempt first passes through that lock, so the two exclude each other while the mode changes.
///
/// # Groups
///
/// When a statement's turn comes, it takes along the waiting ones with the same tables, schema and levels: up to 256, with 256 KiB
/// of writes in 32 partitions. There is no timer. One attempt reads the union of their rows, and
/// evaluates each over the writes before it. With `stock = 1` and two of `UPDATE … SET stock = 0 IF stock = 1`, the first writes and
/// the second sees 0. Its response waits for the decision too, because the proposal may yet be void.
///
/// With a change feed, each statement keeps its own mutations and gets its own change time, in the order of evaluation, under one
/// hold. The commit record then has a list of mutations for each partition.
///
/// An error or a deadline ends only its own statement. If the attempt fails, the statements that are certainly not applied queue
/// again, each alone. Statements with a user-defined function or a trace always run alone.
///
/// # Forwarding
///
/// After a conflict, a coordinator forwards a partition's statements for as long as they meet others. The decision that applies
/// one also records its id and result in the *history* of its own home. If no response comes, the coordinator *takes it back*: it
/// runs the statement with the same id, and either finds the result or records the id, after which the preferred replica refuses it.
///
/// # Round trips
///
/// | round | home | other partitions |
/// |---|---|---|
/// | 1 | prepare and read | prepare and read |
/// | 2 | | propose the lock |
/// | 3 | propose the mutation and the record: the commit point | |
/// | 4 | commit | |
/// | 5, 6 | | propose the apply; commit it |
/// | 7 | propose the record's removal | |
///
/// Four shortcuts give this schedule. None changes what a register stores, so recovery ignores them.
///
/// - **The home is prepared with the locks.** Its proposal is accepted only if no later ballot was promised, so its rows
///   from round 1 are still current at the commit point. After a conflict the coordinator prepares it again.
/// - **A second decision needs no prepare.** Apply, confirm, unlock and removal use the *successor* of the ballot of the
///   lock or record ([io.helenus.engine.replication.paxos]). If that is refused, they start with a prepare.
/// - **Across data centres, the response follows round 3**, and one more round for each table that confirms. Reads by key
///   meet the locks and accepted proposals. For scans and backups, the coordinator first waits until a quorum of its own
///   data centre has the home's commit, and then *publishes* the other mutations to such quorums. A scan at `QUORUM` reads
///   a quorum of each data centre that responds. Without a local quorum, or with pending replicas, the coordinator waits
///   for quorums of all replicas.
/// - **A read of one partition takes one round** if all its rows came with the registers and the replicas' responses are
///   equal. An acceptor holds the partition lock until it has read the rows. Any later decision needs one of these
///   acceptors, so the one that read first has no later write. Each earlier write is on one of these acceptors.
///
/// A replica that writes a transactional partition twice in a row gets a standing promise and keeps the rows. Its next write is
/// evaluated on these and proposed at once. Any other decision in between makes the acceptors refuse it. The response still waits
/// for the commit on a quorum, of the local data centre if there are several, because scans, views and backups see only commits.
/// In one data centre with up to three replicas, an early commit makes that wait an fsync instead of a round trip.
///
/// # Conflicts
///
/// A coordinator queues its own transactions for each partition in the order of arrival. Among coordinators, a waiting
/// transaction polls the partition and so claims it with its start time; acceptors refuse younger ones meanwhile. A
/// transaction waits for a partition only while it holds none that sorts later, so there is no deadlock.
///
/// # Recovery
///
/// A lock or record has a *lease* of one second plus 20 ms per partition, or of twelve times the round that prepared a
/// lock if that is longer, up to five seconds. A transaction that has waited that long for it
/// recovers it. So does each acceptor, which checks every register a second after its last proposal. After a restart, after a
/// ring change and once an hour, a node that has ever had a transactional table scans `system.paxos` for registers to check.
///
/// Recovery makes a decision on the home. If the attempt's record is there, it takes steps 3 and 4. Otherwise it raises the
/// fence to the attempt's number, and removes the lock. A live coordinator that finds itself fenced starts a new attempt
/// with twice the lease, up to five seconds.
///
/// A coordinator that has not learned whether its commit was accepted repeats the decision. If the register is unchanged, it
/// proposes the same value. Otherwise the history, which has each coordinator's last commit for a minute, tells it the outcome.
/// The client gets `CAS_WRITE_UNKNOWN` only if the home's quorum is lost, or another data centre decides the partition at
/// `LOCAL_SERIAL` meanwhile.
///
/// A register that a replica cannot decode is reported once, and committed again from another replica's copy.
///
/// # Several tables
///
/// `DROP`, `TRUNCATE` and a restore end a table's incarnation at any time, and its registers may be lost with it. So each
/// table of a transaction stores the outcome itself, in its *table home*: its last partition in lock order. Locks and
/// records list these with the incarnations, the attempt's home first.
///
/// - Between steps 2 and 3, the coordinator **confirms** the commit in the other written tables, one after another. One
///   decision replaces the table home's lock with its mutation and a copy of the record. Only then is the commit *final*: no
///   other partition is written, no read by key sees the homes, and the client gets no acknowledgement before.
/// - Recovery visits the table homes in the same order. From the first record that it finds, it continues like the
///   coordinator. In a home without one, it raises the fence and removes the lock, so the commit cannot pass it later.
/// - Both skip an ended incarnation, although recovery uses a committed record that it can still read there. Storage
///   discards the mutations of an ended incarnation by their schema epoch.
///
/// A table home changes from locked to committed or aborted once, and every node passes it before the later homes and
/// all other partitions. So if any written table survives, all nodes leave its home with the same outcome.
///
/// A transaction that began below feature level 6 has no table homes. The record in a dropped table then still serves the other
/// tables, but is lost with its keyspace; a truncation is recognised by its time.
///
/// # Invariants
///
/// Those marked † are `assert`s, which the simulation runs.
///
/// - A lock is removed only by applying its attempt's record, after the attempt is fenced, or by its coordinator when that
///   will not commit with it. So all locks are held at the commit point, which lies between request and response.
/// - A record is removed only after every apply has been committed to a quorum. A lock without a record therefore belongs
///   to an attempt that has not committed.
/// - † A commit never replaces another attempt's lock or record.
/// - † A partition's write timestamps increase in the order of its statements, and exceed those of the rows that they write.
/// - † The expiry mark never goes back.
/// - † A forwarded statement is applied at most once.
/// - † A node has one attempt at a time on a partition, and so at most one standing promise.
/// - A held register has no TTL. A free one expires with the partition's Paxos state, and moves with it between nodes.
///
/// # Request tokens
///
/// A token adds a participant without rows to each table, whose key is a hash of the token and the table's incarnation.
/// The transaction's write to it is a receipt with the result. A retry finds a receipt, or waits for the lock of the
/// original. These participants are locked first, so a receipt exists only after a final commit.
///
/// A group locks up to 64 token registers concurrently, and its commit record has a receipt for each. A statement whose register already
/// has one is replayed or refused instead of evaluated. Two statements with one token never share a group. If only receipts are left
/// to apply, the response precedes them. A forwarded statement begins with `fe`, the token's hash and the request's fingerprint.
///
/// # Invocation ids
///
/// A token makes a write of one partition a transaction of two. An *invocation id* saves that. The decision on the statement's home
/// stores its receipt as an *expiring register*: a row of `system.paxos` whose key is derived from the id and has the home's token. The
/// row is an element of the proposal's mutations, so it costs no round or fsync, is on a quorum before the next decision, and moves with
/// the partition's Paxos state. Its TTL is ten minutes, and it outlasts a truncation. Every evaluation stores one, even without writes.
///
/// Two attempts of one call therefore meet on the home, in either order and through any node. The second reads the receipt at quorum,
/// and returns its result. The receipt names the attempt that has stored it, because two calls can have one id:
///
/// | the attempt's number is | it belongs to that call |
/// |---|---|
/// | higher, or unknown | always |
/// | the same | if it has the same signature |
/// | lower | if it was not signed later |
///
/// Otherwise it is evaluated, and its receipt replaces the other.
///
/// An attempt with the number 1 usually skips the read. A copy of it has its date, and a retry no earlier one. So it is new if it was signed
/// after all receipts of the partition, apart from the latest 32, which the register's `ReceiptFilter` lists. If a partition gets more
/// writes than that in a second, forwarding gives it one writer, whose `OwnReceipts` rule out the rest.
///
/// The home of several tables is written before the commit is final. So the token stores the result of such a transaction, and the
/// invocation id only that of a cancelled one.
///
/// Below feature level 11, the receipt goes into the home's register, where it has no signature and ends with the incarnation. Beyond 2 KiB,
/// the next write first copies these *inline receipts* to *overflow registers*, and leaves stubs for the latest 32 retries.
///
/// # Regions
///
/// A table's [io.helenus.engine.schema.options.DecisionScope] says which replicas are the acceptors. In a *regional* table, a
/// global table of the DynamoDB API, they are those of the coordinator's data centre, at `LOCAL_SERIAL`. Each region has its own
/// register for a partition and runs the protocol above as if it were alone. A commit goes to the region's replicas. Its mutation
/// alone goes to the other regions as a *remote write*, in the background, with hints and repair behind it. An item is one cell,
/// so the later timestamp wins the whole item; at equal timestamps a deletion wins, and then the greater value.
///
/// A remote write can arrive at any time, and at one replica after another:
///
/// | it meets | what happens |
/// |---|---|
/// | a lock, a promise or a receipt | Nothing. It has no Paxos state, and does not wait for locks. The partitions of a remote transaction arrive separately |
/// | a condition | The condition holds on what a local quorum had when it was read. A write that arrives later does not void the decision; the timestamps order the two |
/// | a consistent read | The read repairs its quorum before it responds, whatever `read_repair` says, so no later one goes back. Standing promises would keep older rows, and are not used |
/// | a local write | Its timestamp exceeds those in its quorum, so it supersedes all that the region has read, whatever the clocks are. A write that changes nothing is written too |
/// | an index | Each replica derives the updates from the winning cell, as for any write, and updates the view replicas of its own region. They commute ([io.helenus.engine.replication.view]) |
/// | a stream position | Nothing. The change keeps its region's mark, and enters this region's stream by a later local decision ([io.helenus.engine.replication.changefeed]) |
///
/// Paxos state never crosses a region. Streaming copies it within each data centre, a hint that is rerouted to all replicas
/// loses its commit marker, and an overdue proposal is repaired among the local replicas.
///
/// A transaction may mix tables of several scopes, and decides each partition in the scope of its table. Its lease then names its
/// region, and only nodes there recover it: to others, its regional registers would look free. They wait for its locks. If the
/// region leaves the keyspace, its regional tables count as ended incarnations, and any node recovers the rest.
///
/// A register has keys, writes and results of all tables of its transaction. So a transaction is refused if one of its acceptors is
/// in a data centre that a table's own replication excludes. A single-region table can share one with a global table that each region
/// decides, but not with one that is decided across regions.
///
/// A region that a global table is leaving refuses new statements, and finishes the others before its rows are streamed.
///
/// Regional and cluster-wide decisions of a table never overlap in time, because either would overwrite the other's register.
/// [io.helenus.engine.maintenance.activation] pauses the table between them. A statement checks the scope once it is queued,
/// and waits and is bound again if that is paused or has changed. Acceptors drop the requests of the other kind, which
/// stops a recovery that is still running.
///
/// # The format of a register
///
/// Integers are big-endian; `bytes` is a u32 length and the bytes; text is UTF-8.
///
/// | part | fields |
/// |---|---|
/// | state | u8 version (7 with a filter, 6 with inline receipts or a list of mutations, 5 with a region, 4 with different receipts in a record, 3 with a history, 2 with table homes, otherwise 1) · from version 3: u8 1 if plain, and history · i64 timestamp · i64 fence · i64 commits · u8 count · i64 nonces · receipt · holder · table homes |
/// | history | i64 expiry mark in s · i32 scope · i64 forgotten · u32 count · coordinators · from version 6: i64 overflow until · i64 untracked until, both in s · bytes inline receipts · from version 7: filter |
/// | filter | i64 timestamp · i64 writer · u32 date of others · u32 evicted date · u8 count · for each: 4 id · u32 date |
/// | expiring register | a state of version 1 whose receipt has this fingerprint: 8 id · i32 attempt number · i32 signature · u32 date |
/// | inline receipt | 16 id · u32 expiry in s · u8 0 for a first attempt, 1 for a retry, 2 for a stub · bytes result |
/// | coordinator | i64 run · i64 highest number · i64 nonce · i64 floor · u32 count · for each statement: i64 sequence · u8 0, or 1 and bytes result |
/// | table homes | from version 2: u32 count · for each: address · i64 incarnation |
/// | receipt | u8 0 for none, or 1 · bytes fingerprint · bytes result · i64 expiry in µs; or 2 for the same as the record's first |
/// | holder | u8 0 for none; 1 · lease · address of the home, for a lock; 2 · lease · record |
/// | lease | i64 attempt number · i64 nonce · bytes group · i64 metadata epoch · u32 milliseconds · from version 5: bytes region |
/// | record | i64 timestamp · i64 commit time in µs · u32 count · for each: address · bytes mutation · receipt · from version 3: u8 0, or 1 and history |
/// | address | bytes group: the keyspace, or from feature level 10 the id of a table with its own replication · 16 table id · bytes partition (token, length and key) |
///
/// # Threads
///
/// A statement blocks the virtual thread of its request, which drives its Paxos requests; groups, cleanup and recovery have virtual
/// threads of their own. An uncontended plain LWT or write of a DynamoDB item stays on its event loop, unless its table has a change
/// feed. Every wait ends when the node closes, or at the deadline:
/// `cas_contention_timeout` for a plain table and three times that otherwise, plus once that to resolve a proposal.
///
/// # Limits of the guarantees
///
/// - A page of a serial read is a snapshot, except with `IN` at `LOCAL_SERIAL` in a keyspace with several data centres.
/// - On a single node, a plain table keeps an expired cell expired across clock steps of up to ten minutes. A crash can
///   forget the last second.
/// - A range deletion supersedes future timestamps only in its first 1,000 rows, and in an LWT only in its first 128
///   KiB.
/// - A scan can see part of an aborted transaction, but only while the table is being dropped or truncated.
/// - If a regional coordinator dies after its commit and before it has sent or hinted the remote write, the other regions get that
///   only by the next repair.
/// - An invocation id has one receipt. After another call with that id, a copy of the earlier call's first attempt counts as a third.
/// - The receipts of a transaction on several tables are those of its token, and end when all these tables are truncated.
/// - A change of scope copies no receipts. A retry finds one only if its new quorum has a replica of the original commit.
/// - With `mixed_reads`, a repeated request token confirms only a `QUORUM`. In either mode, a token is refused if its
///   role has since gained or lost `UNMASK` for the result.
@NullMarked
package io.helenus.engine.replication.transaction;

import org.jspecify.annotations.NullMarked;
