package io.helenus.engine.schema.system;

import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.value.Wire;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds a row of a virtual table by column name.
public final class VirtualRow {
    private final TableSchema table;
    private final byte[] @Nullable [] values;

    VirtualRow(TableSchema table) {
        this.table = table;
        this.values = new byte[table.columns().size()] @Nullable [];
    }

    public VirtualRow set(String column, byte @Nullable [] value) {
        List<ColumnSchema> columns = table.columns();
        for (int i = 0; i < values.length; i++) {
            if (columns.get(i).name().equals(column)) {
                values[i] = value;
                return this;
            }
        }
        throw new IllegalArgumentException(table + " has no column " + column);
    }

    public VirtualRow text(String column, @Nullable String value) {
        return set(column, Wire.textOrNull(value));
    }

    public VirtualRow time(String column, @Nullable Instant value) {
        return set(column, value == null ? null : Wire.int64(value.toEpochMilli()));
    }

    byte[] @Nullable [] values() {
        return values;
    }
}
