package io.helenus.test.simulation.data.siblings;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ANY;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.Clients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import io.helenus.test.simulation.data.Reply;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Clients that read a row and write it back with the context, sometimes much later, or write it without reading. Each
/// version's value is the number of its write.
final class SiblingClients extends Clients {
    static final String NAME = "versions";
    static final int GRACE_SECONDS = 6;
    static final String TABLE =
            "CREATE TABLE versions (k int, c int, v int, m map<int, int>, PRIMARY KEY (k, c))"
                    + " WITH conflict_resolution = 'siblings' AND gc_grace_seconds = "
                    + GRACE_SECONDS;
    private static final int PARTITIONS = 2;
    private static final int ROWS = 2 * PARTITIONS;
    private static final long NEVER = Long.MAX_VALUE;

    /// What one read has returned of a row.
    ///
    /// @param context a CQL literal
    private record Seen(int row, List<Integer> versions, String context) {}

    private static final class Write {
        final int number;
        final Seen covered;
        final boolean isDeletion;
        long acknowledgedAtNanos = NEVER; // at QUORUM
        boolean isRejected;

        Write(int number, Seen covered, boolean isDeletion) {
            this.number = number;
            this.covered = covered;
            this.isDeletion = isDeletion;
        }
    }

    private final List<Write> writes = new ArrayList<>();
    private final List<Seen> reads = new ArrayList<>();

    SiblingClients(DataCluster cluster) {
        super(cluster);
    }

    private static String where(int row) {
        return " WHERE k = %d AND c = %d".formatted(row % PARTITIONS, row / PARTITIONS);
    }

    private static String select(int row) {
        return "SELECT v, m[0], context() FROM versions" + where(row);
    }

    @Override
    public void act() {
        int row = simulation.random.nextInt(ROWS);
        switch (simulation.random.nextInt(10)) {
            case 0, 1 -> write(new Seen(row, List.of(), "null"));
            case 2 -> {
                if (reads.isEmpty()) {
                    done();
                } else {
                    write(reads.get(simulation.random.nextInt(reads.size())));
                }
            }
            case 3, 4 -> readAndWrite(row, ONE, "");
            case 5 -> readAndWrite(row, ONE, " LIMIT 1");
            default -> readAndWrite(row, QUORUM, simulation.happens(0.3) ? " ORDER BY c DESC" : "");
        }
    }

    private void readAndWrite(int row, ConsistencyLevel level, String suffix) {
        long began = simulation.nowNanos();
        ask(
                Query.of(level, select(row) + suffix).page(1, null),
                answer -> {
                    Seen seen = seen(row, answer);
                    if (level == QUORUM) {
                        check(seen, began);
                    }
                    reads.add(seen);
                    write(seen);
                },
                _ -> {});
    }

    private void write(Seen covered) {
        boolean isDeletion = !covered.versions().isEmpty() && simulation.happens(0.15);
        Write write = new Write(writes.size(), covered, isDeletion);
        writes.add(write);
        ConsistencyLevel level =
                simulation.happens(0.8) ? QUORUM : simulation.happens(0.5) ? ONE : ANY;
        ask(
                Query.of(level, statement(write)),
                _ -> {
                    write.acknowledgedAtNanos = level == QUORUM ? simulation.nowNanos() : NEVER;
                    done();
                },
                why -> write.isRejected = why instanceof CqlException.Unavailable);
    }

    private static String statement(Write write) {
        String using = " USING CONTEXT " + write.covered.context();
        String set = " SET v = %1$d, m = {0: %1$d}".formatted(write.number);
        return (write.isDeletion ? "DELETE FROM versions" + using : "UPDATE versions" + using + set)
                + where(write.covered.row());
    }

    private void ask(Query query, Consumer<Answer> onAnswer, Consumer<CqlException> onFailure) {
        cluster.ask(
                query,
                new Reply() {
                    @Override
                    public void answered(Answer answer) {
                        onAnswer.accept(answer);
                    }

                    @Override
                    public void failed(CqlException why) {
                        onFailure.accept(why);
                        done();
                    }

                    @Override
                    public void lost() {
                        done();
                    }
                });
    }

    /// The literal of the context in the last column of a result.
    static String context(Answer answer) {
        if (answer.rows().isEmpty()) {
            return "null";
        }
        byte[][] row = answer.values().getFirst();
        return "0x" + HexFormat.of().formatHex(row[row.length - 1]);
    }

