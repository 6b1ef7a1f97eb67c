package io.helenus.engine.query.shortcut;

import static io.helenus.engine.query.shortcut.Template.value;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// Generates valid queries of a [RandomTable].
final class RandomReads {
    private final Random random;
    private final RandomTable table;

    RandomReads(Random random, RandomTable table) {
        this.random = random;
        this.table = table;
    }

    /// The first or last whole rows of the busiest partition: the head of a queue.
    Template head(boolean reversed) {
        return new Template(
                "SELECT * FROM t WHERE "
                        + table.partition(0)
                        + order(reversed)
                        + " LIMIT "
                        + value(table.any(1, 10)));
    }

    Template next() {
        String partition = " WHERE " + table.partition(table.anyPartition());
        return new Template(
                switch (random.nextInt(14)) {
                    case 0, 1 -> select() + partition + table.row(table.anyRow());
                    case 2 ->
                            select()
                                    + partition
                                    + table.severalRows()
                                    + order(table.oneIn(2))
                                    + limits();
                    case 3 ->
                            select()
                                    + " WHERE "
                                    + table.severalPartitions()
                                    + (table.oneIn(3) ? table.severalRows() : maybeSlice())
                                    + limits();
                    case 4 -> select() + (table.oneIn(2) ? "" : " WHERE " + tokens()) + limits();
                    case 5 -> table.isWide() && table.oneIn(2) ? firstRows() : overPartitions();
                    case 6, 7 ->
                            select()
                                    + " WHERE "
                                    + (table.oneIn(4) ? tokens() + " AND " : "")
                                    + filters()
                                    + limits()
                                    + " ALLOW FILTERING";
                    case 8, 9 ->
                            select()
                                    + partition
                                    + maybeSlice()
                                    + " AND "
                                    + filters()
                                    + limits()
                                    + " ALLOW FILTERING";
                    case 10 ->
                            "SELECT %s FROM t".formatted(aggregates()) + partition + maybeSlice();
                    default ->
                            select() + partition + maybeSlice() + order(table.oneIn(2)) + limits();
                });
    }

    private String overPartitions() {
        String key = table.partitionNames();
        return table.oneIn(2)
                ? "SELECT DISTINCT %s%s FROM t".formatted(key, table.hasStatics ? ", s" : "")
                : "SELECT %s, %s FROM t GROUP BY %s".formatted(key, aggregates(), key);
    }

    /// Groups that their first row decides, unless a `min` or `max` opposes the order of reading.
    private String firstRows() {
        int depth = random.nextInt(table.clusteringNames().size());
        List<String> key = new ArrayList<>(List.of(table.partitionNames()));
        key.addAll(table.clusteringNames().subList(0, depth));
        String next = table.clusteringNames().get(depth);
        String extreme = "SELECT %s(%s) FROM t".formatted(table.oneIn(2) ? "min" : "max", next);
        String grouped = " GROUP BY " + String.join(", ", key);
        String select = table.oneIn(2) ? select() : extreme;
        return switch (random.nextInt(5)) {
            case 0 -> select + grouped + limits();
            case 1 -> select + " WHERE " + filters() + grouped + limits() + " ALLOW FILTERING";
            case 2 -> select + " WHERE " + table.severalPartitions() + maybeSlice() + grouped;
            case 3 -> extreme + " WHERE " + table.severalPartitions() + maybeSlice();
            default ->
                    select
                            + " WHERE "
                            + table.partition(table.anyPartition())
                            + maybeSlice()
                            + grouped
                            + order(table.oneIn(2))
                            + limits();
        };
    }

    private String aggregates() {
        return table.any(List.of("count(*)", "count(big)", "sum(n), max(w), count(v)"));
    }

    private String select() {
        if (table.oneIn(3)) {
            return "SELECT * FROM t";
        }
        List<String> columns =
                new ArrayList<>(
                        List.of(
                                table.keyNames(),
                                "v",
                                "n",
                                "w",
                                "big",
                                "writetime(v)",
                                "ttl(w)",
                                "writetime(big)"));
        if (table.hasCollections) {
            columns.addAll(
                    List.of(
                            "m",
                            "e",
                            "l",
                            "u",
                            "u.b",
                            "maxwritetime(m)",
                            part("m"),
                            part("m"),
                            part("m"),
                            part("e")));
        }
        Collections.shuffle(columns, random);
        String selected = String.join(", ", columns.subList(0, table.any(1, 2, 4)));
        if (table.hasStatics && table.oneIn(3)) {
            selected += ", " + (table.hasCollections && table.oneIn(2) ? part("sm") : "s");
        }
        return "SELECT %s FROM t".formatted(selected);
    }

    private String part(String collection) {
        int key = random.nextInt(table.any(5, RandomTable.ELEMENTS));
        String from = value(key);
        return collection
                + "["
                + table.any(
                        List.of(
                                from,
                                from,
                                from,
                                from + " .. " + value(key + 9),
                                from + " ..",
                                ".. " + from))
                + "]";
    }

    /// Conditions that match from no row to nearly all.
    private String filters() {
        int n = random.nextInt(Math.max(table.rows, table.partitions));
        String small = value(random.nextInt(5));
        List<String> filters = new ArrayList<>();
        filters.add(table.any(List.of("v = ", "v = ", "v >= ", "v < ")) + small);
        filters.add(
                table.any(List.of("n = ", "n >= ", "n < ", "n > " + value(n - 50) + " AND n <= "))
                        + value(n));
        filters.add("w = " + value("'w" + random.nextInt(4) + "'"));
        if (table.hasCollections && table.oneIn(2)) {
            filters.add(table.any(List.of("e CONTAINS ", "m CONTAINS KEY ")) + small);
            filters.add("m[%s] = 'w0'".formatted(small));
        }
        if (table.hasStatics && table.oneIn(2)) {
            filters.add(table.any(List.of("s = ", "s <= ")) + small);
        }
        Collections.shuffle(filters, random);
        List<String> chosen = filters.subList(0, table.any(1, 1, 2, 2, 3));
        return chosen.size() > 1 && table.oneIn(6)
                ? "(" + String.join(" OR ", chosen) + ")"
                : String.join(" AND ", chosen);
    }

    private String tokens() {
        return "token(%s) %s token(%s)"
                .formatted(
                        table.partitionNames(),
                        table.any(List.of("<", "<=", ">", ">=")),
                        table.partitionValues(table.anyPartition()));
    }

    private String maybeSlice() {
        return table.oneIn(2) ? table.slice() : "";
    }

    private String order(boolean reversed) {
        return reversed && table.isWide() ? " ORDER BY " + table.order(true) : "";
    }

    private String limits() {
        return (table.oneIn(5) ? " PER PARTITION LIMIT " + value(table.any(1, 3, 270)) : "")
                + (table.oneIn(4) ? "" : " LIMIT " + value(table.any(1, 2, 10, 20, 300, 1_100)));
    }
}
