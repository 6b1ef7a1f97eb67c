package io.helenus.tools.command.bench.workload;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// The table `inbox`: a wide partition of messages for each user, newest first, with time-window compaction.
final class TimeSeriesTable {
    private static final int NEWEST_ROWS = 20;
    private static final int TEXT_OFFSETS = 1 << 16;

    /// Larger than the default body, so that neighbouring rows share no text that would compress.
    private static final int TEXT_STRIDE = 131;

    private final CqlSession session;
    private final DataShape shape;
    private final byte[] letters;

    TimeSeriesTable(BenchKeyspace keyspace, DataShape shape) {
        this.session = keyspace.session();
        this.shape = shape;
        letters = new byte[TEXT_OFFSETS + shape.valueBytes()];
        for (int i = 0; i < letters.length; i++) {
            letters[i] = (byte) ('a' + Math.floorMod(Hashing.hash(0, i), 26));
        }
        keyspace.createTable(
                "inbox",
                """
                (user_id uuid, msg_timestamp timestamp, sender_id uuid, body text, read boolean,
                 PRIMARY KEY (user_id, msg_timestamp))
                WITH CLUSTERING ORDER BY (msg_timestamp DESC)
                AND compaction = {'class': 'TimeWindowCompactionStrategy',
                                  'compaction_window_size': 1, 'compaction_window_unit': 'DAYS'}\
                """);
    }

    /// Appends a row to each partition in turn.
    Workload append() {
        PreparedStatement insert =
                session.prepare(
                        "INSERT INTO inbox (user_id, msg_timestamp, sender_id, body, read) VALUES (?, ?, ?, ?, ?)");
        long startMillis = System.currentTimeMillis();
        AtomicLong sequence = new AtomicLong();
        return new SimpleWorkload(
                List.of("write"),
                0,
                () -> {
                    long number = sequence.getAndIncrement();
                    long user = number % shape.partitions();
                    long millis = startMillis + number / shape.partitions();
                    String body =
                            new String(
                                    letters,
                                    bodyOffset(user, millis),
                                    shape.valueBytes(),
                                    StandardCharsets.US_ASCII);
                    return Request.unchecked(
                            0,
                            insert.bind(
                                    Hashing.uuid(user),
                                    Instant.ofEpochMilli(millis),
                                    sender(user),
                                    body,
                                    false));
                });
    }

    Workload newestRows() {
        PreparedStatement select =
                session.prepare("SELECT * FROM inbox WHERE user_id = ? LIMIT " + NEWEST_ROWS);
        LongSupplier users = shape.distribution().over(shape.partitions());
        return new SimpleWorkload(
                List.of("read"),
                0,
                () -> {
                    long user = users.getAsLong();
                    // One page, whatever --page-size says.
                    BoundStatement statement =
                            select.bind(Hashing.uuid(user)).setPageSize(NEWEST_ROWS + 1);
                    return shape.checks()
                            ? new Request(0, statement, page -> check(user, page))
                            : Request.unchecked(0, statement);
                });
    }

    /// `SELECT *` returns the primary key, then `body`, `read` and `sender_id`.
    private void check(long user, AsyncResultSet page) {
        UUID id = Hashing.uuid(user);
        if (page.remaining() != NEWEST_ROWS && !page.hasMorePages()) {
            throw new MismatchException(
                    "partition %s of inbox returned %s rows, expected %s; run the workload 'timeseries' with the same --partitions first"
                            .formatted(id, page.remaining(), NEWEST_ROWS));
        }
        ByteBuffer idBytes = bytes(id);
        ByteBuffer senderBytes = bytes(sender(user));
        long previous = Long.MAX_VALUE;
        for (Row row : page.currentPage()) {
            ByteBuffer time = Objects.requireNonNull(row.getBytesUnsafe(1));
            long millis = time.getLong(time.position());
            ByteBuffer body =
                    ByteBuffer.wrap(letters, bodyOffset(user, millis), shape.valueBytes());
            if (millis >= previous
                    || !idBytes.equals(row.getBytesUnsafe(0))
                    || !body.equals(row.getBytesUnsafe(2))
                    || row.isNull(3)
                    || row.getBoolean(3)
                    || !senderBytes.equals(row.getBytesUnsafe(4))) {
                throw new MismatchException(
                        "row (%s, %s) of inbox is out of order or has a wrong value"
                                .formatted(id, Instant.ofEpochMilli(millis)));
            }
            previous = millis;
        }
    }

    private static int bodyOffset(long user, long millis) {
        return Math.floorMod(Hashing.hash(0, user) + millis * TEXT_STRIDE, TEXT_OFFSETS);
    }

    private static UUID sender(long user) {
        return Hashing.uuid(user + 1);
    }

    private static ByteBuffer bytes(UUID id) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .flip();
    }
}
