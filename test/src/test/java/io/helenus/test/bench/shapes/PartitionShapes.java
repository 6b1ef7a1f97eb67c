package io.helenus.test.bench.shapes;

import static io.helenus.test.bench.shapes.Values.any;
import static io.helenus.test.bench.shapes.Values.batch;
import static io.helenus.test.bench.shapes.Values.bytes;
import static io.helenus.test.bench.shapes.Values.huge;

import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;

/// Defines the shapes of wide partitions: batches, slices, aggregates and deletions.
final class PartitionShapes {
    static final String WIDE = "(k int, c int, v blob, PRIMARY KEY (k, c))";

    private static final int ROW_BYTES = 112;
    private static final int BATCH_ROWS = 20;
    private static final int DELETED_ROWS = 20_000;
    private static final int SHARDS = 32;
    private static final int EXECUTIONS = 50;

    private final Catalog catalog;
    private final Server server;
    private final Table written = Table.empty("wide_written", WIDE);

    PartitionShapes(Catalog catalog) {
        this.catalog = catalog;
        server = catalog.server;
    }

    void define() {
        catalog.write(
                "batch-unlogged-20", written, n -> batch(20, i -> insert(written.name(), n, i)));
        catalog.write(
                "batch-logged-3",
                written,
                n ->
                        batch(3, i -> insert(written.name(), 3 * n + i, 0))
                                .setBatchType(BatchType.LOGGED));
        slices();
        rowDeletions();
        rangeDeletions();
        workflows();
    }

    private void slices() {
        int keys = catalog.partitions(10, 15_000 * ROW_BYTES);
        Table table =
                new Table(
                        "wide",
                        WIDE,
                        part -> fill("wide", keys, 5_000, c -> Table.SSTABLES * c + part));
        catalog.read(
                "reversed-20",
                table,
                20,
                () ->
                        server.bind(
                                "SELECT * FROM shapes.wide WHERE k=? AND c<? ORDER BY c DESC LIMIT 20",
                                any(keys),
                                100 + any(14_000)));
        for (int limit : new int[] {250, 300}) {
            String cql = "SELECT * FROM shapes.wide WHERE k=? AND c>? LIMIT " + limit;
            catalog.read(
                    "slice-" + limit, table, limit, () -> server.bind(cql, any(keys), any(14_000)));
        }
        catalog.read(
                        "count-15000",
                        table,
                        1,
                        () ->
                                server.bind(
                                        "SELECT count(*) FROM shapes.wide WHERE k=? AND c<?",
                                        any(keys),
                                        huge()))
                .clients(4);
        catalog.read(
                        "group-by-partition",
                        table,
                        keys,
                        () ->
                                server.bind(
                                        "SELECT k, sum(c), avg(c), max(c) FROM shapes.wide GROUP BY k"))
                .clients(1)
                .optional();
        catalog.read(
                "per-partition-limit",
                table,
                keys,
                () ->
                        server.bind(
                                "SELECT * FROM shapes.wide PER PARTITION LIMIT 1 LIMIT ?", huge()));
    }

    private void rowDeletions() {
        int keys = catalog.partitions(4, 1_000 * ROW_BYTES);
        IntConsumer load =
                part -> {
                    if (part == 0) {
                        fill("deleted_rows", keys, 1_000, c -> c);
                    } else if (part == 1) {
                        server.executeAll(
                                900 * keys,
                                i ->
                                        server.bind(
                                                "DELETE FROM shapes.deleted_rows WHERE k=? AND c=?",
                                                i % keys,
                                                i / keys));
                    }
                };
        readHead("after-900-row-deletes", new Table("deleted_rows", WIDE, load), keys);
    }

