package io.helenus.tools.lib.infer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Proposes the smallest primary key that is unique in a sample. It considers identifiers, texts and times. A measurement may be unique
/// by chance, but does not identify a row.

final class KeyChooser {
    private static final int CANDIDATES_MAX = 10;
    private static final int KEY_COLUMNS_MAX = 4;
    private static final Pattern IDENTIFIER =
            Pattern.compile("(.*_)?(id|key|code|no|nr|number|index|seq|version|line|sku|zip)");
    private static final Pattern PERIOD =
            Pattern.compile("(.*_)?(year|quarter|month|week|day|hour|date|time|timestamp|ts)");

    /// In the order in which they stand in a key.
    private enum Role {
        IDENTIFIER,
        LABEL,
        TIME
    }

    private record Candidate(String name, int index, Role role) {}

    private final KeySample sample;
    private final List<Candidate> candidates = new ArrayList<>();

    KeyChooser(KeySample sample) {
        this.sample = sample;
    }

    void consider(String name, ColumnProfile column) {
        Role role = role(name, column);
        if (role != null && column.isAlwaysSet(sample.records()) && sample.has(column.index())) {
            candidates.add(new Candidate(name, column.index(), role));
        }
    }

    private static @Nullable Role role(String name, ColumnProfile column) {
        return switch (column.type()) {
            case "uuid", "timeuuid" -> Role.IDENTIFIER;
            case "date", "timestamp", "time" -> Role.TIME;
            case "text", "ascii", "inet", "tinyint", "smallint", "int", "bigint", "varint" -> {
                if (IDENTIFIER.matcher(name).matches()) {
                    yield Role.IDENTIFIER;
                }
                if (PERIOD.matcher(name).matches()) {
                    yield Role.TIME;
                }
                yield !column.type().endsWith("int") || column.index() == 0 ? Role.LABEL : null;
            }
            default -> null;
        };
    }

    Optional<PrimaryKey> choose() {
        List<Candidate> best =
                candidates.stream()
                        .sorted(
                                Comparator.comparing((Candidate each) -> !each.name().equals("id"))
                                        .thenComparing(each -> each.role() != Role.IDENTIFIER))
                        .limit(CANDIDATES_MAX)
                        .toList();
        if (best.isEmpty() || !sample.isUnique(indexes(best))) {
            return Optional.empty();
        }
        return IntStream.range(1, 1 << best.size())
                .filter(subset -> Integer.bitCount(subset) <= KEY_COLUMNS_MAX)
                .boxed()
                .sorted(Comparator.comparingInt(Integer::bitCount))
                .map(subset ->
                        IntStream.range(0, best.size())
                                .filter(i -> (subset & (1 << i)) != 0)
                                .mapToObj(best::get)
                                .toList())
                .filter(columns -> sample.isUnique(indexes(columns)))
                .findFirst()
                .map(this::arrange);
    }

    /// Times come last, so that they can be read in ranges. The partition key grows until partitions are small enough.
    private PrimaryKey arrange(List<Candidate> columns) {
        List<Candidate> ordered =
                columns.stream()
                        .sorted(
                                Comparator.comparing(Candidate::role)
                                        .thenComparingInt(Candidate::index))
                        .toList();
        int size = 1;
        while (size < ordered.size()
                && sample.hasGroupAbove(
                        indexes(ordered.subList(0, size)), PrimaryKey.PARTITION_ROWS_ADVISED)) {
            size++;
        }
        return new PrimaryKey(ordered.stream().map(Candidate::name).toList(), size);
    }

    private static int[] indexes(List<Candidate> columns) {
        return columns.stream().mapToInt(Candidate::index).toArray();
    }
}
