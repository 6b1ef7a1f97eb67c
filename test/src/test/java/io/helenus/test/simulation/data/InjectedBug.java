package io.helenus.test.simulation.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A mistake in the source of the engine that the stories have to find: what stands in a file, and what would stand
/// there.
///
/// @param seedsMax within which it has to be found
/// @param kind of stories in which it shows: others are passed over
public record InjectedBug(
        String name, String file, String right, String wrong, int seedsMax, ScenarioKind kind) {
    private static final Path SOURCES = Path.of("engine/src/main/java/io/helenus/engine");
    private static final int SEEDS_MAX = 200;

    public InjectedBug(String name, String file, String right, String wrong) {
        this(name, file, right, wrong, SEEDS_MAX, ScenarioKind.ALL);
    }

    private static InjectedBug ofMoves(String name, String file, String right, String wrong) {
        return new InjectedBug(name, file, right, wrong, SEEDS_MAX, ScenarioKind.MOVES);
    }

    /// The file with the mistake in it.
    ///
    /// @param root of the project
    /// @throws IllegalStateException if the file has changed, so that the mistake has to be planted elsewhere
    String source(Path root) throws IOException {
        String source = Files.readString(root.resolve(SOURCES).resolve(file));
        int at = source.indexOf(right);
        if (at < 0 || source.indexOf(right, at + 1) >= 0) {
            throw new IllegalStateException(
                    "'%s' does not know where to go: %s must have this once: %s"
                            .formatted(name, file, right));
        }
        return source.replace(right, wrong);
    }

    String className() {
        return "io.helenus.engine." + file.replace(".java", "").replace('/', '.');
    }

    static List<InjectedBug> all() {
        return Stream.of(
                        ofReadsAndWrites(),
                        ofWhatIsKept(),
                        ofCountersAndBatches(),
                        ofMoves(),
                        ofRelocations())
                .flatMap(List::stream)
                .toList();
    }

    private static List<InjectedBug> ofReadsAndWrites() {
        return List.of(
                new InjectedBug(
                        "half of the replicas are a quorum",
                        "placement/ReplicaCounts.java",
                        "case QUORUM, SERIAL -> total / 2 + 1;",
                        "case QUORUM, SERIAL -> total / 2;"),
                new InjectedBug(
                        "the answer of a replica counts twice",
                        "coordinator/write/WriteRound.java",
                        "taken++;",
                        "taken += 2;"),
                new InjectedBug(
                        "a short answer is not continued",
                        "coordinator/read/ReplicaReadMerger.java",
                        "byte[] rest = answers.get(i).rest(section);",
                        "byte[] rest = null;"),
                new InjectedBug(
                        "a replica stops at the limit and says that this was all",
                        "replica/protocol/ReadResponseWriter.java",
                        "if (isWhole) {",
                        "if (isWhole || rows >= rowsMax) {"),
                new InjectedBug(
                        "the first row that not all have answered is taken",
                        "coordinator/read/ReplicaReadMerger.java",
                        "return range.reversed ? order >= 0 : order < 0;",
                        "return range.reversed ? order >= 0 : order <= 0;",
                        SEEDS_MAX,
                        ScenarioKind.DIFFERENCES),
                new InjectedBug(
                        "a repair goes to another replica",
                        "coordinator/read/ReplicaDiff.java",
                        "new Side(result.from().get(i),",
                        "new Side(result.from().getFirst(),"),
                new InjectedBug(
                        "a repair leaves deletions of ranges out",
                        "coordinator/read/ReplicaDiff.java",
                        "if (!known.found.contains(deletion)) {",
                        "if (known.found.size() > all.found.size()) {"),
                new InjectedBug(
                        "a read is answered before what it has repaired is written",
                        "coordinator/read/BlockingReadRepair.java",
                        "waiting.await(round::isOver);\n            if (round.hasFailed()) {",
                        "if (round.hasFailed()) {",
                        SEEDS_MAX,
                        ScenarioKind.DIFFERENCES),
                new InjectedBug(
                        "what a replica does not take is not kept for it",
                        "coordinator/write/WriteRound.java",
                        "needsHint(node, failure)\n                        && calls.keep(",
                        "needsHint(node, failure) && failure != null\n                        && calls.keep("));
    }

    private static List<InjectedBug> ofWhatIsKept() {
        return List.of(
                new InjectedBug(
                        "hints are lost when the node that keeps them ends",
                        "hints/HintFiles.java",
                        "if (check(files, file, name.host())) {",
                        "if (!check(files, file, name.host())) {",
                        2_000,
                        ScenarioKind.ALL),
                new InjectedBug(
                        "a vote is given before it is forced",
                        "paxos/PaxosAcceptor.java",
                        "storage.writeForced(table, mutation, 0, length, this)",
                        "storage.write(table, mutation, 0, length, this)",
                        20_000,
                        ScenarioKind.CRASHES),
                new InjectedBug(
                        "a promise is forgotten in a crash",
                        "paxos/PaxosAcceptor.java",
                        "forgotten.isAfter(known.promised()) ? known.promise(forgotten) : known",
                        "known",
                        20_000,
                        ScenarioKind.CRASHES),
                new InjectedBug(
                        "a promise is not written down",
                        "paxos/PaxosAcceptor.java",
                        "if (!answer.isGranted()) {",
                        "if (!answer.isGranted() || question.proposal() == null) {"),
                new InjectedBug(
                        "a conditional write is not later than what it has read",
                        "query/BatchRun.java",
                        ": Math.max(Math.max(clock.next(), least), latest + 1);",
                        ": clock.next();"),
                new InjectedBug(
                        "a hint outlives the truncation of its table",
                        "hints/HintSender.java",
                        "truncatedAtMicros(table) >= begunMicros",
                        "truncatedAtMicros(table) < 0"));
    }

    private static List<InjectedBug> ofCountersAndBatches() {
        return List.of(
                new InjectedBug(
                        "an addition that timed out is sent again",
                        "counter/ReplicatedCounterWrites.java",
                        "ReplicaFailedException said = ReplicaFailedException.of(failure);",
                        """
                        ReplicaFailedException said = ReplicaFailedException.of(failure);
                        if (said == null) {
                            calls.add(leader, payload, this);
                            return;
                        }
                        """),
                new InjectedBug(
                        "an addition does not wait for the one before it",
                        "counter/CounterLeader.java",
                        "if (isDone) {\n                turn.end();",
                        "if (turn != null) {\n                turn.end();"),
                new InjectedBug(
                        "nobody looks for logged batches of an earlier life",
                        "batchlog/Batchlog.java",
                        "open.putIfAbsent(\n",
                        "open.getOrDefault(\n"),
                new InjectedBug(
                        "a logged batch is left to its coordinator",
                        "batchlog/Batchlog.java",
                        "&& (scanNanos - now <= 0 || hasDue(now))",
                        "&& scanNanos - now <= 0"),
                new InjectedBug(
                        "nobody looks again for a batch that could not be deleted",
                        "batchlog/Batchlog.java",
                        "end = new Forgetting(callback);",
                        "end = callback;"),
                new InjectedBug(
                        "others have an addition before this node",
                        "coordinator/write/WriteRound.java",
                        "} else if (type == WriteType.COUNTER) {",
                        "} else if (type == WriteType.CAS) {"));
    }

    private static List<InjectedBug> ofMoves() {
        return List.of(
                ofMoves(
                        "a write does not wait for who is about to have its row",
                        "placement/ReplicaLayout.java",
                        "return required + replicas.pending(level);",
                        "return required;"),
                ofMoves(
                        "a node is asked for rows that it has not got yet",
                        "cluster/MembershipChange.java",
                        "return known != null && known.isStillOf(state)",
                        "return known == null || known.isStillOf(state)"),
                new InjectedBug(
                        "a node leaves with what it keeps for others",
                        "coordinator/DecommissionHandover.java",
                        "batchlog.leave();\n        hints.leave();\n        look();",
                        "boolean _ = end.complete(null);",
                        1_000,
                        ScenarioKind.MOVES));
    }

    private static InjectedBug ofRelocations(String name, String file, String right, String wrong) {
        return new InjectedBug(name, file, right, wrong, SEEDS_MAX, ScenarioKind.RELOCATIONS);
    }

    private static List<InjectedBug> ofRelocations() {
        return List.of(
                ofRelocations(
                        "the new replicas of a keyspace are asked before they have its rows",
                        "cluster/ClusterState.java",
                        "underWay == null || underWay.hasMoved() ? keyspace.replication()",
                        "underWay != null || underWay == null ? keyspace.replication()"),
                ofRelocations(
                        "the new replicas of a keyspace do not get what is written meanwhile",
                        "cluster/ClusterState.java",
                        "return underWay.hasMoved() ? underWay.before() : keyspace.replication();",
                        "return underWay.hasMoved() ? underWay.before() : null;"),
                ofRelocations(
                        "no rows go to the new replicas of a keyspace",
                        "cluster/RelocationChange.java",
                        "return Objects.equals(moved, layout(state)) ? advance()",
                        "return Objects.equals(moved, layout(state)) || moved == null ? advance()"));
    }

    @Override
    public String toString() {
        return name;
    }
}
