package io.helenus.test.bench.shapes;

import static io.helenus.test.bench.shapes.Values.any;

import com.datastax.oss.driver.api.core.cql.Statement;
import java.util.function.IntFunction;

/// Defines the shapes that show how requests wait for the commit log's sync. All are optional.
final class SyncShapes {
    private static final String VIEW =
            ";CREATE MATERIALIZED VIEW IF NOT EXISTS shapes.by_value AS SELECT * FROM shapes.viewed"
                    + " WHERE v IS NOT NULL AND k IS NOT NULL AND c IS NOT NULL PRIMARY KEY (v, k, c)";
    private static final int STEADY_RATE = 4_000;
    private static final int CONTENDERS = 64;
    private static final int PARTITION_ROWS = 7;
    private static final int COMPACTED_ROWS = 3_000;
    private static final int COMPACTED_BYTES = 10_000;

    private final Catalog catalog;
    private final Server server;

    SyncShapes(Catalog catalog) {
        this.catalog = catalog;
        server = catalog.server;
    }

    void define() {
        Table written = Table.empty("synced", RowShapes.KEY_VALUE);
        IntFunction<Statement<?>> write = n -> server.put(written.name(), n, 100);
        unflushed("lone-write", written, write).alone();
        unflushed("steady-write", written, write).steady(STEADY_RATE);
        Table compacted =
                new Table(
                        "compacted",
                        RowShapes.KEY_VALUE,
                        _ ->
                                server.executeAll(
                                        COMPACTED_ROWS,
                                        k -> server.put("compacted", k, COMPACTED_BYTES)));
        unflushed(
                        "steady-write-compacting",
                        compacted,
                        _ -> server.put(compacted.name(), COMPACTED_ROWS + any(STEADY_RATE), 100))
                .steady(STEADY_RATE)
                .beside(() -> server.compact(compacted.name()));
        contended(1);
        contended(1_000);
    }

    private void contended(int partitions) {
        String increment = "UPDATE shapes.hits SET n=n+1 WHERE k=? AND c=?";
        unflushed(
                        "counter-" + partitions,
                        Table.empty("hits", "(k int, c int, n counter, PRIMARY KEY (k, c))"),
                        _ -> server.bind(increment, any(partitions), any(PARTITION_ROWS)))
                .clients(CONTENDERS);
        String update = "UPDATE shapes.viewed SET v=? WHERE k=? AND c=?";
        unflushed(
                        "view-" + partitions,
                        Table.empty("viewed", "(k int, c int, v int, PRIMARY KEY (k, c))" + VIEW),
                        n -> server.bind(update, n, any(partitions), any(PARTITION_ROWS)))
                .clients(CONTENDERS);
    }

    private Shape unflushed(String name, Table table, IntFunction<Statement<?>> write) {
        return catalog.write(name, table, write).flushed(false).optional();
    }
}
