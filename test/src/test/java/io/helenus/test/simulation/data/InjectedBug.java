package io.helenus.test.simulation.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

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

    @Override
    public String toString() {
        return name;
    }
}
