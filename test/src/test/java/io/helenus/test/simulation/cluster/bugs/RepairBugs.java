package io.helenus.test.simulation.cluster.bugs;

import java.util.List;

/// Bugs in anti-entropy repair and in the purging of tombstones.
final class RepairBugs {
    private static final String DIVERGENT =
            "plain three-replicas lossy-writes no-hints !final-read-repair";
    private static final String OLD_TOMBSTONES =
            "plain three-replicas !hot-rows many-deletions short-grace long-outage";

    static final List<KnownBug> ALL =
            List.of(
                    KnownBug.of(
                            "compaction purges unverified tombstones",
                            5_000_031_424L,
                            OLD_TOMBSTONES + " no-hints",
                            "compaction/merge/Purge.java",
                            "verified.verifiedBefore(RowKeys.token(key, keyOffset))",
                            "Long.MAX_VALUE"),
                    KnownBug.of(
                            "a compaction's output counts as verified",
                            100677,
                            OLD_TOMBSTONES + " auto-repair",
                            "storage/lifecycle/Arrivals.java",
                            "return new Arrivals(kept, first);",
                            "return new Arrivals(List.of(new Entry(0, 0)));"),
                    KnownBug.of(
                            "a read does not ask for old tombstones",
                            5_000_369_016L,
                            OLD_TOMBSTONES + " !auto-repair final-read-repair",
                            "replication/read/ReplicaReads.java",
                            "!result.request().grace().isEndless()",
                            "false"),
                    KnownBug.of(
                            "repair does not copy old tombstones",
                            100035,
                            OLD_TOMBSTONES + " !final-read-repair",
                            "replication/sync/RowExchange.java",
                            "GracePeriod.OF_SYNC",
                            "new GracePeriod(calls.nowSeconds(), 6)"),
                    KnownBug.of(
                            "hashes ignore values",
                            100253,
                            DIVERGENT + " !hot-rows",
                            "maintenance/repair/merkle/PageScanner.java",
                            "hasher.ofValue(hash, value, offset, length)",
                            "hash"),
                    KnownBug.of(
                            "the descent skips the last child",
                            100253,
                            DIVERGENT + " !hot-rows",
                            "maintenance/repair/merkle/TreeDescent.java",
                            "for (int i = 0; i < RowTree.FANOUT; i++) {",
                            "for (int i = 0; i < RowTree.FANOUT - 1; i++) {"),
                    KnownBug.of(
                            "incremental repair overlooks new SSTables",
                            108695,
                            DIVERGENT + " !hot-rows auto-repair flush",
                            "storage/verification/ChangedTokens.java",
                            "range.lacks(sstable)",
                            "false"),
                    KnownBug.of(
                            "missed writes cause no repair",
                            100025,
                            "plain three-replicas final-outage !short-grace",
                            "maintenance/repair/AutoRepair.java",
                            "hasMissedWrites = true;",
                            "hasMissedWrites = false;"),
                    KnownBug.of(
                            "verification never advances",
                            100013,
                            "plain three-replicas final-purge",
                            "storage/verification/TableVerification.java",
                            "return new Mark(table.lastArrival(),",
                            "return new Mark(0,"));

    private RepairBugs() {}
}
