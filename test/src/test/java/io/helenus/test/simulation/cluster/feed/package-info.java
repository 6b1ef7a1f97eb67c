/// Change feeds (`tools/manual/cql/change-feed.md`).
///
/// | class | role |
/// |---|---|
/// | `FeedWorkload` | a table with a feed and its consumers |
/// | `PlainFeedWorkload`, `PlainFeedChecker` | inserts, updates, deletions and batches |
/// | `SerialFeedWorkload`, `SerialFeedChecker` | LWTs and transactions, each of which records its predecessor |
/// | `FeedConsumer`, `Change` | polls a token range through any node, and resumes from its last position |
/// | `FeedChecker` | checks what a consumer has received since it last started again |
/// | `FeedFaults` | unsteady clocks, writes that a horizon overtakes, and coordinators that die after a decision |
///
/// # Invariants
///
/// - A consumer receives every write that a quorum has acknowledged once and as it was written, unless its snapshot has the write.
/// - A write or a `TRUNCATE` that began after another one to its partition was acknowledged comes later.
/// - The feed has exactly the LWTs and transactions that were applied, in their serial order, whatever the responses were.
/// - A transaction's changes are adjacent, and no horizon falls between them.
/// - Without faults, no write is fenced, and a poll returns every write that was acknowledged before it.
/// - A copy that applies the feed equals the table without a scan: after writes at any level, writes that have failed, and a `TRUNCATE` whose
///   coordinator has died.
/// - Without faults, no change is delivered late or twice. In the end, every replica has finished its audit.
/// - No hold remains in the end.
@NullMarked
package io.helenus.test.simulation.cluster.feed;

import org.jspecify.annotations.NullMarked;