    private void rangeDeletions() {
        int keys = catalog.partitions(2, DELETED_ROWS * ROW_BYTES);
        IntConsumer range =
                part -> {
                    if (part == 0) {
                        fill("deleted_range", keys, DELETED_ROWS + 100, c -> c);
                    } else if (part == 1) {
                        server.executeAll(
                                keys,
                                k ->
                                        server.bind(
                                                "DELETE FROM shapes.deleted_range WHERE k=? AND c<?",
                                                k,
                                                DELETED_ROWS));
                    }
                };
        IntConsumer partition =
                part -> {
                    switch (part) {
                        case 0 -> fill("deleted_partition", keys, DELETED_ROWS, c -> c);
                        case 1 ->
                                server.executeAll(
                                        keys,
                                        k ->
                                                server.bind(
                                                        "DELETE FROM shapes.deleted_partition WHERE k=?",
                                                        k));
                        default -> fill("deleted_partition", keys, 20, c -> DELETED_ROWS + c);
                    }
                };
        readHead("after-range-delete", new Table("deleted_range", WIDE, range), keys);
        readHead("after-partition-delete", new Table("deleted_partition", WIDE, partition), keys);
        catalog.read(
                        "after-partition-delete-memtable",
                        written,
                        10,
                        () ->
                                server.bind(
                                        "SELECT * FROM shapes.wide_written WHERE k=? LIMIT ?",
                                        any(2),
                                        huge()))
                .after(() -> server.executeAll(2_000, this::replacePartition));
        catalog.write(
                "range-delete-write",
                written,
                n ->
                        server.bind(
                                "DELETE FROM shapes.wide_written WHERE k=? AND c>=? AND c<?",
                                n % 500,
                                n,
                                n + 5));
    }

    private void readHead(String name, Table table, int keys) {
        String cql = "SELECT * FROM " + table + " WHERE k=? AND c<? LIMIT 10";
        catalog.read(name, table, 10, () -> server.bind(cql, any(keys), huge()));
    }

    private BatchStatement replacePartition(int n) {
        String delete = "DELETE FROM shapes.wide_written USING TIMESTAMP ? WHERE k=?";
        String insert = "INSERT INTO shapes.wide_written (k,c,v) VALUES (?,?,?) USING TIMESTAMP ?";
        return batch(
                11,
                i ->
                        i == 0
                                ? server.bind(delete, 2L * n, n % 2)
                                : server.bind(insert, n % 2, 10 * n + i, bytes(100), 2L * n + 1));
    }

    /// A workflow engine: each client owns a shard, checks its lease, and updates one execution with two tasks.
    private void workflows() {
        Table table =
                Table.empty(
                        "flows",
                        "(k int, type int, id int, lease int, state blob,"
                                + " activities map<int,blob>, PRIMARY KEY (k, type, id))");
        String lease =
                "INSERT INTO shapes.flows (k,type,id,lease) VALUES (?,?,?,1) USING TIMESTAMP 1";
        catalog.add(new Shape("conditional-batch", table, 1, this::workflowStep))
                .clients(SHARDS)
                .flushed(true)
                .after(() ->
                        server.executeAll(
                                SHARDS * (1 + EXECUTIONS),
                                i ->
                                        server.bind(
                                                lease,
                                                i % SHARDS,
                                                i < SHARDS ? 0 : 1,
                                                i / SHARDS)));
    }

    private BatchStatement workflowStep(int shard, int n) {
        String lease = "UPDATE shapes.flows SET lease=1 WHERE k=? AND type=0 AND id=0 IF lease=1";
        String execution =
                "UPDATE shapes.flows SET state=?, activities[?]=?"
                        + " WHERE k=? AND type=1 AND id=? IF lease=1";
        String task = "INSERT INTO shapes.flows (k,type,id,state) VALUES (?,?,?,?)";
        return BatchStatement.newInstance(
                BatchType.LOGGED,
                server.bind(lease, shard),
                server.bind(
                        execution, bytes(1_500), any(10), bytes(300), shard, 1 + any(EXECUTIONS)),
                server.bind(task, shard, 2, n, bytes(200)),
                server.bind(task, shard, 3, n, bytes(200)));
    }

    private void fill(String table, int keys, int rows, IntUnaryOperator clustering) {
        server.executeAll(
                keys * rows / BATCH_ROWS,
                n -> {
                    int first = n / keys * BATCH_ROWS;
                    return batch(
                            BATCH_ROWS,
                            i -> insert(table, n % keys, clustering.applyAsInt(first + i)));
                });
    }

    private BoundStatement insert(String table, int key, int clustering) {
        return server.bind(
                "INSERT INTO shapes." + table + " (k,c,v) VALUES (?,?,?)",
                key,
                clustering,
                bytes(100));
    }
}
