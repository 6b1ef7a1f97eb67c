package io.helenus.test.simulation.cluster.bugs;

import java.util.List;

/// Bugs in Paxos, lightweight transactions and transactions.
final class SerialBugs {
    private static final String ACCEPTOR = "replication/paxos/PaxosAcceptor.java";
    private static final String REQUEST = "replication/paxos/RegisterRequest.java";
    private static final String ATTEMPT = "replication/transaction/TransactionAttempt.java";
    private static final String COMPLETION = "replication/transaction/Completion.java";
    private static final String READ = "replication/transaction/OptimisticRead.java";

    /// Other workloads and costly features only make the search slower.
    private static final String ALONE =
            " !plain !counters !batches !lwt !serialfeed !feed !siblings !procedure !object-store !long-outage !shared-key !separate-keys";

    static final List<KnownBug> ALL =
            List.of(
                    KnownBug.of(
                            "a Paxos promise is not stored",
                            5_000_001_608L,
                            ContentionBugs.HOT + "slow-paxos",
                            ACCEPTOR,
                            "if (!answer.isGranted()) {",
                            "if (!answer.isGranted() || question.proposal() == null) {"),
                    KnownBug.of(
                            "an LWT is not later than the rows it read",
                            6_000_003_115L,
                            ContentionBugs.HOT + "clock-skew !hot-transactions",
                            "query/write/BatchRun.java",
                            "BatchPart part = batch.parts().get(i);",
                            "BatchPart part = batch.parts().get(i); timestamp = batch.isTransactional() ? timestamp : clock.next();"),
                    KnownBug.of(
                            "LWTs order list elements by their coordinators' clocks",
                            6_000_003_115L,
                            ContentionBugs.HOT + "clock-skew !hot-transactions",
                            "query/modification/ModificationPlan.java",
                            "|| WriteTimes.isClockTime(timestamp, nowSeconds)",
                            ""),
                    KnownBug.of(
                            "truncated LWT rows come back",
                            578,
                            "lwt truncate no-hints lost-messages !plain !batches !counters",
                            "storage/incarnation/Incarnation.java",
                            "least != 0",
                            "least < 0"),
                    KnownBug.of(
                            "a transaction's read ignores locks",
                            6_000_000_143L,
                            "transactions" + ALONE,
                            READ,
                            "|| state.isLocked()",
                            ""),
                    KnownBug.of(
                            "a transaction's read is not validated",
                            6_000_000_711L,
                            "transactions slow-reader !data-centres !stop-proposer !crash" + ALONE,
                            READ,
                            "before.equals(readCommitCounts(false))",
                            "before != null"),
                    KnownBug.of(
                            "a transaction's commit ignores the fence",
                            5_000_000_906L,
                            "transactions stop-proposer" + ALONE,
                            ATTEMPT,
                            "state.fence() >= id.number()",
                            "false"),
                    KnownBug.of(
                            "a transaction's commit overwrites a lock on its home",
                            5_000_000_011L,
                            "transactions" + ALONE,
                            ATTEMPT,
                            "isRepeated(home, state) || state.holder() != null",
                            "isRepeated(home, state)"),
                    KnownBug.of(
                            "a commit does not use the ballot that its home has promised",
                            5_000_000_415L,
                            "transactions" + ALONE,
                            REQUEST,
                            "proposer.resume(ballot.ballot())",
                            "proposer.resume(ballot.ballot().successor() == null ? ballot.ballot() : paxos.ballots().after(ballot.ballot()))"),
                    KnownBug.of(
                            "a successor ballot is not adjacent",
                            5_000_027_392L,
                            "transactions stop-proposer" + ALONE,
                            REQUEST,
                            "proposer.resume(ballot.ballot())",
                            "proposer.resume(ballot.ballot().successor() != null ? ballot.ballot() : paxos.ballots().after(ballot.ballot()))"),
                    KnownBug.of(
                            "a transaction in doubt is evaluated again",
                            6_000_000_646L,
                            ContentionBugs.HOT + "slow-paxos",
                            ATTEMPT,
                            "state.hasCommitted(id) || state.history().hasCommitted(services.run(), id.nonce())",
                            "false"),
                    KnownBug.of(
                            "a transaction's request token is not recognised",
                            6_000_000_054L,
                            "transactions" + ALONE,
                            "replication/transaction/TokenCheck.java",
                            "receipt == null",
                            "receipt == null || receipt != null"),
                    KnownBug.of(
                            "recovery unlocks a committed transaction",
                            6_000_000_748L,
                            "transactions stop-proposer" + ALONE,
                            COMPLETION,
                            "finish(home, record);",
                            "record = null;"),
                    KnownBug.of(
                            "recovery removes a transaction's record without applying it",
                            6_000_000_748L,
                            "transactions stop-proposer" + ALONE,
                            COMPLETION,
                            "apply(record, true);",
                            ""),
                    KnownBug.of(
                            "DROP KEYSPACE leaves a transaction partial",
                            5_000_024_019L,
                            "transactions drop-keyspace stop-proposer !data-centres !truncate !drop"
                                    + ALONE,
                            "replication/transaction/AttemptPlan.java",
                            "homes = tables.size() > 1 ? homesOf(tables) : List.of();",
                            "homes = List.of();"));

    private SerialBugs() {}
}
