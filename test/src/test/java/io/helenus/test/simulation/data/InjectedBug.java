package io.helenus.test.simulation.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A bug that the simulation must detect, given as a replacement in one source file of the engine.
///
/// @param right source text that occurs exactly once in the file
/// @param wrong the text that replaces it
public record InjectedBug(String name, String file, String right, String wrong) {
    private static final Path SOURCES = Path.of("engine/src/main/java/io/helenus/engine");

    // Random faults rarely expose these three, so `RestartTest` has a directed scenario for each.
    public static final InjectedBug HINTS_LOST =
            new InjectedBug(
                    "hints are lost at a restart",
                    "replication/hints/HintFiles.java",
                    "if (check(files, file, name.host())) {",
                    "if (!check(files, file, name.host())) {");
    public static final InjectedBug ACCEPT_NOT_SYNCED =
            new InjectedBug(
                    "an accepted proposal is not fsynced",
                    "replication/paxos/PaxosAcceptor.java",
                    "storage.writeForced(table, mutation, 0, length, this)",
                    "storage.write(table, mutation, 0, length, this)");
    public static final InjectedBug PROMISE_FORGOTTEN =
            new InjectedBug(
                    "a promise is forgotten in a crash",
                    "replication/paxos/PaxosAcceptor.java",
                    "forgotten.isAfter(known.promised()) ? known.promise(forgotten) : known",
                    "known");

    // Likewise in `ReplicationChangeTest`.
    public static final InjectedBug READ_BEFORE_STREAMING =
            new InjectedBug(
                    "new replicas of a keyspace are read before streaming",
                    "cluster/ClusterState.java",
                    "underWay == null || underWay.hasMoved() ? keyspace.replication()",
                    "underWay != null || underWay == null ? keyspace.replication()");
    public static final InjectedBug NO_PENDING_REPLICAS =
            new InjectedBug(
                    "a replication change has no pending replicas",
                    "cluster/ClusterState.java",
                    "return underWay.hasMoved() ? underWay.before() : keyspace.replication();",
                    "return underWay.hasMoved() ? underWay.before() : null;");
    public static final InjectedBug NO_PENDING_WRITES =
            new InjectedBug(
                    "pending replicas of a keyspace get no writes",
                    "cluster/placement/PlacementUpdater.java",
                    "now.alsoWrittenBy(keyspace)",
                    "null");

    // Likewise in `StreamingTest` and `HealingTest`.
    public static final InjectedBug STREAM_OUTLIVES_TRUNCATION =
            new InjectedBug(
                    "streamed files outlive a truncation",
                    "maintenance/streaming/IncomingSSTables.java",
                    "table.engine().nanoTime() - startNanos",
                    "-1");
    public static final InjectedBug SOURCE_NOT_TRUNCATED_YET =
            new InjectedBug(
                    "files are streamed from a node that has yet to truncate",
                    "maintenance/streaming/SSTableReceiver.java",
                    "requireSameTruncations(opened);",
                    ";");
    public static final InjectedBug ONE_SOURCE_ONLY =
            new InjectedBug(
                    "streamed files are not compared with further sources",
                    "maintenance/streaming/TableFetch.java",
                    "sources.remove(source);",
                    "sources.clear();");
    public static final InjectedBug SOURCE_DOES_NOT_FLUSH =
            new InjectedBug(
                    "a source streams without its memtable",
                    "maintenance/streaming/SSTableSender.java",
                    "BlockingWaiter.failureOf(table.flush())",
                    "null");
    public static final InjectedBug MISSING_RANGES_FORGOTTEN =
            new InjectedBug(
                    "a restart forgets the ranges of a discarded file",
                    "storage/DamagedFiles.java",
                    "MissingRanges.read(files, table.directory())",
                    "null");
    public static final InjectedBug HEALED_FROM_ONE_REPLICA =
            new InjectedBug(
                    "a corrupt range is fetched from one replica only",
                    "maintenance/healing/ReplicaRefetch.java",
                    "return sources;",
                    "return sources.subList(0, 1);");

    /// A bug with a seed whose random scenario exposes it. A change in what nodes do can invalidate the seed;
    /// `test/simulate.sh data --bug NAME` prints a new one.
    ///
    /// @param kind of the scenarios that a search for a new seed runs
    record SeededBug(long seed, ScenarioKind kind, InjectedBug bug) {
        @Override
        public String toString() {
            return bug.name();
        }
    }

