package io.helenus.test.simulation.cluster.bugs;

import java.util.List;

/// Bugs in groups, forwarding, standing promises and the time of serial statements.
final class ContentionBugs {
    /// The cheapest scenarios in which quorums can differ.
    static final String HOT =
            "hot three-replicas few-nodes !data-centres !procedure !object-store !long-outage !bootstrap !shared-key !separate-keys !truncate !drop ";

    private static final String BATCH = "query/write/BatchRun.java";
    private static final String CHAIN = "replication/transaction/PromiseChain.java";
    private static final String HISTORY = "replication/transaction/PartitionHistory.java";

    static final List<KnownBug> ALL =
            List.of(
                    KnownBug.of(
                            "a conditional batch is later only than the rows that it checks",
                            6_000_003_115L,
                            HOT + "clock-skew !hot-transactions",
                            BATCH,
                            "snapshot = before;",
                            "snapshot = before; long checked = timestamp;",
                            BATCH,
                            "BatchPart part = batch.parts().get(i);",
                            "BatchPart part = batch.parts().get(i); timestamp = batch.isTransactional() ? timestamp : checked;"),
                    KnownBug.of(
                            "a serial read leaves an unknown write open",
                            6_000_002_771L,
                            HOT + "lone-proposal hot-transactions",
                            "replication/transaction/OptimisticRead.java",
                            "|| !areEarlierWritesSettled()",
                            ""),
                    KnownBug.of(
                            "a statement that has waited sees an expired cell",
                            5_000_005_113L,
                            HOT + "slow-paxos !clock-skew !clock-step",
                            BATCH,
                            "next.now = next.nowSeconds(snapshot);",
                            "next.now = now;"),
                    KnownBug.of(
                            "a slow clock revives an expired cell",
                            6_000_005_858L,
                            HOT + "clock-skew",
                            "replication/transaction/TransactionSnapshot.java",
                            "seconds = Math.max(seconds, history(key).expiredSeconds());",
                            ""),
                    KnownBug.of(
                            "a serial read of several rounds is not validated",
                            5_000_005_463L,
                            HOT + "thread-stalls",
                            "replication/transaction/OptimisticRead.java",
                            "rows.areOfOneRound()",
                            "members.size() == 1"),
                    KnownBug.of(
                            "a proposal omits its predecessor",
                            5_000_027_467L,
                            HOT + "lost-commits hot-transactions no-hints !mode-change",
                            CHAIN,
                            "all.addAll(each.mutations())",
                            "all.containsAll(each.mutations())"),
                    KnownBug.of(
                            "cached rows outlive a refusal",
                            5_000_001_228L,
                            HOT + "slow-paxos hot-transactions !mode-change",
                            CHAIN,
                            "home.request.isResumed() ? taken : null",
                            "taken",
                            CHAIN,
                            "return home.request.outcome() == RegisterRequest.Outcome.READ;",
                            "return true;",
                            "replication/transaction/PartitionRows.java",
                            "cached.load(named, rows, false, KEPT_BYTES_MAX);",
                            ""),
                    KnownBug.of(
                            "a failed condition is reported before the decision",
                            5_000_001_228L,
                            HOT + "slow-paxos",
                            "replication/transaction/SerialStatement.java",
                            "account.run(evaluation);",
                            "account.run(evaluation); if (hasResult() && !hasPendingWrites() && !transaction.isReadOnly()) { end(evaluated); }"),
                    KnownBug.of(
                            "a forwarded statement is executed again",
                            6_000_000_289L,
                            HOT + "late-forwards",
                            "replication/transaction/Forwarding.java",
                            "takeBack(plan, forwarded.id(), deadlineNanos, pending)",
                            "runner.run(plan)"),
                    KnownBug.of(
                            "the floor of forwarded statements is forgotten",
                            6_000_004_047L,
                            HOT + "late-forwards hot-transactions",
                            HISTORY,
                            "&& id.sequence() >= entry(id.coordinator()).floor()",
                            ""));

    private ContentionBugs() {}
}
