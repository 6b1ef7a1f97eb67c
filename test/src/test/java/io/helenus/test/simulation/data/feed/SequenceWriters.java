package io.helenus.test.simulation.data.feed;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;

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
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Increments the version `c` of partitions by LWTs or transactions, and writes the request's number to `v`. The feed must
/// count from 1 to each partition's final version, so it cannot hide a request whose client heard nothing.
final class SequenceWriters extends Clients {
    enum Kind {
        LWT("decided", ""),
        TRANSACTION("transacted", " AND transactional_mode = 'full'");

        final String table;
        final String definition;

        Kind(String table, String options) {
            this.table = table;
            definition =
                    "CREATE TABLE %s (p int PRIMARY KEY, c int, v int) WITH cdc = {'enabled': true}%s"
                            .formatted(table, options);
        }
    }

    private static final int PARTITIONS = 6;

    private final Kind kind;
    private final int[] versions = new int[PARTITIONS]; // as clients last heard
    private final Map<Long, Set<Long>> partitions = new HashMap<>(); // by request; never iterated
    private final List<Long> acknowledged = new ArrayList<>();

    SequenceWriters(DataCluster cluster, Kind kind) {
        super(cluster);
        this.kind = kind;
    }

    String table() {
        return kind.table;
    }

    /// Writes version 0 of every partition.
    void fill(QuietReader reader) {
        for (int p = 0; p < PARTITIONS; p++) {
            String insert = "INSERT INTO %s (p, c, v) VALUES (?, 0, ?)".formatted(kind.table);
            Answer _ = reader.read(Query.of(QUORUM, insert, p, request(Set.of((long) p))));
        }
    }

    private int request(Set<Long> written) {
        int number = partitions.size();
        partitions.put((long) number, written);
        return number;
    }

    @Override
    public void act() {
        if (kind == Kind.LWT || simulation.happens(0.2)) {
            compareAndSet(simulation.random.nextInt(PARTITIONS));
        } else {
            transact();
        }
    }

    private void compareAndSet(int p) {
        int expected = versions[p];
        int number = request(Set.of((long) p));
        String update = "UPDATE %s SET c = ?, v = ? WHERE p = ? IF c = ?".formatted(kind.table);
        ask(
                Query.of(
                        simulation.happens(0.7) ? QUORUM : ONE,
                        update,
                        expected + 1,
                        number,
                        p,
                        expected),
                answer -> {
                    if (answer.isApplied()) {
                        acknowledged.add((long) number);
                    }
                    int heard =
                            answer.isApplied() ? expected + 1 : (int) answer.rows().getFirst()[1];
                    versions[p] = Math.max(versions[p], heard);
                });
    }

    private void transact() {
        Set<Long> written = new TreeSet<>();
        for (int i = 0; i < 3; i++) {
            written.add((long) simulation.random.nextInt(PARTITIONS));
        }
        int number = request(written);
        StringBuilder text = new StringBuilder("BEGIN TRANSACTION ");
        for (long p : written) {
            text.append(
                    "UPDATE %s SET c = c + 1, v = %d WHERE p = %d; "
                            .formatted(kind.table, number, p));
        }
        ask(Query.of(QUORUM, text + "COMMIT TRANSACTION"), _ -> acknowledged.add((long) number));
    }

    private void ask(Query query, Consumer<Answer> then) {
        cluster.ask(
                query,
                new Reply() {
                    @Override
                    public void answered(Answer answer) {
                        then.accept(answer);
                        done();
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

    /// Reads the final versions, which also ends what is unfinished.
    @Override
    public void checkEnd(QuietReader reader) {
        for (int p = 0; p < PARTITIONS; p++) {
            String select = "SELECT c FROM %s WHERE p = ?".formatted(kind.table);
            versions[p] = (int) reader.read(Query.of(SERIAL, select, p)).rows().getFirst()[0];
        }
    }

    /// Checks what a consumer of the whole ring has got, after [#checkEnd].
    void checkFeed(FeedConsumer consumer) {
        int[] next = new int[PARTITIONS];
        Set<Long> requests = new TreeSet<>();
        for (Change change : consumer.changes()) {
            int expected = next[(int) change.p()]++;
            if (change.c() != expected) {
                throw simulation.failure(
                        "the feed of %s has %s in place of version %d"
                                .formatted(kind.table, change, expected));
            }
            requests.add(change.v());
        }
        for (int p = 0; p < PARTITIONS; p++) {
            if (next[p] != versions[p] + 1) {
                throw simulation.failure(
                        "partition %d of %s has version %d, and its feed ends at %d"
                                .formatted(p, kind.table, versions[p], next[p] - 1));
            }
        }
        for (long number : acknowledged) {
            if (!requests.contains(number)) {
                throw simulation.failure(
                        "the feed of %s lacks request %d".formatted(kind.table, number));
            }
        }
        requireWhole(consumer.rows());
    }

    private void requireWhole(List<Change> rows) {
        for (int i = 0; i < rows.size(); ) {
            Change first = rows.get(i);
            if (first.operation().equals(FeedConsumer.HEARTBEAT)) {
                i++;
                continue;
            }
            Set<Long> adjacent = new TreeSet<>();
            for (; i < rows.size() && rows.get(i).v() == first.v(); i++) {
                adjacent.add(rows.get(i).p());
            }
            if (!adjacent.equals(partitions.get(first.v()))) {
                throw simulation.failure(
                        "request %d wrote partitions %s, and the feed has %s together"
                                .formatted(first.v(), partitions.get(first.v()), adjacent));
            }
        }
    }

    @Override
    public void requireEqualReplicas(QuietReader reader, String when) {
        // The other scenarios check that.
    }
}
