/// The change feeds of global tables. Each region has its own feed, which needs no other region. It shows the region's own writes at
/// once, and those of the other regions when the *relay* has logged them again under a time of this region.
///
/// | class | job |
/// |---|---|
/// | `ChangeRelay` | the entry point: assigns the lanes to the nodes of a region, and runs this node's |
/// | `FeedLane`, `LaneRelay` | a quarter of a table's tokens; its loop, positions and checkpoint |
/// | `PageExchange`, `ChangePage` | pull the changes that another region has made |
/// | `PageRelay`, `RelayTransaction`, `RemoteChange` | log them in this region |
/// | `ExpiryDeletion` | what the regions agree on when an item expires |
/// | `BookkeepingRows` | reads and writes the log rows that are not changes |
///
/// `node.maintenance.NodeRegions` starts it. Lanes and the requests of other regions run on virtual threads, and block.
///
/// # One log, a feed for each region
///
/// A change of a regional table has the *tag* of its coordinator's region ([io.helenus.engine.storage.changefeed.RegionTag]). Its log row
/// is replicated, hinted and repaired everywhere, but a feed shows only the rows with its own tag or with none. So **a late write does
/// nothing to a position**: the row that a hint or a repair brings is not part of the feed, whatever its time.
///
/// Holds, horizons and reads use the quorums of the region, and a drain reaches only its nodes. Such a horizon raises a second fence,
/// which fails only the region's own tagged writes. The usual fence would fail the writes that other regions have in flight for other
/// tables. [io.helenus.engine.replication.changefeed.capture.FeedScope] chooses tags and levels.
///
/// # The relay
///
/// 1. A lane requests a page from a node of the source region. That node finds its region's horizon, and reads the changes that the
///    region has made itself. So the relay misses nothing, and depends on neither hints nor repair.
/// 2. The lane writes each change again in a transaction of its own region, with the original timestamp, the local tag and a new
///    change time. That time follows every horizon so far, so every consumer still has the change ahead of it.
/// 3. The lane stores its position in the source's feed as a checkpoint.
///
/// **A row never goes back in a feed.** The partition's register has the highest timestamp that this region has logged there. A change with
/// a higher one is logged. Of any other change, only the rows are logged that still have its value. Whatever has superseded
/// the others is in the feed already or will be relayed, so the last record of each row shows the version on which the regions converge.
///
/// For example, region A writes `x = 1` at 10 and `x = 2` at 30 during a cut, and B writes `x = 3` at 20. A's feed has 1 and 2: the
/// register is at 30, and 3 loses against the row. B's has 3 and 2.
///
/// A write that changes nothing in its own region has no DynamoDB record there, but can replace a concurrent write elsewhere. If the
/// register is past the version that the write had seen, it is relayed without a preimage, and such a change always gives a record.
///
/// # Expiry
///
/// The tombstone of an expired item has the timestamp of the expired version, so every later write wins, in any region. During a cut
/// both regions may delete that version. A region's own deletion and the relay of another's have the same request token, so its feed
/// has one of them.
///
/// # Positions and the change of scope
///
/// A position from before a table became global stays valid in every region: the activation repairs the log, so each region has all
/// untagged changes. Reads use `EACH_QUORUM` meanwhile. A later position is valid only in its region, and another region rejects it. It
/// stays valid there after the table has returned to the cluster's scope. The relay then finishes the tagged changes, and ends. New
/// changes have no tag, so the feeds are equal again once the tagged ones have expired.
///
/// `SELECT … FROM CHANGES OF` reads the same feed as the DynamoDB stream of the coordinator's region. Every level means
/// `LOCAL_QUORUM`. A relayed change has its original `write_timestamp()` and no transaction id. Another region's `truncate` arrives
/// late, so a `load` event follows it.
///
/// When a region leaves the table, the others relay its remaining changes from their own copies of the log, in any scope. A region
/// that is added later gets the log but no registers. Its feed may then have untagged changes that supersede some which it has yet to
/// relay. So its lanes raise the timestamp floor while it is streamed, and older changes are logged only if their rows are current.
///
/// # A failover
///
/// The local copy of a failed-over region's log lacks the changes that never arrived. So a lane keeps its progress in that copy only
/// in memory, and its checkpoint keeps the last position that the region itself has served. The failback adds the region's log rows
/// to the log ([io.helenus.engine.maintenance.failover]), and the lane resumes from that position once the region has its replicas
/// again. The few changes that it has taken from the copy are relayed twice, if their rows still have their values.
///
/// The returning region has its own feed and checkpoints back, but not its registers. A *timestamp floor* stands in for them: the
/// highest timestamp in its old tables. It is a checkpoint row of each lane, under the complement of the region's tag.
///
/// # Limits
///
/// - A relayed change is left out if its row has been overwritten, and this region has logged a later write in its partition.
/// - A row's latest value can be logged twice: after a failure, while two nodes run a lane, or if two regions have written it.
/// - A relayed preimage is that of the source region. After concurrent writes it differs from the row's previous record.
/// - A change that is not relayed within the feed's retention and `gc_grace_seconds` is lost to the feed. Consumers then get the `load`
///   event of a clock rewind, which is `TrimmedDataAccessException` in a DynamoDB stream, even if the source was idle.
/// - A region that is cut off when the feed is enabled logs nothing until it learns of that.
/// - A write costs one more transaction in each other region, and every replica stores a log row for each region. Four nodes of a
///   region coordinate these for a table. An idle lane sends one request a second to each source.
///
/// # `RELAY_CHANGES`
///
/// Integers are big-endian. The failure code is 256.
///
/// | part | fields |
/// |---|---|
/// | request | u128 table id · u128 log id · u8 lane · i64 least change time |
/// | response | for each change: i64 time · i64 origin · i32 index · u32 n, n the value of its log row; then i64 next time · u8 end |
/// | end | 0 the page is full, 1 at a horizon in the past, 2 at the present, 3 at the present and the table is no longer global |
@NullMarked
package io.helenus.engine.replication.relay;

import org.jspecify.annotations.NullMarked;
