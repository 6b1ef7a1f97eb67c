package io.helenus.test.simulation.cluster.bugs;

import java.util.List;

/// Bugs by which a change of the ring or of replication deletes a needed copy, or brings deleted data back.
final class CopyBugs {
    static final List<KnownBug> ALL =
            List.of(
                    KnownBug.of(
                            "a join moves the only copy before the factor rises",
                            8_300_000_006L,
                            "growth from-1 !fixed-factor",
                            "cluster/ClusterEdit.java",
                            "if (featureLevel < FeatureLevel.JOIN_ADDS_REPLICAS || operations.failovers()",
                            "if (featureLevel >= FeatureLevel.JOIN_ADDS_REPLICAS || operations.failovers()",
                            "cluster/MembershipChange.java",
                            "return wait == null ? change(entry) : wait;",
                            "return change(entry);"),
                    KnownBug.of(
                            "the last copy is given up without a refusal",
                            8_300_000_042L,
                            "growth from-1 fixed-factor lose-node",
                            "cluster/LastCopies.java",
                            "return groups.isEmpty();",
                            "return true;"),
                    KnownBug.of(
                            "a replication change trusts a rolled-back source",
                            8_300_001_027L,
                            "growth rolled-back-source",
                            "maintenance/streaming/SourcePlanner.java",
                            "boolean suffices = !isIdle &&",
                            "boolean suffices = request.cause() == FetchCause.REPLICATION_CHANGE ? 2 * chosen.size() > all.size() : !isIdle &&"),
                    KnownBug.of(
                            "enabling transactions waits for its own node's timeouts",
                            8_300_007_293L,
                            "growth slow-plain-writes",
                            "maintenance/activation/TableActivation.java",
                            "var _ = await(coordinator.environment().writeBarrier().earlierWrites());",
                            "coordinator.environment().timer().sleep(5_600_000_000L);"));

    private CopyBugs() {}
}