    /// The source of the file with the bug injected.
    ///
    /// @param root of the project
    /// @throws IllegalStateException if the file no longer has the text to replace exactly once
    public String source(Path root) throws IOException {
        String source = Files.readString(root.resolve(SOURCES).resolve(file));
        int at = source.indexOf(right);
        if (at < 0 || source.indexOf(right, at + 1) >= 0) {
            throw new IllegalStateException(
                    "Cannot inject '%s': %s must contain this exactly once: %s"
                            .formatted(name, file, right));
        }
        return source.replace(right, wrong);
    }

    String className() {
        return "io.helenus.engine." + file.replace(".java", "").replace('/', '.');
    }

    static List<InjectedBug> all() {
        return Stream.concat(
                        Stream.of(
                                HINTS_LOST,
                                ACCEPT_NOT_SYNCED,
                                PROMISE_FORGOTTEN,
                                READ_BEFORE_STREAMING,
                                NO_PENDING_REPLICAS,
                                NO_PENDING_WRITES,
                                STREAM_OUTLIVES_TRUNCATION,
                                SOURCE_NOT_TRUNCATED_YET,
                                ONE_SOURCE_ONLY,
                                SOURCE_DOES_NOT_FLUSH,
                                MISSING_RANGES_FORGOTTEN,
                                HEALED_FROM_ONE_REPLICA),
                        seeded().stream().map(SeededBug::bug))
                .toList();
    }

    static List<SeededBug> seeded() {
        return Stream.of(
                        ofReadsAndWrites(),
                        ofPaxosAndHints(),
                        ofCountersAndBatches(),
                        ofMoves(),
                        ofRelocations())
                .flatMap(List::stream)
                .toList();
    }

    private static List<SeededBug> ofReadsAndWrites() {
        return List.of(
                new SeededBug(
                        0,
                        ScenarioKind.ALL,
                        new InjectedBug(
                                "half of the replicas are a quorum",
                                "cluster/placement/ReplicaCounts.java",
                                "case QUORUM, SERIAL -> total / 2 + 1;",
                                "case QUORUM, SERIAL -> total / 2;")),
                new SeededBug(
                        3,
                        ScenarioKind.ALL,
                        new InjectedBug(
                                "an acknowledgement counts twice",
                                "replication/write/WriteRound.java",
                                "taken++;",
                                "taken += 2;")),
                new SeededBug(
                        0,
                        ScenarioKind.ALL,
                        new InjectedBug(
                                "a short read is not continued",
                                "replication/read/ReplicaReadMerger.java",
                                "byte[] rest = answers.get(i).rest(section);",
                                "byte[] rest = null;")),
                new SeededBug(
                        0,
                        ScenarioKind.ALL,
                        new InjectedBug(
                                "a response cut at the limit is marked complete",
                                "replication/replica/protocol/ReadResponseWriter.java",
                                "if (isWhole) {",
                                "if (isWhole || rows >= rowsMax) {")),
                new SeededBug(
                        44,
                        ScenarioKind.DIFFERENCES,
                        new InjectedBug(
                                "the merge passes the end of a short read",
                                "replication/read/ReplicaReadMerger.java",
                                "return range.reversed ? order >= 0 : order < 0;",
                                "return range.reversed ? order >= 0 : order <= 0;")),
                new SeededBug(
                        4,
                        ScenarioKind.ALL,
                        new InjectedBug(
                                "a read repair goes to the wrong replica",
                                "replication/read/ReplicaDiff.java",
                                "new Side(result.from().get(i),",
                                "new Side(result.from().getFirst(),")),
                new SeededBug(
                        8,
                        ScenarioKind.ALL,
                        new InjectedBug(
                                "a read repair omits range tombstones",
                                "replication/read/ReplicaDiff.java",
                                "if (!known.found.contains(deletion)) {",
                                "if (known.found.size() > all.found.size()) {")),
                new SeededBug(
                        108,
                        ScenarioKind.DIFFERENCES,
                        new InjectedBug(
                                "a read does not wait for its read repair",
                                "replication/read/BlockingReadRepair.java",
                                "awaitShares();\n        if (stored() < required) {",
                                "if (required < 0) {")),
                new SeededBug(
                        44,
                        ScenarioKind.ALL,
                        new InjectedBug(
                                "some failed writes leave no hint",
                                "replication/write/WriteRound.java",
                                "needsHint(node, failure)\n                        && calls.keep(",
                                "needsHint(node, failure) && failure != null\n                        && calls.keep(")));
    }

