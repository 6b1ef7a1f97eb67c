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
record PlantedMistake(
        String name, String file, String right, String wrong, int seedsMax, StoryKind kind) {
    private static final Path SOURCES = Path.of("engine/src/main/java/io/helenus/engine");
    private static final int SEEDS_MAX = 200;

    PlantedMistake(String name, String file, String right, String wrong) {
        this(name, file, right, wrong, SEEDS_MAX, StoryKind.ALL);
    }

    private static PlantedMistake ofMoves(String name, String file, String right, String wrong) {
        return new PlantedMistake(name, file, right, wrong, SEEDS_MAX, StoryKind.MOVES);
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

    static List<PlantedMistake> all() {
        return Stream.of(
                        ofReadsAndWrites(),
                        ofWhatIsKept(),
                        ofCountersAndBatches(),
                        ofMoves(),
                        ofRelocations())
                .flatMap(List::stream)
                .toList();
    }

    private static List<PlantedMistake> ofReadsAndWrites() {
        return List.of(
                new PlantedMistake(
                        "half of the replicas are a quorum",
                        "coordinator/ReplicaCounts.java",
                        "case QUORUM, SERIAL -> total / 2 + 1;",
                        "case QUORUM, SERIAL -> total / 2;"),
                new PlantedMistake(
                        "the answer of a replica counts twice",
                        "coordinator/WriteRound.java",
                        "taken++;",
                        "taken += 2;"),
                new PlantedMistake(
                        "a short answer is not continued",
                        "coordinator/SpreadRows.java",
                        "byte[] rest = answers.get(i).rest(section);",
                        "byte[] rest = null;"),
                new PlantedMistake(
                        "a replica stops at the limit and says that this was all",
                        "coordinator/answer/AnswerWriter.java",
                        "if (isWhole) {",
                        "if (isWhole || rows >= rowsMax) {"),
                new PlantedMistake(
                        "the first row that not all have answered is taken",
                        "coordinator/SpreadRows.java",
                        "return range.reversed ? order >= 0 : order < 0;",
                        "return range.reversed ? order >= 0 : order <= 0;",
                        SEEDS_MAX,
                        StoryKind.DIFFERENCES),
                new PlantedMistake(
                        "a repair goes to another replica",
                        "coordinator/RowRepair.java",
                        "new Side(result.from().get(i),",
                        "new Side(result.from().getFirst(),"),
                new PlantedMistake(
                        "a repair leaves deletions of ranges out",
                        "coordinator/RowRepair.java",
                        "if (!known.found.contains(deletion)) {",
                        "if (known.found.size() > all.found.size()) {"),
                new PlantedMistake(
                        "a read is answered before what it has repaired is written",
                        "coordinator/BlockingReadRepair.java",
                        "waiting.await(round::isOver);\n            if (round.hasFailed()) {",
                        "if (round.hasFailed()) {",
                        SEEDS_MAX,
                        StoryKind.DIFFERENCES),
                new PlantedMistake(
                        "what a replica does not take is not kept for it",
                        "coordinator/WriteRound.java",
                        "needsHint(node, failure)\n                        && calls.keep(",
                        "needsHint(node, failure) && failure != null\n                        && calls.keep("));
    }

    private static List<PlantedMistake> ofWhatIsKept() {
        return List.of(
                new PlantedMistake(
                        "hints are lost when the node that keeps them ends",
                        "hints/HintFiles.java",
                        "if (check(files, file, name.host())) {",
                        "if (!check(files, file, name.host())) {",
                        2_000,
                        StoryKind.ALL),
                new PlantedMistake(
                        "a vote is given before it is forced",
                        "coordinator/PaxosServer.java",
                        "storage.writeForced(table, mutation, 0, length, this)",
                        "storage.write(table, mutation, 0, length, this)",
                        20_000,
                        StoryKind.CRASHES),
                new PlantedMistake(
                        "a promise is forgotten in a crash",
                        "coordinator/PaxosServer.java",
                        "forgotten.isAfter(known.promised()) ? known.promise(forgotten) : known",
                        "known",
                        20_000,
                        StoryKind.CRASHES),
                new PlantedMistake(
                        "a promise is not written down",
                        "coordinator/PaxosServer.java",
                        "if (!answer.isGranted()) {",
                        "if (!answer.isGranted() || question.proposal() == null) {"),
                new PlantedMistake(
                        "a conditional write is not later than what it has read",
                        "query/BatchRun.java",
                        ": Math.max(Math.max(clock.next(), least), latest + 1);",
                        ": clock.next();"),
                new PlantedMistake(
                        "a hint outlives the truncation of its table",
                        "coordinator/HintSender.java",
                        "truncatedAtMicros(table) >= begunMicros",
                        "truncatedAtMicros(table) < 0"));
    }

    private static List<PlantedMistake> ofCountersAndBatches() {
        return List.of(
                new PlantedMistake(
                        "an addition that timed out is sent again",
                        "coordinator/SpreadCounters.java",
                        "ReplicaFailedException said = ReplicaFailedException.of(failure);",
                        """
                        ReplicaFailedException said = ReplicaFailedException.of(failure);
                        if (said == null) {
                            calls.add(leader, payload, this);
                            return;
                        }
                        """),
                new PlantedMistake(
                        "an addition does not wait for the one before it",
                        "coordinator/CounterWrites.java",
                        "if (isDone) {\n                turn.end();",
                        "if (turn != null) {\n                turn.end();"),
                new PlantedMistake(
                        "nobody looks for logged batches of an earlier life",
                        "coordinator/Batchlog.java",
                        "open.putIfAbsent(BatchRow.idOf(",
                        "open.getOrDefault(BatchRow.idOf("),
                new PlantedMistake(
                        "a logged batch is left to its coordinator",
                        "coordinator/Batchlog.java",
                        "&& (scanNanos - now <= 0 || hasDue(now))",
                        "&& scanNanos - now <= 0"),
                new PlantedMistake(
                        "nobody looks again for a batch that could not be deleted",
                        "coordinator/Batchlog.java",
                        "end = new Forgetting(callback);",
                        "end = callback;"),
                new PlantedMistake(
                        "others have an addition before this node",
                        "coordinator/WriteRound.java",
                        "} else if (type == WriteType.COUNTER) {",
                        "} else if (type == WriteType.CAS) {"));
    }

    private static List<PlantedMistake> ofMoves() {
        return List.of(
                ofMoves(
                        "a write does not wait for who is about to have its row",
                        "coordinator/ReplicaLayout.java",
                        "return required + replicas.pending(level);",
                        "return required;"),
                ofMoves(
                        "a node is asked for rows that it has not got yet",
                        "cluster/MembershipChange.java",
                        "return known != null && known.isStillOf(state)",
                        "return known == null || known.isStillOf(state)"),
                new PlantedMistake(
                        "a node leaves with what it keeps for others",
                        "coordinator/Handover.java",
                        "batchlog.leave();\n        hints.leave();\n        look();",
                        "boolean _ = end.complete(null);",
                        1_000,
                        StoryKind.MOVES));
    }

    private static PlantedMistake ofRelocations(
            String name, String file, String right, String wrong) {
        return new PlantedMistake(name, file, right, wrong, SEEDS_MAX, StoryKind.RELOCATIONS);
    }

    private static List<PlantedMistake> ofRelocations() {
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
