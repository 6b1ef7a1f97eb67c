package io.helenus.tools.command.bench.workload;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/// Lightweight transactions without contention: a conditional insert of a new key, then a conditional update of that
/// key. Both must be applied.
final class LwtWorkload implements Workload {
    private final PreparedStatement insert;
    private final PreparedStatement update;
    private final boolean checks;

    /// Starts at random, so that runs do not meet each other's keys.
    private final AtomicLong nextKey = new AtomicLong(ThreadLocalRandom.current().nextLong());

    /// At most one for each request in flight.
    private final Queue<Long> inserted = new ConcurrentLinkedQueue<>();

    LwtWorkload(BenchKeyspace keyspace, DataShape shape) {
        keyspace.createTable("lwt", "(pk bigint PRIMARY KEY, v int)");
        insert = keyspace.session().prepare("INSERT INTO lwt (pk, v) VALUES (?, 0) IF NOT EXISTS");
        update = keyspace.session().prepare("UPDATE lwt SET v = 1 WHERE pk = ? IF v = 0");
        checks = shape.checks();
    }

    @Override
    public List<String> operations() {
        return List.of("insert", "update");
    }

    @Override
    public Request next() {
        Long existing = inserted.poll();
        if (existing != null) {
            return new Request(1, update.bind(existing), page -> check("update", existing, page));
        }
        long key = nextKey.getAndIncrement();
        return new Request(
                0,
                insert.bind(key),
                page -> {
                    check("insert", key, page);
                    inserted.add(key);
                });
    }

    private void check(String operation, long key, AsyncResultSet page) {
        if (checks && !page.wasApplied()) {
            throw new MismatchException(
                    "the conditional %s of row %s of lwt was not applied"
                            .formatted(operation, key));
        }
    }
}
