package io.helenus.test.where;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A random SELECT, and what its rows are.
final class RandomSelect {
    private final RandomTable table;
    private final RandomWhere where;
    private final Question question;
    private final List<Column> columns;
    private final boolean distinct;
    private final boolean counts;
    private final List<Ordering> orderings = new ArrayList<>();
    private @Nullable Integer limit;
    private @Nullable Integer perPartitionLimit;

    private record Ordering(Column column, boolean descending) {
        boolean isReversed() {
            return descending != column.descending();
        }
    }

    RandomSelect(Random random, RandomTable table, String name) {
        this.table = table;
        where = new RandomWhere(random, table, false, false);
        distinct = random.nextInt(12) == 0;
        counts = !distinct && random.nextInt(25) == 0;
        columns = columns(random);
        List<Bound> values = new ArrayList<>(where.values());
        StringBuilder cql = new StringBuilder("SELECT ");
        cql.append(distinct ? "DISTINCT " : "")
                .append(
                        counts
                                ? "count(*)"
                                : columns.equals(table.columns())
                                        ? "*"
                                        : columns.stream()
                                                .map(Column::name)
                                                .collect(Collectors.joining(", ")))
                .append(" FROM ")
                .append(name);
        if (!where.isEmpty()) {
            cql.append(" WHERE ").append(where.text());
        }
        if (!table.clustering.isEmpty() && random.nextInt(7) == 0) {
            order(random);
            cql.append(
                    orderings.stream()
                            .map(each -> each.column.name() + (each.descending ? " DESC" : " ASC"))
                            .collect(Collectors.joining(", ", " ORDER BY ", "")));
        }
        if (random.nextInt(distinct || counts ? 30 : 8) == 0) {
            perPartitionLimit = 1 + random.nextInt(3);
            cql.append(" PER PARTITION LIMIT ").append(limit(random, perPartitionLimit, values));
        }
        if (random.nextInt(6) == 0) {
            limit = 1 + random.nextInt(6);
            cql.append(" LIMIT ").append(limit(random, limit, values));
        }
        if (random.nextInt(100) < 50) {
            cql.append(" ALLOW FILTERING");
        }
        question = new Question(cql.toString(), values);
    }

    private static String limit(Random random, int limit, List<Bound> values) {
        if (random.nextInt(4) > 0) {
            return String.valueOf(limit);
        }
        values.add(Bound.of(RandomTable.INT.bytes(limit)));
        return "?";
    }

    private List<Column> columns(Random random) {
        if (distinct) {
            List<Column> some = new ArrayList<>(table.partition);
            some.addAll(table.statics());
            some.removeIf(column -> column.role() == Column.Role.STATIC && random.nextInt(2) == 0);
            if (random.nextInt(15) == 0) {
                some.remove(random.nextInt(some.size()));
            }
            if (random.nextInt(20) == 0) {
                some.add(table.columns().getLast());
            }
            return some.isEmpty() ? table.partition : some;
        }
        if (random.nextInt(100) < 60) {
            return table.columns();
        }
        List<Column> some = new ArrayList<>(table.columns());
        some.removeIf(_ -> random.nextInt(100) < 60);
        return some.isEmpty() ? table.partition : some;
    }

    private void order(Random random) {
        boolean reversed = random.nextInt(4) > 0;
        int count = 1 + random.nextInt(table.clustering.size());
        int first = random.nextInt(6) == 0 ? random.nextInt(count) : 0;
        for (Column column : table.clustering.subList(first, count)) {
            boolean against = random.nextInt(25) == 0 ? !reversed : reversed;
            orderings.add(new Ordering(column, column.descending() != against));
        }
    }

    Question question() {
        return question;
    }

    boolean isBeyondPeer() {
        return where.isBeyondPeer() || selectsTopRows();
    }

    /// Whether it has a LIMIT on another order than the clustering order, which Cassandra rejects.
    private boolean selectsTopRows() {
        if (orderings.isEmpty()
                || limit == null
                || distinct
                || counts
                || perPartitionLimit != null) {
            return false;
        }
        int omitted = table.clustering.indexOf(orderings.getFirst().column);
        return !where.hasPartitionKeys()
                || !where.areConstant(table.clustering.subList(0, omitted))
                || orderings.stream().map(Ordering::isReversed).distinct().count() > 1;
    }

    /// Whether [#rows] knows what it means, should it be valid.
    boolean hasMeaning() {
        return !where.isUnusual();
    }

    /// What a valid one has.
    List<String> rows(PlainRows content) {
        List<PlainRows.Values> found = new ArrayList<>();
        Stream<PlainRows.Partition> partitions = content.partitions().stream();
        boolean top = selectsTopRows();
        if (where.hasPartitionKeys() && !top) {
            partitions = partitions.sorted(by(table.partition));
        }
        partitions.forEach(partition -> found.addAll(rows(partition)));
        if (!orderings.isEmpty()) {
            found.sort((a, b) -> {
                for (Ordering ordering : orderings) {
                    int order = PlainRows.compare(ordering.column, a, b);
                    if (order != 0) {
                        boolean hasNull =
                                a.get(ordering.column) == null || b.get(ordering.column) == null;
                        return ordering.descending || top && hasNull ? -order : order;
                    }
                }
                return 0;
            });
        }
        if (counts) {
            StringBuilder row = new StringBuilder();
            byte[] count = new byte[Long.BYTES];
            System.arraycopy(RandomTable.INT.bytes(found.size()), 0, count, 4, 4);
            Answer.append(row, "count", count);
            return List.of(row.toString());
        }
        return found.stream()
                .limit(limit == null ? Integer.MAX_VALUE : limit)
                .map(row -> Answer.row(columns, row))
                .toList();
    }

    private static Comparator<PlainRows.Values> by(List<Column> columns) {
        return (a, b) -> {
            for (Column column : columns) {
                int order = PlainRows.compare(column, a, b);
                if (order != 0) {
                    return order;
                }
            }
            return 0;
        };
    }

    private List<? extends PlainRows.Values> rows(PlainRows.Partition partition) {
        boolean ofPartition =
                !where.restricts(Column.Role.CLUSTERING) && !where.restricts(Column.Role.REGULAR);
        if (distinct || partition.rows.isEmpty()) {
            return ofPartition && where.accepts(partition) ? List.of(partition) : List.of();
        }
        boolean reversed =
                !orderings.isEmpty() && orderings.getFirst().isReversed() && !selectsTopRows();
        List<PlainRows.Row> rows = reversed ? partition.rows.reversed() : partition.rows;
        return rows.stream()
                .filter(where::accepts)
                .limit(perPartitionLimit == null ? Integer.MAX_VALUE : perPartitionLimit)
                .toList();
    }
}
