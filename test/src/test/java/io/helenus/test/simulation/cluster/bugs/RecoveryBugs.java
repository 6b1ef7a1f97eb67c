package io.helenus.test.simulation.cluster.bugs;

import java.util.List;

/// Bugs that show after a crash or a power loss.
final class RecoveryBugs {
    static final List<KnownBug> ALL =
            List.of(
                    KnownBug.of(
                            "a counter shard continues after a power loss",
                            5_000_769_011L,
                            "counters power-loss !synced-commit-log no-hints three-replicas !procedure !plain !batches !lwt !transactions !serialfeed !object-store",
                            "replication/replica/IncrementResolver.java",
                            "clock.shards.shardOf(table, reader.token())",
                            "1"),
                    KnownBug.of(
                            "a counter shard continues in a range that was lost",
                            6_000_291_111L,
                            "counters lasting-full-disk full-node-leaves three-replicas no-hints",
                            "storage/verification/TableVerification.java",
                            "losses = lost;",
                            ""),
                    KnownBug.of(
                            "a counter shard continues from an old directory",
                            6_000_161_294L,
                            "counters vm-rollback stopped-vm three-replicas",
                            "replication/counter/OwnShards.java",
                            "tables.clear();",
                            "",
                            "server/automation/RollbackRecovery.java",
                            "table.verification().lapse();",
                            "",
                            "maintenance/streaming/TableFetch.java",
                            "if (left.isEmpty()) {",
                            "if (left.isEmpty() || method == FetchCause.Method.ROWS) {"),
                    KnownBug.of(
                            "a rollback goes unnoticed",
                            6_000_161_294L,
                            "counters vm-rollback stopped-vm three-replicas",
                            "cluster/lineage/Lineage.java",
                            "seen.sequence() <= floor",
                            "seen.sequence() >= 0"),
                    KnownBug.of(
                            "a second cluster keeps serving",
                            6_000_005_464L,
                            "wiped-seed three-replicas",
                            "cluster/identity/AddressClaims.java",
                            "if (!mustStop(own, from, claim))",
                            "if (claim != null)"));

    private RecoveryBugs() {}
}
