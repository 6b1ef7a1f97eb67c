/// Random scenarios of change feeds, on the cluster and faults of [io.helenus.test.simulation.data].
///
/// | class | role |
/// |---|---|
/// | `FeedScenario` | one run: clients and consumers under faults, then the final checks |
/// | `FeedFaults` | faults aimed at the feed: large clock steps, delayed writes, coordinators that die after a decision |
/// | `PlainWriters` | inserts, updates, deletions and batches, each repeated until it is acknowledged |
/// | `SequenceWriters` | LWTs or transactions that count the versions of partitions |
/// | `FeedConsumer`, `Change` | polls a token range of a feed through any node, and resumes from its last position |
///
/// # Invariants
///
/// - A consumer gets no change twice, and gets every acknowledged write.
/// - A write that began after another one to its partition was acknowledged comes later.
/// - Replaying what the consumers got into an empty table gives the source table.
/// - The feed has exactly the LWTs and transactions that were applied, in their serial order, whatever their clients heard.
/// - A transaction's changes are adjacent, and no horizon falls between them.
/// - Without faults, no write is fenced, and a poll covers every write that was acknowledged before it.
/// - No hold remains in the end.
@NullMarked
package io.helenus.test.simulation.data.feed;

import org.jspecify.annotations.NullMarked;
