package io.helenus.test.simulation.cluster.bugs;

import java.util.List;

/// Bugs that show after a crash or a power loss.
final class RecoveryBugs {
    static final List<KnownBug> ALL =
            List.of(
                    KnownBug.of(
                            "a counter shard continues after a power loss",
                            1,
                            "counters power-loss !synced-commit-log",
                            "replication/CoordinatorComponents.java",
                            "environment.counterShard()",
                            "environment.hostId()"));

    private RecoveryBugs() {}
}
