package io.helenus.tools.lib.infer;

import io.helenus.cql.CqlWords;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The columns of a primary key.
///
/// @param partitionColumns how many of them form the partition key

public record PrimaryKey(List<String> columns, int partitionColumns) {
    /// Larger partitions are slow to repair and to compact, and load their replicas unevenly.
    public static final long PARTITION_ROWS_ADVISED = 100_000;

    public static final long PARTITION_BYTES_ADVISED = 100L << 20;

    private static final Pattern NAME = Pattern.compile("(?:\"[^\"]*\")++|[^\\s,()\"][^,()\"]*+");
    private static final Pattern FORM = Pattern.compile("(n|\\(n(?:,n)*\\))(?:,n)*");

    public PrimaryKey {
        columns = List.copyOf(columns);
    }

    /// Parses what CQL has between the parentheses of `PRIMARY KEY (…)`. The names stay as they are written.
    public static Optional<PrimaryKey> parse(String text) {
        String shape = NAME.matcher(text).replaceAll("n").replaceAll("\\s", "");
        Matcher form =
                FORM.matcher(
                        shape.startsWith("((") && shape.endsWith(")")
                                ? shape.substring(1, shape.length() - 1)
                                : shape);
        if (!form.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                new PrimaryKey(
                        NAME.matcher(text).results().map(name -> name.group().strip()).toList(),
                        form.group(1).split(",", -1).length));
    }

    public PrimaryKey withClustering(String column) {
        return new PrimaryKey(
                Stream.concat(columns.stream(), Stream.of(column)).toList(), partitionColumns);
    }

    @Override
    public String toString() {
        List<String> names = columns.stream().map(CqlWords::identifier).toList();
        if (names.size() == 1) {
            return names.getFirst();
        }
        return "("
                + String.join(", ", names.subList(0, partitionColumns))
                + ")"
                + names.stream()
                        .skip(partitionColumns)
                        .map(name -> ", " + name)
                        .collect(Collectors.joining());
    }
}