    private static List<SeededBug> ofPaxosAndHints() {
        return List.of(
                new SeededBug(
                        5,
                        ScenarioKind.ALL,
                        new InjectedBug(
                                "a promise is not stored",
                                "replication/paxos/PaxosAcceptor.java",
                                "if (!answer.isGranted()) {",
                                "if (!answer.isGranted() || question.proposal() == null) {")),
                new SeededBug(
                        5,
                        ScenarioKind.ALL,
                        new InjectedBug(
                                "an LWT is not later than the rows it read",
                                "query/write/BatchRun.java",
                                ": Math.max(Math.max(clock.next(), least), latest + 1);",
                                ": clock.next();")),
                new SeededBug(
                        23,
                        ScenarioKind.ALL,
                        new InjectedBug(
                                "a hint outlives the truncation of its table",
                                "storage/incarnation/Incarnation.java",
                                "least != 0",
                                "least < 0")));
    }

    private static List<SeededBug> ofCountersAndBatches() {
        return List.of(
                new SeededBug(
                        2,
                        ScenarioKind.ALL,
                        new InjectedBug(
                                "a counter update that timed out is sent again",
                                "replication/counter/ReplicatedCounterWrites.java",
                                "ReplicaFailedException said = ReplicaFailedException.of(failure);",
                                """
                                ReplicaFailedException said = ReplicaFailedException.of(failure);
                                if (said == null) {
                                    calls.add(leader, payload, this);
                                    return;
                                }
                                """)),
                new SeededBug(
                        3,
                        ScenarioKind.ALL,
                        new InjectedBug(
                                "a counter lock is released before the write",
                                "replication/counter/CounterLeader.java",
                                "if (isDone) {\n                turn.end();",
                                "if (turn != null) {\n                turn.end();")),
                new SeededBug(
                        2,
                        ScenarioKind.ALL,
                        new InjectedBug(
                                "batchlog entries on disk are not replayed",
                                "replication/batchlog/Batchlog.java",
                                "open.putIfAbsent(\n",
                                "open.getOrDefault(\n")),
                new SeededBug(
                        2,
                        ScenarioKind.ALL,
                        new InjectedBug(
                                "a due batchlog entry does not start a replay",
                                "replication/batchlog/Batchlog.java",
                                "&& (scanNanos - now <= 0 || hasDue(now))",
                                "&& scanNanos - now <= 0")),
                new SeededBug(
                        121,
                        ScenarioKind.ALL,
                        new InjectedBug(
                                "a failed batchlog deletion is not retried",
                                "replication/batchlog/Batchlog.java",
                                "end = new Forgetting(callback);",
                                "end = callback;")),
                new SeededBug(
                        0,
                        ScenarioKind.ALL,
                        new InjectedBug(
                                "a counter is replicated before the leader stores it",
                                "replication/write/WriteRound.java",
                                "} else if (type == WriteType.COUNTER) {",
                                "} else if (type == WriteType.CAS) {")));
    }

    private static List<SeededBug> ofMoves() {
        return List.of(
                new SeededBug(
                        1,
                        ScenarioKind.MOVES,
                        new InjectedBug(
                                "a write does not wait for pending replicas",
                                "cluster/placement/ReplicaLayout.java",
                                "return required + replicas.pending(level);",
                                "return required;")),
                new SeededBug(
                        1,
                        ScenarioKind.MOVES,
                        new InjectedBug(
                                "ownership changes without streaming",
                                "cluster/MembershipChange.java",
                                "return known != null && known.isStillOf(state)",
                                "return known == null || known.isStillOf(state)")),
                new SeededBug(
                        219,
                        ScenarioKind.MOVES,
                        new InjectedBug(
                                "decommission does not hand over hints and batchlog",
                                "replication/DecommissionHandover.java",
                                "batchlog.leave();\n        hints.leave();\n        look();",
                                "boolean _ = end.complete(null);")));
    }

    private static List<SeededBug> ofRelocations() {
        return List.of(
                new SeededBug(
                        136,
                        ScenarioKind.RELOCATIONS,
                        new InjectedBug(
                                "nothing is streamed to new replicas of a keyspace",
                                "cluster/RelocationChange.java",
                                "return Objects.equals(moved, layout(state)) ? advance()",
                                "return Objects.equals(moved, layout(state)) || moved == null ? advance()")));
    }

    @Override
    public String toString() {
        return name;
    }
}
