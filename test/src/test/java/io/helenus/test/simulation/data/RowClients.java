package io.helenus.test.simulation.data;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Write rows and ranges of rows with timestamps of their own clocks, and read them in all the ways there are.
final class RowClients extends Clients {
    static final String NAME = "rows";
    static final String TABLE = "CREATE TABLE rows (p int, c int, v int, PRIMARY KEY (p, c))";
    private static final int PARTITIONS = 4;

    /// So many that most are neither read nor written again: what a replica misses is seen in the end then.
    private static final int PARTITIONS_MAX = 40;

    private static final int ROWS = 6;
    private static final int RANGE = 1; // of the kinds of writes
    private static final long NOT_FOLLOWED = -1;
    private static final long SKEW_MICROS_MAX = 50_000;

    private final boolean likeRanges;
    private final int partitions;
    private final double writes;
    private final double changes; // of the schema
    private final RowHistory[][] histories;
    private final RowHistory[][] extras; // of a column that comes and goes
    private int writesOfExtras; // that are under way
    private final Set<Long> timestamps = new HashSet<>(); // asked, never iterated
    private int lastValue;

    /// @param likeRanges whether they delete many rows at a time, and read only some: what replicas have of a range ends
    ///     at different rows then
    RowClients(DataCluster cluster, boolean likeRanges) {
        super(cluster);
        this.likeRanges = likeRanges;
        boolean areMany = simulation.happens(0.3);
        partitions = areMany ? PARTITIONS_MAX : PARTITIONS;
        writes = areMany ? 0.9 : 0.5;
        changes = simulation.happens(0.5) ? 0.04 : 0;
        histories = histories();
        extras = histories();
    }

    private RowHistory[][] histories() {
        RowHistory[][] made = new RowHistory[partitions][ROWS];
        for (RowHistory[] partition : made) {
            for (int i = 0; i < ROWS; i++) {
                partition[i] = new RowHistory();
            }
        }
        return made;
    }

    private int random(int bound) {
        return simulation.random.nextInt(bound);
    }

    @Override
    public void act() {
        if (changes > 0 && simulation.happens(changes)) {
            alter();
        }
        if (simulation.happens(writes)) {
            write();
        } else {
            read(random(partitions), simulation.happens(0.9) ? QUORUM : ALL);
        }
    }

    /// What was in the column before must be gone when it is there again.
    private void alter() {
        AgreedSchema schema = cluster.schema;
        if (schema.isFollowed()
                && (schema.hasColumn() || writesOfExtras == 0 && schema.isDropOver())) {
            schema.alter();
            if (schema.hasColumn()) {
                forEach(extras, RowHistory::forgetValues);
            }
        }
    }

    private static void forEach(RowHistory[][] histories, Consumer<RowHistory> action) {
        for (RowHistory[] partition : histories) {
            List.of(partition).forEach(action);
        }
    }

    /// While nobody writes.
    void truncate(QuietReader quiet) {
        Answer _ = quiet.read(Query.of(ALL, "TRUNCATE rows"));
        forEach(histories, RowHistory::truncated);
        forEach(extras, RowHistory::truncated);
    }

    // ---- writes

    private long timestamp() {
        long micros =
                DataNode.EPOCH_MICROS
                        + simulation.nowNanos() / 1_000
                        + simulation.between(0, SKEW_MICROS_MAX)
                        + 1;
        while (!timestamps.add(micros)) {
            micros++;
        }
        return micros;
    }

