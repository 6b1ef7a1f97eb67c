package io.helenus.tools.lib.cassandra;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The supported SSTable versions, grouped by the differences that matter to a sequential reader.
enum FormatVersion {
    /// Cassandra 3.x and ScyllaDB. `ms` and `mt` are ScyllaDB's `me` with trie indexes.
    CASSANDRA_3("ma", "mb", "mc", "md", "me", "ms", "mt"),
    CASSANDRA_4("na", "nb"),

    /// `pa` and `ea` are those of Cassandra 6, which only appends a dictionary to `CompressionInfo.db`.
    CASSANDRA_5("oa", "da", "pa", "ea");

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> names;

    FormatVersion(String... names) {
        this.names = List.of(names);
    }

    static @Nullable FormatVersion named(String name) {
        return Stream.of(values())
                .filter(version -> version.names.contains(name))
                .findFirst()
                .orElse(null);
    }

    static String allNames() {
        return Stream.of(values())
                .flatMap(version -> version.names.stream())
                .collect(Collectors.joining(", "));
    }

    boolean hasStatisticsChecksums() {
        return this != CASSANDRA_3;
    }

    /// Whether chunks that do not compress well enough are stored as they are.
    boolean hasMaxCompressedLength() {
        return this != CASSANDRA_3;
    }

    /// Whether a partition without a deletion spends one byte on it instead of twelve.
    boolean hasShortPartitionDeletion() {
        return this == CASSANDRA_5;
    }

    /// Cassandra 3.0 does not mark frozen user types in the header, and shares its version names with 3.11, which does
    /// (CASSANDRA-15035).
    boolean marksFrozenUserTypes() {
        return this != CASSANDRA_3;
    }
}
