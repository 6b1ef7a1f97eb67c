package io.helenus.test.simulation.cluster.bugs;

import java.util.List;

/// Bugs around replicas that cannot write, and operations that cannot finish.
public final class HealthBugs {
    static final List<KnownBug> ALL =
            List.of(
                    KnownBug.of(
                            "a stop permit ignores a full replica",
                            5_000_002_555L,
                            "lasting-full-disk three-replicas !spare-nodes",
                            "maintenance/availability/StopPermits.java",
                            "requireQuorums(state, check, Capability.TAKE_WRITES);",
                            ""),
                    KnownBug.of(
                            "a hint that a full replica rejects is dropped",
                            5_000_501_355L,
                            "lasting-full-disk sloppy-quorum one-replica spare-nodes hints-for-full-node plain !no-hints !short-grace",
                            "replication/hints/HintReplay.java",
                            "&& defer(page)",
                            ""),
                    KnownBug.of(
                            "a stalled balancing never backs out",
                            9771,
                            "auto-balance stuck-balancing !node-overtakes-balancing",
                            "maintenance/topology/BalancingWatch.java",
                            "String cause = cause(state, isDriver);",
                            "String cause = null;"),
                    KnownBug.of(
                            "a new node waits behind a balancing",
                            4261,
                            "auto-balance stuck-balancing node-overtakes-balancing",
                            "cluster/MembershipChange.java",
                            "== OperationKind.BALANCING",
                            "== null"),
                    KnownBug.of(
                            "streamed cold rows need local disk space",
                            4303,
                            "small-disks three-replicas !spare-nodes",
                            "backup/cold/ColdStorage.java",
                            "if (!hasStore() || cluster == null) { return Long.MIN_VALUE;",
                            "if (cluster == null || cluster.epoch() > 0) { return Long.MIN_VALUE;"));

    private HealthBugs() {}

    public static KnownBug named(String name) {
        return ALL.stream().filter(bug -> bug.name().equals(name)).findFirst().orElseThrow();
    }
}