    private void write() {
        int p = random(partitions);
        int c = random(ROWS);
        int end = c + 1 + random(ROWS - c);
        int value = ++lastValue;
        ConsistencyLevel level =
                simulation.happens(0.85) ? QUORUM : simulation.happens(0.5) ? ONE : ALL;
        Query query =
                switch (likeRanges && simulation.happens(0.15) ? RANGE : random(10)) {
                    case 0 -> Query.of(level, "DELETE FROM rows WHERE p = ?", p);
                    case RANGE ->
                            Query.of(
                                    level,
                                    "DELETE FROM rows WHERE p = ? AND c >= ? AND c < ?",
                                    p,
                                    c,
                                    end);
                    case 2, 3 -> Query.of(level, "DELETE FROM rows WHERE p = ? AND c = ?", p, c);
                    case 4, 5, 6 ->
                            Query.of(
                                    level,
                                    "UPDATE rows SET v = ? WHERE p = ? AND c = ?",
                                    value,
                                    p,
                                    c);
                    default ->
                            Query.of(
                                    level,
                                    "INSERT INTO rows (p, c, v) VALUES (?, ?, ?)",
                                    p,
                                    c,
                                    value);
                };
        boolean deletes = query.text().startsWith("DELETE");
        if (!deletes && cluster.schema.hasColumn() && simulation.happens(0.5)) {
            writeExtra(p, c, value, level);
            return;
        }
        int from = query.values().length == 1 ? 0 : c;
        int to =
                query.values().length == 1
                        ? ROWS
                        : deletes && query.values().length == 3 ? end : c + 1;
        long timestamp = timestamp();
        List<RowHistory> touched = List.of(histories[p]).subList(from, to);
        for (RowHistory row : touched) {
            if (deletes) {
                row.deletes(timestamp);
            } else {
                row.writes(timestamp, value);
            }
        }
        if (deletes) {
            List.of(extras[p]).subList(from, to).forEach(row -> row.deletes(timestamp));
        }
        cluster.ask(
                query.at(timestamp),
                new Reply() {
                    @Override
                    public void answered(Answer answer) {
                        if (level != ONE) {
                            touched.forEach(row -> row.acknowledged(timestamp));
                            if (deletes) {
                                List.of(extras[p])
                                        .subList(from, to)
                                        .forEach(row -> row.acknowledged(timestamp));
                            }
                        }
                        done();
                    }

                    @Override
                    public void failed(CqlException why) {
                        if (why instanceof CqlException.Unavailable) {
                            touched.forEach(row -> row.refused(timestamp, value));
                        }
                        done();
                    }

                    @Override
                    public void lost() {
                        done();
                    }
                });
    }

    /// The same value to both columns. A node may have one of them no more, or not yet.
    private void writeExtra(int p, int c, int value, ConsistencyLevel level) {
        long timestamp = timestamp();
        RowHistory row = histories[p][c];
        RowHistory extra = extras[p][c];
        row.writes(timestamp, value);
        extra.writes(timestamp, value);
        long epoch = cluster.schema.isFollowed() ? cluster.schema.latest().epoch() : NOT_FOLLOWED;
        writesOfExtras++;
        cluster.ask(
                Query.of(
                                level,
                                "UPDATE rows SET v = ?, extra = ? WHERE p = ? AND c = ?",
                                value,
                                value,
                                p,
                                c)
                        .at(timestamp),
                new Reply() {
                    @Override
                    public void answered(Answer answer) {
                        if (level != ONE) {
                            row.acknowledged(timestamp);
                            if (epoch == cluster.schema.latest().epoch()) {
                                extra.acknowledged(timestamp);
                            }
                        }
                        lost();
                    }

                    @Override
                    public void failed(CqlException why) {
                        if (why instanceof CqlException.Unavailable
                                || why.code() == ErrorCode.INVALID) {
                            row.refused(timestamp, value);
                            extra.refused(timestamp, value);
                        }
                        lost();
                    }

                    @Override
                    public void lost() {
                        writesOfExtras--;
                        done();
                    }
                });
    }

    // ---- reads

    /// What a read is to find of a partition: rows from one on, up to another, perhaps backwards, perhaps only the first
    /// ones.
    private record Wanted(Query query, int p, int from, int to, boolean reversed, int limit) {}

