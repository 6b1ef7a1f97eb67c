package io.helenus.cql.advice;

import io.helenus.cql.CqlWords;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A table or view, as `system_schema` describes it.
///
/// @param columns the primary key in its order, then the other columns by name
record Table(String keyspace, String name, List<Column> columns) {
    /// @param kind as in `system_schema.columns`
    record Column(String name, String type, String kind, int position) {
        boolean isPartitionKey() {
            return kind.equals("partition_key");
        }

        boolean isKey() {
            return isPartitionKey() || kind.equals("clustering");
        }

        boolean isText() {
            return type.matches("text|ascii");
        }

        boolean isNumber() {
            return type.matches("(tiny|small|big|var)?int|float|double|decimal|counter");
        }

        String cql() {
            return CqlWords.identifier(name);
        }
    }

    @Nullable Column column(String wanted) {
        return columns.stream().filter(each -> each.name().equals(wanted)).findFirst().orElse(null);
    }

    List<Column> key() {
        return columns.stream().filter(Column::isKey).toList();
    }

    List<Column> partitionKey() {
        return columns.stream().filter(Column::isPartitionKey).toList();
    }

    List<Column> clustering() {
        return key().stream().skip(partitionKey().size()).toList();
    }

    boolean hasCounters() {
        return columns.stream().anyMatch(each -> each.type().equals("counter"));
    }

    /// The name with its keyspace.
    String cql() {
        return CqlWords.identifier(keyspace) + "." + CqlWords.identifier(name);
    }

    /// A sentence that names the primary key.
    String describeKey() {
        return "%s has the partition key (%s)%s."
                .formatted(
                        cql(),
                        list(partitionKey()),
                        clustering().isEmpty()
                                ? ""
                                : " and is clustered by (" + list(clustering()) + ")");
    }

    static String list(Collection<Column> columns) {
        return columns.stream().map(Column::cql).collect(Collectors.joining(", "));
    }
}
