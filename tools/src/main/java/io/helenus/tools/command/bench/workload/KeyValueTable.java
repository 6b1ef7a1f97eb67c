package io.helenus.tools.command.bench.workload;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The table `kv`, with one row in each partition, and its point reads and writes.
final class KeyValueTable {
    private final CqlSession session;
    private final DataShape shape;

    KeyValueTable(BenchKeyspace keyspace, DataShape shape) {
        this.session = keyspace.session();
        this.shape = shape;
        keyspace.createTable("kv", "(pk bigint, ck int, v blob, PRIMARY KEY (pk, ck))");
    }

    /// Writes every key once.
    Workload load() {
        PreparedStatement insert = prepareInsert();
        return SimpleWorkload.finite(
                List.of("write"), shape.rows(), number -> write(insert, shape.firstRow() + number));
    }

    Workload mix(int readPercent) {
        LongSupplier keys = shape.keys();
        List<String> names = new ArrayList<>();
        List<Supplier<Request>> requests = new ArrayList<>();
        if (readPercent < 100) {
            PreparedStatement insert = prepareInsert();
            names.add("write");
            requests.add(() -> write(insert, keys.getAsLong()));
        }
        if (readPercent > 0) {
            PreparedStatement select = session.prepare("SELECT v FROM kv WHERE pk = ? AND ck = ?");
            int operation = names.size();
            names.add("read");
            requests.add(() -> read(operation, select, keys.getAsLong()));
        }
        return new SimpleWorkload(
                names,
                0,
                () -> {
                    boolean reads = ThreadLocalRandom.current().nextInt(100) < readPercent;
                    return (reads ? requests.getLast() : requests.getFirst()).get();
                });
    }

    BoundStatement prepareScan() {
        return session.prepare("SELECT pk, ck, v FROM kv").bind();
    }

    /// Checks a row of [#prepareScan].
    ///
    /// @return its key
    long checkScanned(Row row) {
        long key = row.getLong(0);
        if (shape.checks()) {
            if (row.getInt(1) != 0) {
                throw new MismatchException(
                        "row %s of kv has ck = %s, expected 0".formatted(key, row.getInt(1)));
            }
            checkValue(key, row.getBytesUnsafe(2));
        }
        return key;
    }

    private PreparedStatement prepareInsert() {
        return session.prepare("INSERT INTO kv (pk, ck, v) VALUES (?, ?, ?)");
    }

    private Request write(PreparedStatement insert, long key) {
        long version = ThreadLocalRandom.current().nextLong();
        return Request.unchecked(
                0, insert.bind(key, 0, CheckedValues.of(key, version, shape.valueBytes())));
    }

    private Request read(int operation, PreparedStatement select, long key) {
        BoundStatement statement = select.bind(key, 0);
        if (!shape.checks()) {
            return Request.unchecked(operation, statement);
        }
        return new Request(
                operation,
                statement,
                page -> {
                    Row row = page.one();
                    if (row == null) {
                        throw new MismatchException(
                                "row %s of kv is missing; run the workload 'load' with the same --rows first"
                                        .formatted(key));
                    }
                    checkValue(key, row.getBytesUnsafe(0));
                });
    }

    private void checkValue(long key, @Nullable ByteBuffer value) {
        int bytes = value == null ? 0 : value.remaining();
        if (value == null || bytes != shape.valueBytes()) {
            throw new MismatchException(
                    "row %s of kv has a value of %s bytes, expected %s (--value-size)"
                            .formatted(key, bytes, shape.valueBytes()));
        }
        if (!CheckedValues.matches(key, value, bytes)) {
            throw new MismatchException(
                    "row %s of kv has a value that was not written for it".formatted(key));
        }
    }
}
