package io.helenus.test.simulation.data.feed;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.MILLI;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.Clients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import io.helenus.test.simulation.data.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Writes rows, and repeats each statement until it is acknowledged. Every attempt has its own timestamp, which
/// identifies it in the feed.
final class PlainWriters extends Clients {
    static final String NAME = "followed";
    private static final String COLUMNS = " (p int, c int, v int, PRIMARY KEY (p, c))";
    static final String TABLE = "CREATE TABLE " + NAME + COLUMNS + " WITH cdc = {'enabled': true}";
    static final String COPY = "CREATE TABLE replayed" + COLUMNS;

    private static final int PARTITIONS = 8;
    private static final int ROWS = 3;
    private static final String INSERT = "INSERT INTO %s (p, c, v) VALUES (?, ?, ?)";
    private static final String UPDATE = "UPDATE %s SET v = ? WHERE p = ? AND c = ?";
    private static final String DELETE = "DELETE FROM %s WHERE p = ? AND c = ?";
    private static final String DELETE_PARTITION = "DELETE FROM %s WHERE p = ?";

    /// The part of an attempt that concerns one partition.
    private record Write(long p, long timestamp) {}

    private record Acknowledged(Write write, long nanos) {}

    private final Map<Long, Long> begunNanos = new HashMap<>(); // by timestamp; never iterated
    private final List<Acknowledged> acknowledged = new ArrayList<>();
    private final ConsistencyLevel level;
    private long timestamp = 1_000_000;

    PlainWriters(DataCluster cluster, ConsistencyLevel level) {
        super(cluster);
        this.level = level;
    }

    @Override
    public void act() {
        write(simulation.random.nextInt(PARTITIONS));
    }

    private void write(int p) {
        int c = simulation.random.nextInt(ROWS);
        int v = simulation.random.nextInt(1_000);
        int other = (p + 1 + simulation.random.nextInt(PARTITIONS - 1)) % PARTITIONS;
        switch (simulation.random.nextInt(10)) {
            case 0 -> attempt(Query.of(level, DELETE_PARTITION.formatted(NAME), p), List.of(p));
            case 1 -> attempt(Query.of(level, DELETE.formatted(NAME), p, c), List.of(p));
            case 2 -> attempt(Query.of(level, batch(""), p, c, v, other, c, v), List.of(p, other));
            case 3 ->
                    attempt(
                            Query.of(level, batch("UNLOGGED"), p, c, v, other, c, v),
                            List.of(p, other));
            case 4, 5, 6 -> attempt(Query.of(level, UPDATE.formatted(NAME), v, p, c), List.of(p));
            default -> attempt(Query.of(level, INSERT.formatted(NAME), p, c, v), List.of(p));
        }
    }

    private static String batch(String kind) {
        String insert = INSERT.formatted(NAME);
        return "BEGIN %s BATCH %s; %s; APPLY BATCH".formatted(kind, insert, insert);
    }

    private void attempt(Query query, List<Integer> partitions) {
        long own = ++timestamp;
        begunNanos.put(own, simulation.nowNanos());
        cluster.ask(
                query.at(own),
                new Reply() {
                    @Override
                    public void answered(Answer answer) {
                        for (int p : partitions) {
                            acknowledged.add(
                                    new Acknowledged(new Write(p, own), simulation.nowNanos()));
                        }
                        if (simulation.happens(0.3)) { // before any poll can spread the time
                            write(partitions.getFirst());
                        } else {
                            done();
                        }
                    }

                    @Override
                    public void failed(CqlException why) {
                        lost();
                    }

                    @Override
                    public void lost() {
                        simulation.after(
                                simulation.spread(10 * MILLI, 500 * MILLI),
                                () -> attempt(query, partitions));
                    }
                });
    }

    /// Checks what some consumers, whose token ranges cover the ring once, have got.
    void checkFeed(List<FeedConsumer> consumers) {
        Map<Write, Integer> places = new HashMap<>(); // never iterated
        List<Change> feed = changes(consumers);
        for (Change change : feed) {
            if (!begunNanos.containsKey(change.timestamp())) {
                throw simulation.failure(
                        "the feed has %s, which no client wrote".formatted(change));
            }
            if (places.put(new Write(change.p(), change.timestamp()), places.size()) != null) {
                throw simulation.failure("the feed has %s twice".formatted(change));
            }
        }
        for (Acknowledged each : acknowledged) {
            Integer place = places.get(each.write());
            if (place == null) {
                throw simulation.failure("the feed lacks the acknowledged " + each.write());
            }
            for (Change earlier : feed.subList(0, place)) {
                if (earlier.p() == each.write().p()
                        && begunNanos.getOrDefault(earlier.timestamp(), 0L) > each.nanos()) {
                    throw simulation.failure(
                            "the feed has %s before %s, which was acknowledged before it began"
                                    .formatted(earlier, each.write()));
                }
            }
        }
    }

    private static List<Change> changes(List<FeedConsumer> consumers) {
        return consumers.stream().flatMap(consumer -> consumer.changes().stream()).toList();
    }

    /// Replays what the consumers have got into an empty table, and compares it with the source.
    void checkReplay(List<FeedConsumer> consumers, QuietReader reader) {
        for (Change change : changes(consumers)) {
            int p = (int) change.p();
            int c = (int) change.c();
            int v = (int) change.v();
            Query query =
                    switch (change.operation()) {
                        case "insert" -> Query.of(QUORUM, INSERT.formatted("replayed"), p, c, v);
                        case "update" -> Query.of(QUORUM, UPDATE.formatted("replayed"), v, p, c);
                        case "delete" -> Query.of(QUORUM, DELETE.formatted("replayed"), p, c);
                        case "delete_partition" ->
                                Query.of(QUORUM, DELETE_PARTITION.formatted("replayed"), p);
                        default -> throw simulation.failure("the feed has " + change);
                    };
            Answer _ = reader.read(query.at(change.timestamp()));
        }
        String select = "SELECT p, c, v, writetime(v) FROM ";
        String source = reader.read(Query.of(ALL, select + NAME)).toString();
        String copy = reader.read(Query.of(ALL, select + "replayed")).toString();
        if (!source.equals(copy)) {
            throw simulation.failure("the table has %s, its replay %s".formatted(source, copy));
        }
    }

    @Override
    public void checkEnd(QuietReader reader) {
        // The scenario passes its consumers to the two checks above.
    }

    @Override
    public void requireEqualReplicas(QuietReader reader, String when) {
        // The other scenarios check that.
    }
}
