package io.helenus.test.simulation.cluster.bugs;

import java.util.List;

/// Bugs in change feeds.
final class FeedBugs {
    /// Other workloads and costly features only make the search slower.
    private static final String ALONE =
            " !plain !counters !batches !lwt !transactions !siblings !procedure !object-store !long-outage !shared-key !separate-keys";

    static final List<KnownBug> ALL =
            List.of(
                    KnownBug.of(
                            "a write is in neither the snapshot nor the feed",
                            5_000_000_198L,
                            "enable-feed",
                            "query/changefeed/ChangeQueries.java",
                            "reader.fence(plan.base(), request.consistency, horizon);",
                            ";",
                            "replication/changefeed/horizon/ChangeOrder.java",
                            "snapshots.isFenced(current) || mayHaveMissedFence",
                            "false"),
                    KnownBug.of(
                            "a coordinator does not read the replicas' clocks",
                            6_000_001_757L,
                            "feed clock-jitter",
                            "replication/changefeed/horizon/StampedWrites.java",
                            "quorums.areMetByThisNode()",
                            "quorums != null"),
                    KnownBug.of(
                            "a replica's clock ignores the changes that it stores",
                            6_000_000_393L,
                            "feed clock-jitter",
                            "replication/changefeed/horizon/ReplicaFence.java",
                            "clock.observe(time);",
                            "clock.observe(0);"),
                    KnownBug.of(
                            "a late change is not delivered",
                            8_300_000_000L,
                            "feed overtaken-writes" + ALONE,
                            "replication/changefeed/audit/LateDelivery.java",
                            "if (change != null) {",
                            "if (change != null && change.length() == 0) {"),
                    KnownBug.of(
                            "a committed TRUNCATE never reaches the feed",
                            5_000_000_287L,
                            "feed interrupted-truncate",
                            "cluster/ClusterEdit.java",
                            "oweEvent(Obligation.Kind.TRUNCATE_EVENT, schema.table(keyspace, table));",
                            ";"),
                    KnownBug.of(
                            "the horizon passes a hold",
                            6_000_000_082L,
                            "serialfeed coordinator-crash" + ALONE,
                            "replication/changefeed/horizon/Holds.java",
                            "Math.min(allowed, each.entry.floor())",
                            "Math.min(allowed, until)"),
                    KnownBug.of(
                            "an overdue hold is dropped without finishing its LWT",
                            6_000_002_204L,
                            "serialfeed !feed-transactions coordinator-crash" + ALONE,
                            "replication/transaction/AttemptChanges.java",
                            "!table.hasEnded()",
                            "!table.hasEnded() && subject.length == 0"),
                    KnownBug.of(
                            "an overdue hold is dropped without finishing its transaction",
                            21947,
                            "feed-transactions coordinator-crash three-replicas few-nodes !feed"
                                    + ALONE,
                            "replication/transaction/AttemptChanges.java",
                            "instanceof Lock held)",
                            "instanceof Lock held && subject.length == 0)"));

    private FeedBugs() {}
}
