package io.helenus.test.simulation.cluster.bugs;

import java.util.List;

/// Bugs in reads, writes, hints, counters and batches.
final class ReplicationBugs {
    static final List<KnownBug> ALL =
            List.of(
                    KnownBug.of(
                            "half of the replicas are a quorum",
                            1,
                            "plain lost-messages",
                            "cluster/placement/ReplicaCounts.java",
                            "case QUORUM, SERIAL -> total / 2 + 1;",
                            "case QUORUM, SERIAL -> Math.max(1, total / 2);"));

    private ReplicationBugs() {}
}
