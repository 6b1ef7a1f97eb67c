package io.helenus.tools.command.copy;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatementBuilder;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.NativeType;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.tools.command.copy.CopyColumn.Kind;
import io.helenus.tools.lib.records.RawRow;
import io.helenus.tools.lib.values.BadRowException;
import io.helenus.tools.lib.values.FormulaEscaping;
import io.helenus.tools.lib.values.ValueReader;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Converts a record to a statement. One thread.
final class RowBinder {
    private static final int SHOWN_CHARS_MAX = 100;
    private static final ByteBuffer ZERO = ByteBuffer.allocate(Long.BYTES).asReadOnlyBuffer();

    private final CopyOptions options;
    private final ImportStatements statements;
    private final ValueReader reader;
    private final ByteWriter bytes = new ByteWriter(1024);
    private final int[] ends;
    private final boolean[] isNull;
    private final int keyStart;
    private final int keyEnd;
    private int size;
    private ByteBuffer partition = ZERO;

    RowBinder(CopyOptions options, ImportStatements statements, ValueReader reader) {
        this.options = options;
        this.statements = statements;
        this.reader = reader;
        ends = new int[statements.columns().size()];
        isNull = new boolean[ends.length];
        // The columns of the partition key that stand beside each other, which are nearly always
        // all.
        int start = 0;
        while (statements.columns().get(start).kind() != Kind.PARTITION_KEY) {
            start++;
        }
        int end = start;
        while (end < ends.length && statements.columns().get(end).kind() == Kind.PARTITION_KEY) {
            end++;
        }
        keyStart = start;
        keyEnd = end;
    }

    /// The same for records of one partition, of the record that was bound last.
    ByteBuffer partition() {
        return partition;
    }

    /// How many bytes the values have of the record that was bound last.
    int size() {
        return size;
    }

    BoundStatement bind(RawRow row) throws BadRowException {
        List<CopyColumn> columns = statements.columns();
        String problem = row.problem();
        if (problem == null && row.fieldCount() != columns.size()) {
            problem =
                    "Invalid row length %s should be %s"
                            .formatted(row.fieldCount(), columns.size());
        }
        if (problem != null) {
            throw new BadRowException(
                    problem
                            + row.likelyDelimiter(options.dialect.delimiter(), columns.size())
                                    .map(" (try WITH DELIMITER='%s')"::formatted)
                                    .orElse(""));
        }
        bytes.clear();
        for (int i = 0; i < ends.length; i++) {
            isNull[i] = statements.isSkipped(i) || !read(columns.get(i).type(), row.field(i));
            ends[i] = bytes.length();
        }
        boolean isStatic = isStaticOnly(columns);
        checkKey(columns, isStatic);
        size = bytes.length();
        PreparedStatement prepared = statements.prepared(isStatic);
        BoundStatementBuilder bound = prepared.boundStatementBuilder();
        ByteBuffer all = ByteBuffer.wrap(bytes.toArray());
        int from = start(keyStart);
        partition = all.slice(from, ends[keyEnd - 1] - from);
        int[] markers = statements.markers(isStatic);
        for (int i = 0; i < markers.length; i++) {
            int column = markers[i];
            if (!isNull[column] || statements.acceptsNull(column)) {
                bound.setBytesUnsafe(i, value(columns.get(column), column, all));
            }
        }
        return bound.build();
    }

    /// Appends the value of a field, and returns false if it is null.
    private boolean read(CqlType type, String field) throws BadRowException {
        boolean isText = ValueReader.isText(type);
        String text = isText ? field : field.strip();
        if (field.equals(options.nullMarker)
                || !isText && (text.isEmpty() || text.equals(options.nullMarker))) {
            return false;
        }
        try {
            reader.read(
                    type,
                    isText && options.escapesFormulas ? FormulaEscaping.unescape(text) : text,
                    bytes);
            return true;
        } catch (BadRowException e) {
            String shown =
                    text.length() <= SHOWN_CHARS_MAX
                            ? text
                            : text.substring(0, SHOWN_CHARS_MAX) + "…";
            throw new BadRowException("Failed to parse %s : %s".formatted(shown, e.getMessage()));
        }
    }

    private @Nullable ByteBuffer value(CopyColumn column, int index, ByteBuffer all) {
        if (isNull[index]) {
            return column.type() == NativeType.COUNTER ? ZERO.duplicate() : null;
        }
        int start = start(index);
        return all.slice(start, ends[index] - start);
    }

    private int start(int index) {
        return index == 0 ? 0 : ends[index - 1];
    }

    /// Whether it is a partition without rows: all that it has are static columns.
    private boolean isStaticOnly(List<CopyColumn> columns) {
        boolean anyStatic = false;
        for (int i = 0; i < isNull.length; i++) {
            switch (columns.get(i).kind()) {
                case STATIC -> anyStatic |= !isNull[i];
                case CLUSTERING, REGULAR -> {
                    if (!isNull[i]) {
                        return false;
                    }
                }
                case PARTITION_KEY -> {}
            }
        }
        return anyStatic && statements.hasClustering();
    }

    private void checkKey(List<CopyColumn> columns, boolean isStatic) throws BadRowException {
        for (int i = 0; i < isNull.length; i++) {
            CopyColumn column = columns.get(i);
            boolean isNeeded =
                    column.isPrimaryKey() && (!isStatic || column.kind() == Kind.PARTITION_KEY);
            if (isNeeded && isNull[i]) {
                throw new BadRowException(
                        "Cannot insert null value for primary key column '%s'.%s"
                                .formatted(
                                        column.name(),
                                        options.nullMarker.isEmpty()
                                                ? " If you want to insert empty strings, consider using the"
                                                        + " WITH NULL=<marker> option for COPY."
                                                : ""));
            }
        }
    }
}
