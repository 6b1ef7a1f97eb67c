package io.helenus.test.simulation.cluster.bugs;

import java.util.List;

/// Bugs in bootstrap, decommission, moves, replacements and replication changes.
final class TopologyBugs {
    private static final String DIVERGENT = "batches lossy-writes no-hints !auto-repair";

    static final List<KnownBug> ALL =
            List.of(
                    KnownBug.of(
                            "a write does not wait for pending replicas",
                            169857,
                            DIVERGENT + " one-replica bootstrap",
                            "cluster/placement/ReplicaLayout.java",
                            "return required + replicas.pending(level);",
                            "return required;"),
                    KnownBug.of(
                            "ownership changes without streaming",
                            6_000_003_335L,
                            "batches one-replica bootstrap",
                            "cluster/MembershipChange.java",
                            "return known != null && known.isStillOf(state)",
                            "return known == null || known.isStillOf(state)"),
                    KnownBug.of(
                            "a step switches without streaming",
                            8_200_002_375L,
                            "batches one-replica bootstrap steps",
                            "maintenance/topology/HandoverDriver.java",
                            "Result result = await(streaming.apply(state, subject));",
                            "Result result = handover.remaining().isEmpty() ? await(streaming.apply(state, subject)) : Result.STREAMED;"),
                    KnownBug.of(
                            "decommission does not hand over hints and batchlog",
                            5_000_588_013L,
                            "batches batches-at-any one-replica spare-nodes lossy-writes decommission !no-hints !short-grace",
                            "replication/DecommissionHandover.java",
                            "batchlog.leave(fallback); hints.leave(); look();",
                            "boolean _ = end.complete(null);"),
                    KnownBug.of(
                            "nothing is streamed to new replicas of a keyspace",
                            5_000_137_516L,
                            DIVERGENT + " three-replicas replication",
                            "cluster/RelocationChange.java",
                            "if (!isUnaltered(relocation))",
                            "if (relocation.hasMoved() && !isUnaltered(relocation))",
                            "cluster/RelocationChange.java",
                            "return Objects.equals(moved, layout(state)) ? advance()",
                            "return Objects.equals(moved, layout(state)) || moved == null ? advance()"),
                    KnownBug.of(
                            "a node moves without streaming",
                            5_000_028_011L,
                            "batches one-replica spare-nodes move",
                            "cluster/MoveChange.java",
                            "layout != null && layout.isStillOf(state)",
                            "layout == null || layout.isStillOf(state)"),
                    KnownBug.of(
                            "a replacement is no pending replica",
                            125576,
                            DIVERGENT + " three-replicas replace",
                            "cluster/placement/ClusterReplicas.java",
                            "members.add(replace.member());",
                            ""));

    private TopologyBugs() {}
}
