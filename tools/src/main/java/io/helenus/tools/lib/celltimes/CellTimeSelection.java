package io.helenus.tools.lib.celltimes;

import com.datastax.oss.driver.api.core.cql.Row;
import io.helenus.cql.CqlWords;
import io.helenus.engine.schema.ColumnKind;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.ListType;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.value.JavaValues;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The columns of an export: stored ones, perhaps followed by a write time and a TTL for each. Immutable.

public record CellTimeSelection(TableSchema table, List<ColumnSchema> columns) {
    /// Appends the write time and the TTL of each column that has them.
    public static List<ColumnSchema> withTimes(List<ColumnSchema> stored) {
        List<ColumnSchema> all = new ArrayList<>(stored);
        for (ColumnSchema column : stored) {
            if (!column.isPrimaryKey()) {
                all.add(derived("writetime", column, NativeType.BIGINT));
                all.add(derived("ttl", column, NativeType.INT));
            }
        }
        return all;
    }

    private static ColumnSchema derived(String function, ColumnSchema column, CqlType type) {
        return new ColumnSchema(
                0,
                "%s(%s)".formatted(function, CqlWords.identifier(column.name())),
                ColumnKind.REGULAR,
                ColumnSchema.NO_POSITION,
                column.isMultiCell() ? new ListType(type, true) : type,
                false);
    }

    /// The name of a write time or TTL is its selector.
    public boolean isDerived(ColumnSchema column) {
        return table.column(column.name()) == null;
    }

    /// The serialized values of a result row.
    public List<byte @Nullable []> values(Row row) {
        List<byte @Nullable []> values = new ArrayList<>(row.size());
        for (int i = 0; i < row.size(); i++) {
            ByteBuffer value = row.getBytesUnsafe(i);
            if (value == null) {
                values.add(null);
                continue;
            }
            byte[] bytes = new byte[value.remaining()];
            value.get(value.position(), bytes);
            values.add(bytes);
        }
        for (int i = columns.size() - 2; i >= 0 && isDerived(columns.get(i)); i -= 2) {
            if (columns.get(i).type() instanceof ListType && !row.isNull(i)) {
                removeNulls(row, i, values);
            }
        }
        return values;
    }

    /// A list in a file has no nulls. The server returns them for the null fields of a user type, and for elements without a TTL.
    private void removeNulls(Row row, int index, List<byte @Nullable []> values) {
        List<Long> allTimestamps = Objects.requireNonNull(row.getList(index, Long.class));
        List<Integer> allTtls = Objects.requireNonNull(row.getList(index + 1, Integer.class));
        List<Long> timestamps = new ArrayList<>();
        List<Integer> ttls = new ArrayList<>();
        for (int i = 0; i < allTimestamps.size(); i++) {
            if (allTimestamps.get(i) != null) {
                timestamps.add(allTimestamps.get(i));
                ttls.add(i < allTtls.size() ? Objects.requireNonNullElse(allTtls.get(i), 0) : 0);
            }
        }
        values.set(index, JavaValues.encode(columns.get(index).type(), timestamps));
        values.set(index + 1, JavaValues.encode(columns.get(index + 1).type(), ttls));
    }
}
