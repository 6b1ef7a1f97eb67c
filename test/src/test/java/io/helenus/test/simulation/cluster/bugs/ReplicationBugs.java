package io.helenus.test.simulation.cluster.bugs;

import java.util.List;

/// Bugs in reads, writes, hints, counters and batches.
final class ReplicationBugs {
    private static final String DIVERGENT =
            "plain three-replicas lossy-writes no-hints !auto-repair";
    private static final String NO_OUTAGE =
            "!crash !power-loss !restart !long-outage !bootstrap !decommission !replication";

    static final List<KnownBug> ALL =
            List.of(
                    KnownBug.of(
                            "half of the replicas are a quorum",
                            6_000_000_584L,
                            DIVERGENT + " hot-rows",
                            "cluster/placement/ReplicaCounts.java",
                            "case QUORUM, SERIAL -> total / 2 + 1;",
                            "case QUORUM, SERIAL -> Math.max(1, total / 2);"),
                    KnownBug.of(
                            "a write is acknowledged while its sync runs",
                            5_000_015_252L,
                            "plain power-loss synced-commit-log one-replica",
                            "storage/PendingRecord.java",
                            "log.commitLog().whenDurable(position, this);",
                            "log.sync(); returnHome();",
                            "storage/PendingRecord.java",
                            "|| log.commitLog().isDurable(position)",
                            "|| true"),
                    KnownBug.of(
                            "an acknowledgement counts twice",
                            5_000_000_424L,
                            DIVERGENT + " hot-rows",
                            "replication/write/WriteRound.java",
                            "acknowledgements++;",
                            "acknowledgements += 2;"),
                    KnownBug.of(
                            "a replica omits rows that differ from the hash",
                            5_000_000_424L,
                            DIVERGENT + " hot-rows",
                            "replication/replica/ConditionalResponses.java",
                            "hash == coordinatorHash",
                            "(hash & 3) == (coordinatorHash & 3)"),
                    KnownBug.of(
                            "a short read is not continued",
                            6_000_011_087L,
                            DIVERGENT + " hot-rows",
                            "replication/read/ReplicaReadMerger.java",
                            "byte[] rest = answers.get(i).rest(section);",
                            "byte[] rest = null;"),
                    KnownBug.of(
                            "a response cut at the limit is marked complete",
                            6_000_011_087L,
                            DIVERGENT + " hot-rows",
                            "replication/replica/protocol/ReadResponseWriter.java",
                            "if (isWhole) {",
                            "if (isWhole || rows >= rowsMax) {"),
                    KnownBug.of(
                            "the merge passes the end of a short read",
                            5_000_436_201L,
                            DIVERGENT + " hot-rows many-deletions",
                            "replication/read/ReplicaReadMerger.java",
                            "end == null || current.precedes(",
                            "end == null || java.util.Arrays.equals(end, 0, end.length,"
                                    + " current.keyArray(), current.keyOffset(),"
                                    + " current.keyOffset() + current.keyLength()) || current.precedes("),
                    KnownBug.of(
                            "a read repair goes to the wrong replica",
                            6_000_008_711L,
                            DIVERGENT + " final-read-repair",
                            "replication/read/ReplicaDiff.java",
                            "new Side(result.from().get(i),",
                            "new Side(result.from().getFirst(),"),
                    KnownBug.of(
                            "a read repair omits range tombstones",
                            6_000_064_094L,
                            DIVERGENT + " final-read-repair many-deletions",
                            "replication/read/ReplicaDiff.java",
                            "if (!known.found.contains(deletion)) {",
                            "if (known.found.size() > all.found.size()) {"),
                    KnownBug.of(
                            "a read does not wait for its read repair",
                            5_000_012_835L,
                            DIVERGENT + " hot-rows",
                            "replication/read/BlockingReadRepair.java",
                            "awaitShares(); } finally { ticket.end(); } if (stored() < required) {",
                            "} finally { ticket.end(); } if (required < 0) {"),
                    KnownBug.of(
                            "some failed writes leave no hint",
                            5_000_002_213L,
                            NO_OUTAGE
                                    + " plain three-replicas lossy-writes !no-hints !short-hint-window !short-grace",
                            "replication/write/WriteRound.java",
                            "needsHint(node, failure, type) && client.keep(",
                            "needsHint(node, failure, type) && failure != null && client.keep("),
                    KnownBug.of(
                            "a hint outlives the truncation of its table",
                            6_000_036_304L,
                            "batches three-replicas lossy-writes truncate !no-hints",
                            "storage/incarnation/Incarnation.java",
                            "least != 0",
                            "least < 0"),
                    KnownBug.of(
                            "a counter update that timed out is sent again",
                            6_000_000_086L,
                            "counters spare-nodes lost-messages",
                            "replication/counter/ReplicatedCounterWrites.java",
                            "if (!isUnapplied || !passToNext()) {",
                            """
                            if (said == null) {
                                calls.add(leader, payload, this);
                            } else if (!isUnapplied || !passToNext()) {
                            """),
                    KnownBug.of(
                            "a counter lock is released before the write",
                            6_000_000_072L,
                            "counters synced-commit-log",
                            "replication/counter/CounterLeader.java",
                            "if (isDone) { turn.end();",
                            "if (turn != null) { turn.end();"),
                    KnownBug.of(
                            "a counter is replicated before the leader stores it",
                            6_000_006_556L,
                            "counters three-replicas full-disk",
                            "replication/write/WriteRound.java",
                            "} else if (type == WriteType.COUNTER) {",
                            "} else if (type == WriteType.CAS) {"),
                    KnownBug.of(
                            "batchlog entries on disk are not replayed",
                            6_000_014_027L,
                            "batches lossy-writes crash three-replicas",
                            "replication/batchlog/Batchlog.java",
                            "open.putIfAbsent(",
                            "open.getOrDefault("),
                    KnownBug.of(
                            "a due batchlog entry does not start a replay",
                            6_000_001_056L,
                            "batches lossy-writes three-replicas",
                            "replication/batchlog/Batchlog.java",
                            "&& (scanNanos - now <= 0 || hasDue(now))",
                            "&& scanNanos - now <= 0"),
                    KnownBug.of(
                            "a failed batchlog deletion is not retried",
                            6_000_014_516L,
                            "batches full-disk three-replicas lossy-writes !crash !power-loss",
                            "replication/batchlog/Batchlog.java",
                            "end = new Forgetting(callback);",
                            "end = callback;"),
                    KnownBug.of(
                            "one full disk fails quorum reads",
                            6_000_002_145L,
                            "plain hot-rows three-replicas full-disk !lossy-writes !lost-messages !late-messages",
                            "replication/read/BlockingReadRepair.java",
                            "substitutes.add(replicas.get(i));",
                            ""),
                    KnownBug.of(
                            "one full disk fails counter updates",
                            6_000_008_035L,
                            "counters three-replicas full-disk !lossy-writes !lost-messages !late-messages",
                            "replication/write/CounterLeaderWrite.java",
                            "round.listener.declined();",
                            ""),
                    KnownBug.of(
                            "one full disk fails logged batches",
                            6_000_005_017L,
                            "batches three-replicas full-disk !lossy-writes !lost-messages !late-messages",
                            "replication/batchlog/LoggedBatchWriter.java",
                            "failure.reason() == RequestFailure.Reason.TIMEOUT ||",
                            "failure.reason() != RequestFailure.Reason.UNREACHABLE && failure.reason() != RequestFailure.Reason.CONNECTION_LOST ||"),
                    KnownBug.of(
                            "writes fail when the forwarder of a remote data centre stops",
                            5_000_332_499L,
                            NO_OUTAGE
                                    + " plain data-centres three-replicas pause !lossy-writes !lost-messages !late-messages",
                            "cluster/messaging/ForwardedRequest.java",
                            "silent.add(i);",
                            ""));

    private ReplicationBugs() {}
}
