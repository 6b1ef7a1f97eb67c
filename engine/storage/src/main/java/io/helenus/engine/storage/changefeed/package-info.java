/// The change log: the hidden table in which a table with a change feed records its writes, and the formats of its
/// rows. [io.helenus.engine.replication.changefeed.capture] decides what is a change; `SELECT … FROM CHANGES OF` reads the log.
///
/// | class | purpose |
/// |---|---|
/// | `ChangeMark` | the trailer by which a coordinator declares a mutation to be a change |
/// | `ChangeLogWriter` | turns a marked mutation into its log row, when storage writes it |
/// | `ChangeStreams` | the keys of the log |
/// | `ChangeId` | a change's identity and its position in the feed's order |
/// | `ChangeKind` | a write, or an event that concerns the whole table |
/// | `ChangeRecord` | reads a log row |
/// | `RegionTag` | names the region of a global table's change ([io.helenus.engine.replication.relay]) |
/// | `QuietPeriodRow`, `RelayCheckpointRow`, `AuditRow`, `BookkeepingCell` | the rows that are not changes |
///
/// Called on any thread; nothing blocks or keeps state. [io.helenus.engine.schema.ChangeLogTable] defines the table.
///
/// # From a write to a log row
///
/// The mark is part of the mutation's bytes, so it travels wherever they do: to the replicas, and into hints, the
/// batchlog and Paxos proposals. Storage removes it and writes the mutation and its log row as one commit log record. The
/// row depends only on those bytes, so the replicas' copies are equal and a replay overwrites the row with itself.
/// Mutations that are built from stored rows (read repair, anti-entropy repair, view updates) have no mark. The log is
/// repaired, streamed and cleaned up like any table. Its rows expire by TTL, and time-window compaction drops
/// the expired SSTables unread.
///
/// # Streams
///
/// The ring is cut into 16 *buckets* by the top four bits of the token. A *stream* is one partition of the log, with its
/// rows in the order of their ids. A change goes to a stream in the bucket of its partition, at or after the partition's
/// token, that has the same replicas at the time of the write: the bucket's last token if possible, and otherwise the last
/// token of the partition's ring range.
///
/// A ring change therefore needs no bookkeeping. Old streams move with their tokens, new changes go to new streams, and a
/// reader finds all of them by skipping from one partition to the next. It merges them by id and drops equal ids, because
/// an event is in every bucket, and a mutation that is replayed after a ring change may be in two streams.
///
/// # Formats
///
/// Integers are big-endian. The mark is the last operation of a mutation ([io.helenus.engine.storage.mutation]):
///
/// | field | type | meaning |
/// |---|---|---|
/// | code | u8 | 3 |
/// | stream | i64 | the token of the stream |
/// | time, origin, index | i64, i64, i32 | the `ChangeId`; the time is 0 until the coordinator has stamped it |
/// | kind | u8 | 0 write, 1 truncation, 2 load (with index 1 after a clock rewind, 2 after a late truncation); an event's mutation has no other operation |
/// | flags | u8 | which of the following are present: 8, 1, 2, 4, and 64 or 128; 16 if the change is relayed, and 32 if it is audited |
/// | region | i64 | its tag; from feature level 9 |
/// | transaction | u128, i32 | its id, and the number of its changes in all tables |
/// | preimage | i32 n, n | a mutation with the live entries that the written rows had before, in order |
/// | postimage | i32 n, n | the same after the write |
/// | audience | i64 | with 64 the only one that sees the change, with 128 one that needs no audit; these flags and 32 from feature level 11 |
///
/// If the table records only postimages, the preimage has the keys of the rows that a range or partition deletion removes:
/// row entries with a deletion, a liveness of the same timestamp, and no cells.
///
/// A log row has the id as its clustering, and one cell, whose timestamp is the change time and which expires:
///
/// | field | type | meaning |
/// |---|---|---|
/// | version | u8 | 3 with a region, otherwise 1 |
/// | delta | i32 n, n | the mutation without its mark |
/// | details | | the mark from `kind` on |
///
/// A row of version 2 is a `QuietPeriodRow`, which DynamoDB streams write from feature level 8. Its cell has only the version. Its
/// clustering is the period's negated end, and the time and ordinal of its start. Reads of changes begin at time 0, after these rows.
/// Version 4 adds the i64 tag of the region for which the period holds.
///
/// A row of version 5 is a `RelayCheckpointRow`, the only kind that is overwritten. Its clustering is -1, the tag of the relaying region and 0. After
/// the version, its cell has for each source region: i64 tag · i64 next change time · i64 time before which no change is owed. Versions 3 to 5
/// need feature level 9.
///
/// A row of version 6 is an `AuditRow`, from feature level 11. Its cell has only the version. Its clustering is the negated time of a change, its
/// origin XOR a subject, and its index. The subject is the XOR of the halves of a host id if the change is late on that replica, and the
/// tag of an audience if it has been delivered to that: 0 all consumers, -1 `QUORUM`, -2 `EACH_QUORUM`, or a region's.
@NullMarked
package io.helenus.engine.storage.changefeed;

import org.jspecify.annotations.NullMarked;
