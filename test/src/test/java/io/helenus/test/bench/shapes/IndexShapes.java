package io.helenus.test.bench.shapes;

import static io.helenus.test.bench.shapes.Values.any;
import static io.helenus.test.bench.shapes.Values.batch;
import static io.helenus.test.bench.shapes.Values.bytes;
import static io.helenus.test.bench.shapes.Values.huge;
import static io.helenus.test.bench.shapes.Values.vector;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Defines the shapes of indexes, filters, materialized views and change feeds.
final class IndexShapes {
    private static final String ORDERS =
            "(k int, c int, email text, status int, at int, total int, v blob, PRIMARY KEY (k, c))";
    private static final String VIEW =
            ";CREATE MATERIALIZED VIEW IF NOT EXISTS shapes.by_email AS SELECT * FROM shapes.view_written"
                    + " WHERE email IS NOT NULL AND k IS NOT NULL AND c IS NOT NULL PRIMARY KEY (email, k, c)";
    private static final int STATUSES = 7;
    private static final int PARTITION_ROWS = 60;

    private final Catalog catalog;
    private final Server server;

    IndexShapes(Catalog catalog) {
        this.catalog = catalog;
        server = catalog.server;
    }

    void define() {
        writeOrders("order", "").optional();
        writeOrders("sai", indexes("sai_written", "email", "status", "at"));
        writeOrders("view", VIEW);
        if (!server.isCassandra()) {
            writeOrders("feed", " WITH cdc={'enabled':true}");
            writeOrders("image", " WITH cdc={'enabled':true,'preimage':true,'postimage':true}");
        }
        queries();
        vectors();
    }

    private Shape writeOrders(String kind, String features) {
        Table table = Table.empty(kind + "_written", ORDERS + features);
        return catalog.write(kind + "-write", table, n -> order(table.name(), n % 100_003, n));
    }

    private void queries() {
        int keys = catalog.partitions(2_000, PARTITION_ROWS * 145);
        int orders = keys * PARTITION_ROWS;
        int recent = orders - 10 * keys; // the last ten of each partition
        int perPart = PARTITION_ROWS / Table.SSTABLES;
        IntConsumer load =
                part ->
                        server.executeAll(
                                keys,
                                k ->
                                        batch(
                                                perPart,
                                                i ->
                                                        order(
                                                                "orders",
                                                                k,
                                                                (perPart * part + i) * keys + k)));
        Table table =
                new Table("orders", ORDERS + indexes("orders", "email", "status", "at"), load);
        catalog.read("sai-one", table, 1, () -> where("email=?", "u" + any(orders)));
        catalog.read(
                "sai-common-20",
                table,
                20,
                () -> where("status=? PER PARTITION LIMIT ? LIMIT 20", any(STATUSES), huge()));
        catalog.read(
                        "sai-range-20",
                        table,
                        20,
                        () -> where("at>=? LIMIT 20", recent + any(keys / 2)))
                .clients(4);
        catalog.read(
                        "sai-range-in-partition",
                        table,
                        10,
                        () -> where("k=? AND at>=?", any(keys), recent))
                .clients(4);
        catalog.read(
                        "sai-one-and-range",
                        table,
                        1,
                        () -> where("email=? AND at>=?", "u" + (recent + any(10 * keys)), recent))
                .clients(4);
        catalog.read(
                "filter-partition",
                table,
                10,
                () -> where("k=? AND total>=? ALLOW FILTERING", any(keys), recent));
        catalog.read(
                        "filter-scan-" + orders,
                        table,
                        1,
                        () -> where("total=? ALLOW FILTERING", any(orders)))
                .clients(1);
    }

    private void vectors() {
        String columns = "(k int PRIMARY KEY, e vector<float," + Values.DIMENSIONS + ">)";
        nearest(
                "ann-4000",
                new Table(
                        "ann",
                        columns + indexes("ann", "e"),
                        part -> insertVectors("ann", part == 0 ? 4_000 : 0)));
        nearest("ann-fresh", Table.empty("ann_fresh", columns + indexes("ann_fresh", "e")))
                .after(() -> insertVectors("ann_fresh", 20_000))
                .optional();
    }

    private Shape nearest(String name, Table table) {
        String cql = "SELECT k FROM " + table + " ORDER BY e ANN OF ? LIMIT 10";
        return catalog.read(name, table, 10, () -> server.bind(cql, vector())).clients(4);
    }

    private void insertVectors(String table, int count) {
        String cql = "INSERT INTO shapes." + table + " (k,e) VALUES (?,?)";
        server.executeAll(count, k -> server.bind(cql, k, vector()));
    }

    private BoundStatement where(String conditions, Object... values) {
        return server.bind("SELECT * FROM shapes.orders WHERE " + conditions, values);
    }

    private BoundStatement order(String table, int key, int n) {
        String cql =
                "INSERT INTO shapes."
                        + table
                        + " (k,c,email,status,at,total,v) VALUES (?,?,?,?,?,?,?)";
        return server.bind(cql, key, n, "u" + n, n % STATUSES, n, n, bytes(100));
    }

    private static String indexes(String table, String... columns) {
        return Stream.of(columns)
                .map(column ->
                        ";CREATE INDEX IF NOT EXISTS ON shapes.%s (%s) USING 'sai'"
                                .formatted(table, column))
                .collect(Collectors.joining());
    }
}