    private Wanted wanted(int p, ConsistencyLevel level) {
        int c = random(ROWS);
        int limit = likeRanges ? ROWS / 2 + random(ROWS / 2) : 1 + random(ROWS);
        String select = "SELECT c, v FROM rows WHERE p = ?";
        return switch (random(6)) {
            case 0 -> new Wanted(Query.of(level, select, p), p, 0, ROWS, false, ROWS);
            case 1 ->
                    new Wanted(
                            Query.of(level, select + " AND c = ?", p, c), p, c, c + 1, false, ROWS);
            case 2 ->
                    new Wanted(
                            Query.of(level, select + " LIMIT ?", p, limit),
                            p,
                            0,
                            ROWS,
                            false,
                            limit);
            case 3 ->
                    new Wanted(
                            Query.of(level, select + " ORDER BY c DESC LIMIT ?", p, limit),
                            p,
                            0,
                            ROWS,
                            true,
                            limit);
            case 4 ->
                    new Wanted(
                            Query.of(level, select + " AND c >= ? LIMIT ?", p, c, limit),
                            p,
                            c,
                            ROWS,
                            false,
                            limit);
            default ->
                    new Wanted(
                            Query.of(level, select, p).page(1 + random(3), null),
                            p,
                            0,
                            ROWS,
                            false,
                            ROWS);
        };
    }

    private void read(int p, ConsistencyLevel level) {
        long[] least = new long[ROWS];
        for (int i = 0; i < ROWS; i++) {
            least[i] = histories[p][i].latest();
        }
        Wanted wanted = wanted(p, level);
        read(wanted, wanted.query, cluster.agreed.placement(), least, new ArrayList<>());
    }

    /// @param placement when it began
    /// @param found on the pages before
    private void read(
            Wanted wanted, Query query, long placement, long[] least, List<long[]> found) {
        cluster.ask(
                query,
                new Reply() {
                    @Override
                    public void answered(Answer answer) {
                        found.addAll(answer.rows());
                        if (answer.next() == null) {
                            check(wanted, least, found, cluster.agreed.isStill(placement));
                            done();
                        } else {
                            Query next = query.page(query.pageSize(), answer.next());
                            read(wanted, next, placement, least, found);
                        }
                    }

                    @Override
                    public void failed(CqlException why) {
                        done();
                    }

                    @Override
                    public void lost() {
                        done();
                    }
                });
    }

    private void check(Wanted wanted, long[] least, List<long[]> found, boolean stays) {
        int next = 0;
        int count = wanted.to - wanted.from;
        for (int i = 0; i < count; i++) {
            if (next == wanted.limit) {
                return; // nothing is said of those behind
            }
            int c = wanted.reversed ? wanted.to - 1 - i : wanted.from + i;
            Long value =
                    next < found.size() && found.get(next)[0] == c
                            ? (Long) found.get(next++)[1]
                            : null;
            String wrong = histories[wanted.p][c].saw(least[c], value, stays);
            if (wrong != null) {
                throw failure(wanted.query, "row %d: %s".formatted(c, wrong));
            }
        }
        if (next < found.size()) {
            throw failure(wanted.query, "there are rows that were not asked for");
        }
    }

    @Override
    public void requireEqualReplicas(QuietReader reader, String when) {
        reader.requireEqualReplicas("SELECT c, v FROM rows WHERE p = ?", partitions, when);
    }

    @Override
    public void checkEnd(QuietReader reader) {
        for (int p = 0; p < partitions; p++) {
            Query query = Query.of(ALL, "SELECT c, v FROM rows WHERE p = ?", p);
            long[] least = new long[ROWS];
            for (int i = 0; i < ROWS; i++) {
                least[i] = histories[p][i].latest();
            }
            check(
                    new Wanted(query, p, 0, ROWS, false, ROWS),
                    least,
                    reader.read(query).rows(),
                    true);
            if (cluster.schema.hasColumn()) {
                checkExtras(p, reader);
            }
        }
    }

    private void checkExtras(int p, QuietReader reader) {
        Query query = Query.of(ALL, "SELECT c, extra FROM rows WHERE p = ?", p);
        Long[] found = new Long[ROWS];
        for (long[] row : reader.read(query).rows()) {
            found[(int) row[0]] = row[1] == Answer.NULL ? null : (Long) row[1];
        }
        for (int c = 0; c < ROWS; c++) {
            String wrong = extras[p][c].saw(extras[p][c].latest(), found[c], true);
            if (wrong != null) {
                throw failure(query, "row %d: %s".formatted(c, wrong));
            }
        }
    }
}
