package io.helenus.test.bench.shapes;

import static io.helenus.test.bench.shapes.Values.any;
import static io.helenus.test.bench.shapes.Values.bytes;
import static io.helenus.test.bench.shapes.Values.huge;
import static io.helenus.test.bench.shapes.Values.join;
import static io.helenus.test.bench.shapes.Values.word;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.data.UdtValue;
import com.datastax.oss.driver.api.core.type.UserDefinedType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Defines the shapes of tables with one row in each partition.
final class RowShapes {
    static final String KEY_VALUE = "(k int PRIMARY KEY, v blob)";
    private static final String LARGE_VALUE = "(k int PRIMARY KEY, v blob, seen int)";
    private static final int TEXTS = 13;
    private static final int NUMBERS = 11;
    private static final String SCALARS =
            join(TEXTS, i -> "t" + i) + "," + join(NUMBERS, i -> "n" + i);
    private static final String ENTITY_VALUES =
            " (home,past,tags,attrs,seen,k,%s) VALUES (%s)"
                    .formatted(SCALARS, join(6 + TEXTS + NUMBERS, _ -> "?"));

    private final Catalog catalog;
    private final Server server;
    private final Table written = Table.empty("kv_written", KEY_VALUE);

    RowShapes(Catalog catalog) {
        this.catalog = catalog;
        server = catalog.server;
    }

    void define() {
        keyValues();
        oldData();
        entities();
        largeCells();
        largeMaps();
        hotRows();
    }

    private void keyValues() {
        int keys = catalog.partitions(60_000, 125);
        Table table = loaded("kv", KEY_VALUE, keys, 100);
        Supplier<Statement<?>> read =
                () -> server.bind("SELECT * FROM shapes.kv WHERE k=?", any(keys));
        IntFunction<Statement<?>> write = n -> server.put(written.name(), n, 100);
        catalog.read("read-128", table, 1, read).clients(128);
        catalog.write("write-128", written, write).clients(128);
        catalog.read("read", table, 1, read);
        catalog.write("write", written, write);
        catalog.read("paced-read", table, 1, read).paced(1_000);
        catalog.write("paced-write", written, write).paced(1_000);
        String conditional = "INSERT INTO shapes.kv_written (k,v) VALUES (?,?) IF NOT EXISTS";
        Shape.Requests lwt = (_, n) -> server.bind(conditional, n, bytes(100));
        catalog.add(new Shape("lwt", written, 1, lwt)).flushed(true).optional();
        catalog.add(new Shape("paced-lwt", written, 1, lwt)).paced(200);
        catalog.read(
                "unprepared-read",
                table,
                1,
                () ->
                        SimpleStatement.newInstance(
                                "SELECT k, v FROM shapes.kv WHERE k=" + any(keys)));
        int step = keys / 20;
        catalog.read(
                "in-20",
                table,
                20,
                () ->
                        server.bind(
                                "SELECT * FROM shapes.kv WHERE k IN ?",
                                IntStream.range(0, 20)
                                        .mapToObj(i -> i * step + any(step))
                                        .toList()));
        catalog.read(
                "scan-30-rows",
                loaded("small", KEY_VALUE, 30, 100),
                30,
                () -> server.bind("SELECT * FROM shapes.small LIMIT ?", huge()));
    }

    /// Documents that compress, after a major compaction: what most reads of a dense node find.
    private void oldData() {
        int perPart = catalog.partitions(30_000, 280) / Table.SSTABLES;
        IntConsumer load =
                part -> {
                    server.executeAll(
                            perPart,
                            i ->
                                    server.bind(
                                            "INSERT INTO shapes.documents (k,v) VALUES (?,?)",
                                            part * perPart + i,
                                            document()));
                    if (part == Table.SSTABLES - 1) {
                        server.compact("documents");
                    }
                };
        catalog.read(
                "old-data-read",
                new Table("documents", "(k int PRIMARY KEY, v text)", load),
                1,
                () ->
                        server.bind(
                                "SELECT * FROM shapes.documents WHERE k=?",
                                any(perPart * Table.SSTABLES)));
    }

    private static String document() {
        return ("{\"id\":\"%s\",\"type\":\"order.created\",\"customer\":{\"number\":%s,\"country\":\"NL\",\"newsletter\":false},"
                        + "\"items\":[{\"product\":\"sku-%s\",\"quantity\":%s,\"currency\":\"EUR\",\"cents\":%s}],"
                        + "\"shipping\":{\"method\":\"standard\",\"insured\":true},\"source\":\"checkout-service\"}")
                .formatted(word(), any(1 << 20), any(5_000), any(9), any(20_000));
    }

    /// Rows of 30 columns, with a version in each SSTable.
    private void entities() {
        String columns =
                "(k int PRIMARY KEY, %s, %s,"
                                .formatted(
                                        join(TEXTS, i -> "t" + i + " text"),
                                        join(NUMBERS, i -> "n" + i + " bigint"))
                        + " home frozen<address>, past list<frozen<address>>,"
                        + " tags set<text>, attrs map<text,text>, seen timestamp)";
        int keys = catalog.partitions(5_000, 3_400);
        Table table =
                new Table(
                        "entity", columns, _ -> server.executeAll(keys, k -> entity("entity", k)));
        Table empty = Table.empty("entity_written", columns);
        catalog.read(
                "entity-read",
                table,
                1,
                () -> server.bind("SELECT * FROM shapes.entity WHERE k=?", any(keys)));
        catalog.write("entity-write", empty, n -> entity(empty.name(), n));
        catalog.write("unprepared-entity-write", empty, RowShapes::unpreparedEntity);
    }

