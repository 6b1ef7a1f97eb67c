/// The audit of change feeds: every change that a replica stores reaches the consumers, whatever became of its write.
///
/// A consumer reads a quorum, and never goes back. So it gets a change if a quorum has stored that *in time*, before the consumer's
/// read. That holds for an acknowledged write at `QUORUM`, but not for one that was acknowledged at `ONE` or `ANY`, has timed out, or
/// whose coordinator has died. Hints and repair then bring the change *late*. Each replica finds such changes among its own, and
/// one of them logs the change again under a new time, as [io.helenus.engine.replication.relay] does for another region's.
///
/// | class | job |
/// |---|---|
/// | `ChangeAudit` | the entry point: runs a round each second while there is work |
/// | `ChangeIntake` | sees each audited change that the replica stores, and notes the late ones |
/// | `RecentChanges` | digests of the timely changes, by stream and second |
/// | `Spans` | the times whose changes have to be compared one by one |
/// | `AuditRound`, `PageAudit`, `ChangeStatus` | compare the digests, and then the changes, with those of the other replicas |
/// | `LateDelivery` | logs a change again |
/// | `AuditedFeed`, `LocalLog`, `AuditMessages` | the table, this node's copy of its log, and the requests |
///
/// `ReplicaWriter` calls the intake on any thread. Rounds run one at a time on the coordinator's executor, and block.
///
/// # Which changes are audited
///
/// The coordinator sets a flag in the change's mark, from feature level 11. It omits the flag if the table has no other replica or is
/// a global table. An LWT or a transaction has a hold on a quorum, and an event is repeated until a quorum has it, so these are audited
/// only in a table with several data centres, for the consumers that read other quorums
/// ([io.helenus.engine.replication.changefeed.capture.Audience]).
///
/// # Late changes
///
/// A change is late on a replica if that does not have it yet, and a consumer has read the log past its time there. After a restart
/// or a ring change, all earlier times count as read. The replica then writes a *note* with its host id into the log, before the
/// change. It never notes a write that it acknowledges to a client. So a change that a quorum has acknowledged is late on no quorum,
/// and appears once.
///
/// # A round
///
/// 1. The replica requests the digests of the seconds that have had no new change for a round. If enough replicas have the same, all
///    these changes are on a quorum in time. Without failures, that is all.
/// 2. Otherwise it reads its changes of those seconds, and asks each replica whether they are absent, timely or late there.
/// 3. It copies a change that is in doubt, with its write, to the replicas that lack it, and asks again.
/// 4. If a change is late on a quorum of an audience, the first of those replicas delivers it
///    ([io.helenus.engine.replication.changefeed.capture.LateChange]), and writes a note that it has. The new change is audited too.
/// 5. What depends on a replica that is down, or on another deliverer, is compared again later.
///
/// A checkpoint ([io.helenus.engine.replication.changefeed.horizon.AuditCheckpoint]) is stored below the oldest unfinished change, and is
/// lowered before an older change is stored. A restart compares everything after it. Streamed changes count as timely, so a node
/// has its sources run a round first.
///
/// For example, A is cut off and acknowledges `x = 1` at `ONE`, while a consumer reads B and C past its time. After the cut, hints or
/// step 3 bring the change to B and C, which both note it. B reads the row, finds `x = 1` current, and logs it at the present.
///
/// # Limits
///
/// - A change that no quorum has acknowledged can appear twice: a consumer may have read the one replica that had it in time.
/// - A change is not delivered after the feed's retention.
/// - If the only replica with a change loses its disk within seconds, after a read repair has copied the row, the change is lost.
///
/// # `CHANGE_AUDIT`
///
/// Integers are big-endian, and a list extends to the end. The failure code is 256.
///
/// | u8 kind | request | response |
/// |---|---|---|
/// | 0, digests | (i64 change time >> 20 · u128 log id · i64 stream)… | i64 digest… |
/// | 1, status | u128 log id · i64 stream · u8 n · n i64 audiences · (i64 time · i64 origin · i32 index)… | varint…: 1 absent, 2 timely, 3 late; plus 4 << i if delivered to audience i |
/// | 2, audit a span | u128 log id · i64 first time · i64 last time | empty |
/// | 3, run a round | empty | empty, after the round |
@NullMarked
package io.helenus.engine.replication.changefeed.audit;

import org.jspecify.annotations.NullMarked;
