package io.helenus.tools.lib.tablecopy;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatementBuilder;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.helenus.tools.lib.client.Cql;
import io.helenus.tools.lib.scan.Partitioner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads one table through a [Mapping]. `now` is always the second at which expiry is judged. Any thread.
final class RowReader {
    /// A page is decoded in slices, so that its rows die in the young generation.
    private static final int SLICE_ROWS = 128;

    private final CopySession session;
    private final RowDecoder decoder;
    private final KeyCodec keys;
    private final boolean hasStatics;
    private final PreparedStatement rangeScan;
    private final PreparedStatement partitionScan;
    private final PreparedStatement rowLookup;
    private final PreparedStatement staticLookup;
    private final PreparedStatement firstRows;

    @FunctionalInterface
    interface RowSink {
        void accept(List<SourceRow> rows) throws IOException, InterruptedException;
    }

    RowReader(CopySession session, Mapping mapping) throws InterruptedException {
        this.session = session;
        LiveTable table = mapping.source();
        decoder = new RowDecoder(session, mapping);
        keys = new KeyCodec(table);
        hasStatics = mapping.hasStatics();
        String select = "SELECT %s FROM %s ".formatted(decoder.selectList(), table.name());
        String token =
                "token(" + Cql.join(table.schema().partitionKey(), ", ", LiveTable::quoted) + ")";
        rangeScan = session.prepare(select + "WHERE " + token + " > ? AND " + token + " <= ?");
        partitionScan = session.prepare(select + "WHERE " + table.keyRestrictions(true));
        rowLookup = session.prepare(select + "WHERE " + table.keyRestrictions(false));
        staticLookup =
                session.prepare(select + "WHERE " + table.keyRestrictions(true) + " LIMIT 1");
        firstRows = session.prepare(select + "LIMIT ?");
    }

    KeyCodec keys() {
        return keys;
    }

    /// @param range one of [Partitioner#RANGES]
    void scanRange(int range, int now, RowSink sink) throws IOException, InterruptedException {
        scan(
                rangeScan.bind(
                        Partitioner.MURMUR3.boundary(range).longValueExact(),
                        Partitioner.MURMUR3.boundary(range + 1).longValueExact()),
                now,
                sink);
    }

    void scanPartition(RowKey partition, int now, RowSink sink)
            throws IOException, InterruptedException {
        scan(bind(partitionScan, partition), now, sink);
    }

    List<RowKey> firstKeys(int rows) throws IOException, InterruptedException {
        List<RowKey> found = new ArrayList<>();
        scan(
                firstRows.bind(rows),
                session.nowSeconds(),
                page -> page.forEach(row -> found.add(keys.encode(row.sourceKey()))));
        return found;
    }

    /// @return null if the row does not exist
    @Nullable SourceRow lookUp(RowKey key, int now) throws InterruptedException {
        boolean isStatic = keys.isStatic(key);
        if (isStatic && !hasStatics) {
            return null;
        }
        Row row = session.execute(bind(isStatic ? staticLookup : rowLookup, key), now).one();
        return row == null ? null : decoder.decode(row, isStatic, now);
    }

    /// @return null if the row does not exist or is skipped
    @Nullable TargetRow find(RowKey key, int now) throws InterruptedException {
        return lookUp(key, now) instanceof TargetRow row ? row : null;
    }

    private BoundStatement bind(PreparedStatement statement, RowKey key) {
        BoundStatementBuilder builder = statement.boundStatementBuilder();
        int slot = 0;
        for (byte[] value : keys.decode(key)) {
            builder = builder.setBytesUnsafe(slot++, ByteBuffer.wrap(value));
        }
        return builder.build();
    }

    private void scan(BoundStatement statement, int now, RowSink sink)
            throws IOException, InterruptedException {
        @Nullable ByteBuffer[] partition = new ByteBuffer[keys.size(true)];
        session.<IOException>scan(
                statement,
                now,
                page -> {
                    List<SourceRow> rows = new ArrayList<>(SLICE_ROWS + 1);
                    long bytes = 0;
                    for (Row row : page.currentPage()) {
                        SourceRow statics =
                                hasStatics && startsPartition(row, partition)
                                        ? decoder.decode(row, true, now)
                                        : null;
                        if (statics != null) {
                            rows.add(statics);
                        }
                        SourceRow regular = decoder.decode(row, false, now);
                        if (regular != null) {
                            rows.add(regular);
                        }
                        if (rows.size() >= SLICE_ROWS) {
                            sink.accept(rows);
                            rows.clear();
                        }
                        for (int i = 0; i < row.size(); i++) {
                            ByteBuffer value = row.getBytesUnsafe(i);
                            bytes += value == null ? 0 : value.remaining();
                        }
                    }
                    sink.accept(rows);
                    return bytes;
                });
    }

    /// @param partition the previous row's partition key, which is replaced
    private static boolean startsPartition(Row row, @Nullable ByteBuffer[] partition) {
        boolean differs = false;
        for (int i = 0; i < partition.length; i++) {
            differs |= !Objects.equals(partition[i], row.getBytesUnsafe(i));
            partition[i] = row.getBytesUnsafe(i);
        }
        return differs;
    }
}