    private BoundStatement entity(String table, int key) {
        String cql = "INSERT INTO shapes." + table + ENTITY_VALUES;
        UdtValue address =
                ((UserDefinedType) server.bind(cql).getType(0)).newValue(word(), word(), key);
        List<Object> values = new ArrayList<>();
        values.add(address);
        values.add(List.of(address, address, address));
        values.add(Stream.generate(Values::word).limit(5).collect(Collectors.toSet()));
        values.add(
                IntStream.range(0, 10)
                        .boxed()
                        .collect(Collectors.toMap(i -> "a" + i, _ -> word())));
        values.add(Instant.now());
        values.add(key);
        IntStream.range(0, TEXTS).forEach(_ -> values.add(word()));
        IntStream.range(0, NUMBERS).forEach(_ -> values.add((long) any(1 << 30)));
        return server.bind(cql, values.toArray());
    }

    private static SimpleStatement unpreparedEntity(int key) {
        String values =
                String.join(
                        ",",
                        String.valueOf(key),
                        join(TEXTS, _ -> "'" + word() + "'"),
                        join(NUMBERS, _ -> String.valueOf(any(1 << 30))),
                        "{street:'a',city:'b',zip:1}",
                        "{" + join(5, _ -> "'" + word() + "'") + "}",
                        "{" + join(10, i -> "'a" + i + "':'" + word() + "'") + "}");
        return SimpleStatement.newInstance(
                "INSERT INTO shapes.entity_written (k,%s,home,tags,attrs) VALUES (%s)"
                        .formatted(SCALARS, values));
    }

    private void largeCells() {
        for (int size : new int[] {10_000, 100_000, 1_000_000}) {
            String name = "blob" + size / 1_000 + "k";
            int keys = catalog.partitions(30_000_000 / size, size);
            Table table = loaded(name, LARGE_VALUE, keys, size);
            catalog.read(
                    name + "-read",
                    table,
                    1,
                    () -> server.bind("SELECT * FROM " + table + " WHERE k=?", any(keys)));
            catalog.read(
                            name + "-unselected",
                            table,
                            1,
                            () ->
                                    server.bind(
                                            "SELECT seen FROM " + table + " WHERE k=?", any(keys)))
                    .optional();
            catalog.write(name + "-write", written, n -> server.put(written.name(), n, size));
        }
        Table touched = Table.empty("touched", LARGE_VALUE);
        Runnable fill = () -> server.executeAll(200, k -> server.put(touched.name(), k, 100_000));
        catalog.write(
                        "int-beside-100k-write",
                        touched,
                        n -> server.bind("UPDATE shapes.touched SET seen=? WHERE k=?", n, any(200)))
                .flushed(false)
                .after(fill);
        catalog.read(
                        "int-beside-100k-read",
                        touched,
                        1,
                        () -> server.bind("SELECT seen FROM shapes.touched WHERE k=?", any(200)))
                .after(fill);
    }

    private void largeMaps() {
        int keys = catalog.partitions(20, 60_000);
        Table table =
                new Table(
                        "maps",
                        "(k int PRIMARY KEY, name text, m map<int,text>)",
                        part -> server.executeAll(keys, k -> addElements(k, part)));
        catalog.read(
                "map-2100-element",
                table,
                1,
                () -> server.bind("SELECT m[?] FROM shapes.maps WHERE k=?", any(2_100), any(keys)));
        catalog.read(
                        "map-2100-unselected",
                        table,
                        1,
                        () ->
                                server.bind(
                                        "SELECT name FROM shapes.maps WHERE k=? LIMIT ?",
                                        any(keys),
                                        huge()))
                .optional();
    }

    private BoundStatement addElements(int key, int part) {
        Map<Integer, String> elements =
                IntStream.range(0, 700)
                        .boxed()
                        .collect(Collectors.toMap(i -> Table.SSTABLES * i + part, _ -> word()));
        return server.bind("UPDATE shapes.maps SET name='a', m=m+? WHERE k=?", elements, key);
    }

    private void hotRows() {
        Table hot = Table.empty("hot", "(k int PRIMARY KEY, n int, l list<text>)");
        IntFunction<Statement<?>> overwrite =
                n ->
                        server.bind(
                                "UPDATE shapes.hot SET n=?, l=? WHERE k=?",
                                n,
                                List.of(word(), word(), word()),
                                n % 10);
        catalog.write("hot-row-write", hot, overwrite);
        catalog.read(
                        "hot-row-read",
                        hot,
                        1,
                        () ->
                                server.bind(
                                        "SELECT * FROM shapes.hot WHERE k=? LIMIT ?",
                                        any(10),
                                        huge()))
                .after(() -> server.executeAll(10_000, overwrite));
        catalog.write(
                "counter",
                Table.empty("counts", "(k int PRIMARY KEY, n counter)"),
                _ -> server.bind("UPDATE shapes.counts SET n=n+1 WHERE k=?", any(10_000)));
    }

    private Table loaded(String name, String definition, int keys, int valueBytes) {
        int perPart = Math.ceilDiv(keys, Table.SSTABLES);
        return new Table(
                name,
                definition,
                part ->
                        server.executeAll(
                                perPart,
                                i -> server.put(name, Table.SSTABLES * i + part, valueBytes)));
    }
}
