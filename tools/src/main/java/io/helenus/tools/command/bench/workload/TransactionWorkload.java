package io.helenus.tools.command.bench.workload;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/// Transactions without contention: one opens a group of new accounts if the first does not exist, the next moves money
/// from the first to the others if it has enough. Both must be applied.
final class TransactionWorkload implements Workload {
    private final PreparedStatement open;
    private final PreparedStatement transfer;
    private final int size;
    private final boolean checks;

    /// Starts at random, so that runs do not meet each other's keys.
    private final AtomicLong nextKey = new AtomicLong(ThreadLocalRandom.current().nextLong());

    /// The first key of each group; at most one for each request in flight.
    private final Queue<Long> opened = new ConcurrentLinkedQueue<>();

    TransactionWorkload(BenchKeyspace keyspace, DataShape shape) {
        size = shape.transactionSize();
        checks = shape.checks();
        keyspace.createTable(
                "accounts",
                "(pk bigint PRIMARY KEY, balance int) WITH transactional_mode = 'full'");
        String insert = "INSERT INTO accounts (pk, balance) VALUES (?, %s); ".formatted(size);
        open = prepare(keyspace, "a IS NULL", insert.repeat(size));
        String debit = "UPDATE accounts SET balance -= %s WHERE pk = ?; ".formatted(size - 1);
        String credit = "UPDATE accounts SET balance += 1 WHERE pk = ?; ";
        transfer = prepare(keyspace, "a.balance = " + size, debit + credit.repeat(size - 1));
    }

    private static PreparedStatement prepare(
            BenchKeyspace keyspace, String condition, String writes) {
        return keyspace.session()
                .prepare(
                        "BEGIN TRANSACTION LET a = (SELECT balance FROM accounts WHERE pk = ?);"
                                + " IF %s THEN %sEND IF COMMIT TRANSACTION"
                                        .formatted(condition, writes));
    }

    @Override
    public List<String> operations() {
        return List.of("open", "transfer");
    }

    @Override
    public Request next() {
        Long existing = opened.poll();
        if (existing != null) {
            return new Request(
                    1, bind(transfer, existing), page -> check("transfer", existing, page));
        }
        long first = nextKey.getAndAdd(size);
        return new Request(
                0,
                bind(open, first),
                page -> {
                    check("opening", first, page);
                    opened.add(first);
                });
    }

    private BoundStatement bind(PreparedStatement statement, long first) {
        Object[] keys = new Object[1 + size];
        keys[0] = first;
        for (int i = 0; i < size; i++) {
            keys[1 + i] = first + i;
        }
        return statement.bind(keys);
    }

    private void check(String operation, long first, AsyncResultSet page) {
        if (checks && !page.wasApplied()) {
            throw new MismatchException(
                    "the %s transaction of account %s was not applied".formatted(operation, first));
        }
    }
}
