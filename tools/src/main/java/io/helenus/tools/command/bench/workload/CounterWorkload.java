package io.helenus.tools.command.bench.workload;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/// Increments counters. A sample of them is read before and after the run: each must have grown by at least its
/// acknowledged increments, and by at most those that were sent.
final class CounterWorkload implements Workload {
    private static final int SAMPLE_KEYS = 100;

    private final CqlSession session;
    private final PreparedStatement increment;
    private final LongSupplier keys;
    private final long firstKey;
    private final long[] initial;
    private final AtomicLongArray sent = new AtomicLongArray(SAMPLE_KEYS);
    private final AtomicLongArray acknowledged = new AtomicLongArray(SAMPLE_KEYS);

    CounterWorkload(BenchKeyspace keyspace, DataShape shape) {
        keyspace.createTable("counts", "(pk bigint PRIMARY KEY, n counter)");
        session = keyspace.session();
        increment = session.prepare("UPDATE counts SET n = n + 1 WHERE pk = ?");
        keys = shape.keys();
        firstKey = shape.firstRow();
        initial = readSample(shape.checks() ? Math.min(SAMPLE_KEYS, shape.rows()) : 0);
    }

    @Override
    public List<String> operations() {
        return List.of("increment");
    }

    @Override
    public Request next() {
        long key = keys.getAsLong();
        if (key - firstKey >= initial.length) {
            return Request.unchecked(0, increment.bind(key));
        }
        int sample = (int) (key - firstKey);
        sent.incrementAndGet(sample);
        return new Request(0, increment.bind(key), _ -> acknowledged.incrementAndGet(sample));
    }

    @Override
    public void checkFinalState() {
        long[] values = readSample(initial.length);
        for (int i = 0; i < values.length; i++) {
            long growth = values[i] - initial[i];
            if (growth < acknowledged.get(i) || growth > sent.get(i)) {
                throw new MismatchException(
                        "counter %s grew by %s, but %s increments were sent and %s acknowledged"
                                .formatted(firstKey + i, growth, sent.get(i), acknowledged.get(i)));
            }
        }
    }

    private long[] readSample(long count) {
        return LongStream.range(firstKey, firstKey + count)
                .map(key -> {
                    Row row = session.execute("SELECT n FROM counts WHERE pk = ?", key).one();
                    return row == null ? 0 : row.getLong(0);
                })
                .toArray();
    }
}