    private Seen seen(int row, Answer answer) {
        List<Integer> versions = new ArrayList<>();
        for (long[] sibling : answer.rows()) {
            Write write = writes.get((int) sibling[0]);
            if (write.covered.row() != row || write.isRejected || sibling[1] != sibling[0]) {
                throw simulation.failure(
                        "row %d has a version that was not written: %s".formatted(row, answer));
            }
            versions.add(write.number);
        }
        if (Set.copyOf(versions).size() < versions.size()) {
            throw simulation.failure("row %d has a write twice: %s".formatted(row, versions));
        }
        return new Seen(row, versions, context(answer));
    }

    private List<Write> covering(int version) {
        return writes.stream()
                .filter(write -> !write.isRejected && write.covered.versions().contains(version))
                .toList();
    }

    private List<Write> acknowledged(int row, long beforeNanos) {
        return writes.stream()
                .filter(write ->
                        write.covered.row() == row && write.acknowledgedAtNanos < beforeNanos)
                .toList();
    }

    private void check(Seen seen, long beganNanos) {
        if (cluster.hasLostRows()) {
            return;
        }
        for (Write write : acknowledged(seen.row(), beganNanos)) {
            if (isMissing(write, seen) && covering(write.number).isEmpty()) {
                throw simulation.failure(
                        "write %d is lost: row %d has %s"
                                .formatted(write.number, seen.row(), seen.versions()));
            }
            for (int version : write.covered.versions()) {
                if (seen.versions().contains(version)) {
                    throw simulation.failure(
                            "write %d is back, though write %d has superseded it"
                                    .formatted(version, write.number));
                }
            }
        }
    }

    private static boolean isMissing(Write write, Seen seen) {
        return !write.isDeletion && !seen.versions().contains(write.number);
    }

    @Override
    public void requireEqualReplicas(QuietReader reader, String when) {
        reader.requireEqualReplicas(
                "SELECT c, v, m[0] FROM versions WHERE k = ?", PARTITIONS, when);
    }

    @Override
    public void checkEnd(QuietReader reader) {
        for (int row = 0; row < ROWS; row++) {
            Seen seen = seen(row, reader.read(Query.of(ALL, select(row))));
            check(seen, NEVER);
            for (Write write : acknowledged(row, NEVER)) {
                if (isMissing(write, seen)
                        && !cluster.hasLostRows()
                        && covering(write.number).stream()
                                .noneMatch(each -> mayBeApplied(each, seen))) {
                    throw simulation.failure(
                            "write %d was superseded by a write that is not there"
                                    .formatted(write.number));
                }
            }
            int merge = writeQuietly(reader, cluster.anyNode(), ALL, seen);
            List<Integer> left = seen(row, reader.read(Query.of(ALL, select(row)))).versions();
            if (!left.equals(List.of(merge))) {
                throw simulation.failure(
                        "row %d has %s after its siblings were merged".formatted(row, left));
            }
        }
    }

    /// Makes a context with a gap, which random faults do only in some runs: a replica misses one version, gets a later one,
    /// and is read at ONE.
    void checkMissedVersionsSurvive(QuietReader reader) {
        List<DataNode> replicas = cluster.replicas(0);
        DataNode first = replicas.getFirst();
        DataNode stale = replicas.getLast();
        // So that the counters of both leaders are in the order of their writes.
        replicas.forEach(node -> node.setClock(500_000));
        Seen nothing = new Seen(0, List.of(), "null");
        for (DataNode second : List.of(first, stale)) {
            writeQuietly(reader, first, ALL, seen(0, reader.read(Query.of(ALL, select(0)))));
            writeQuietly(reader, first, ALL, seen(0, reader.read(Query.of(ALL, select(0)))));
            cluster.setLostWrites(1);
            int missed = writeQuietly(reader, first, ONE, nothing);
            cluster.setLostWrites(0);
            writeQuietly(reader, second, ALL, nothing);
            Seen seen = seen(0, reader.read(stale, Query.of(ONE, select(0))));
            writeQuietly(reader, stale, ALL, seen);
            Seen left = seen(0, reader.read(Query.of(ALL, select(0))));
            if (!seen.versions().contains(missed) && !left.versions().contains(missed)) {
                throw simulation.failure(
                        "write %d is lost, though no read has returned it".formatted(missed));
            }
        }
    }

    /// @return the number of the write
    private int writeQuietly(
            QuietReader reader, DataNode node, ConsistencyLevel level, Seen covered) {
        Write write = new Write(writes.size(), covered, false);
        writes.add(write);
        reader.read(node, Query.of(level, statement(write)));
        return write.number;
    }

    private boolean mayBeApplied(Write write, Seen last) {
        return !isMissing(write, last) || !covering(write.number).isEmpty();
    }
}
