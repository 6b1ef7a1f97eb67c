package io.helenus.tools.command.bench.profile;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.metadata.schema.ColumnMetadata;
import com.datastax.oss.driver.api.core.metadata.schema.RelationMetadata;
import com.datastax.oss.driver.api.core.type.DataType;
import com.datastax.oss.driver.api.core.type.DataTypes;
import io.helenus.tools.command.bench.workload.Hashing;
import io.helenus.tools.lib.cli.CommandFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The expected contents of one table. Partition key and static columns depend on the partition's number, clustering
/// columns on the row's number, and the others on both.
final class TableModel {
    /// The value of a column in a row of the data set.
    interface Column {
        Object value(long partition, int row);
    }

    private final Profile profile;
    private final Map<CqlIdentifier, Column> columns = new HashMap<>();
    private final Set<CqlIdentifier> partitionColumns = new HashSet<>();
    private final List<CqlIdentifier> clustering;
    private final Map<List<Object>, Integer> rowNumbers = new HashMap<>();

    TableModel(RelationMetadata table, Profile profile) {
        this.profile = profile;
        List<ColumnMetadata> clusteringColumns = List.copyOf(table.getClusteringColumns().keySet());
        clustering = clusteringColumns.stream().map(ColumnMetadata::getName).toList();
        addKey(table.getPartitionKey(), profile.partitions(), true);
        addKey(clusteringColumns, profile.rowsPerPartition(), false);
        for (ColumnMetadata column : table.getColumns().values()) {
            if (column.isStatic() || table.getPartitionKey().contains(column)) {
                partitionColumns.add(column.getName());
            }
            if (!columns.containsKey(column.getName())) {
                columns.put(column.getName(), regular(column));
            }
        }
    }

    /// Null if the table has no such column.
    @Nullable Column column(CqlIdentifier name) {
        return columns.get(name);
    }

    boolean isSameInAllRows(CqlIdentifier column) {
        return partitionColumns.contains(column);
    }

    List<CqlIdentifier> clustering() {
        return clustering;
    }

    /// Maps clustering values to row numbers. It is built on first use, on the main thread.
    Map<List<Object>, Integer> rowNumbers() {
        int rows = clustering.isEmpty() ? 1 : profile.rowsPerPartition();
        for (int row = rowNumbers.size(); row < rows; row++) {
            List<Object> key = new ArrayList<>(clustering.size());
            for (CqlIdentifier name : clustering) {
                key.add(Objects.requireNonNull(columns.get(name)).value(0, row));
            }
            rowNumbers.put(key, row);
        }
        return rowNumbers;
    }

    /// A column or bind marker whose values are chosen by hash.
    static Column hashed(CqlIdentifier name, ValueGenerator generator, boolean variesByRow) {
        long seed = name.asInternal().hashCode();
        return (partition, row) ->
                generator.pick(Hashing.hash(Hashing.hash(seed, partition), variesByRow ? row : 0));
    }

    static ValueGenerator generator(CqlIdentifier name, DataType type, Profile profile) {
        Profile.ColumnSpec spec = profile.columns().get(name.asInternal());
        if (spec == null && type.equals(DataTypes.COUNTER)) {
            return new ValueGenerator(1, _ -> 1L);
        }
        try {
            return ValueGenerator.of(type, spec == null ? Profile.ColumnSpec.DEFAULT : spec);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(
                    "column %s (%s): %s"
                            .formatted(name.asInternal(), type.asCql(false, true), e.getMessage()),
                    e);
        }
    }

    private Column regular(ColumnMetadata column) {
        return hashed(
                column.getName(), generator(column), !column.isStatic() && !clustering.isEmpty());
    }

    private ValueGenerator generator(ColumnMetadata column) {
        return generator(column.getName(), column.getType(), profile);
    }

    /// Spreads `count` numbers over the columns of a key as the digits of a mixed-radix number, so that keys are
    /// distinct even if no single column has enough values.
    private void addKey(List<ColumnMetadata> key, long count, boolean isPartitionKey) {
        List<ColumnMetadata> ascending = new ArrayList<>(key);
        ascending.sort(Comparator.comparingLong(column -> generator(column).cardinality()));
        long combinations = 1;
        boolean isEnough = key.isEmpty();
        for (ColumnMetadata column : ascending) {
            ValueGenerator generator = generator(column);
            long divisor = combinations;
            columns.put(
                    column.getName(),
                    (partition, row) ->
                            generator.pick((isPartitionKey ? partition : row) / divisor));
            if (generator.cardinality() >= Math.ceilDiv(count, combinations)) {
                isEnough = true;
            } else {
                combinations *= generator.cardinality();
            }
        }
        if (!isEnough) {
            throw new CommandFailure(
                    "the %s of table %s can have %s distinct values, but %s is %s"
                            .formatted(
                                    isPartitionKey ? "partition key" : "clustering key",
                                    key.getFirst().getParent().asInternal(),
                                    combinations,
                                    isPartitionKey ? "partitions" : "rows_per_partition",
                                    count));
        }
    }
}
