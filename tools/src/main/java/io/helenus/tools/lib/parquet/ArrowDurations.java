package io.helenus.tools.lib.parquet;

import dev.hardwood.metadata.FileMetaData;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds the units of Arrow's durations, which pandas and Polars store as plain integers. They are in the footer's `ARROW:schema`,
/// an Arrow IPC message in FlatBuffers, whose leaf fields are in the order of Parquet's columns.
final class ArrowDurations {
    // Field numbers of Arrow's Message.fbs and Schema.fbs.
    private static final int MESSAGE_HEADER = 2;
    private static final int SCHEMA_FIELDS = 1;
    private static final int FIELD_TYPE_TAG = 2;
    private static final int FIELD_TYPE = 3;
    private static final int FIELD_CHILDREN = 5;
    private static final int DURATION_UNIT = 0;

    private static final int DURATION_TAG = 18;
    private static final int CONTINUATION = -1;
    private static final int ABSENT = -1;
    private static final List<ChronoUnit> UNITS =
            List.of(ChronoUnit.SECONDS, ChronoUnit.MILLIS, ChronoUnit.MICROS, ChronoUnit.NANOS);

    private final ByteBuffer message;
    private final Map<Integer, ChronoUnit> units = new HashMap<>();
    private int leaves;

    /// Bounds the traversal of a damaged message.
    private int fieldsLeft;

    private ArrowDurations(String base64, int fieldsMax) {
        message =
                ByteBuffer.wrap(Base64.getDecoder().decode(base64)).order(ByteOrder.LITTLE_ENDIAN);
        fieldsLeft = fieldsMax;
    }

    /// By the index of the leaf column. Empty without a usable Arrow schema; a duration is then rejected for lack of a unit.
    static Map<Integer, ChronoUnit> units(FileMetaData footer, int columns) {
        String base64 = footer.keyValueMetadata().get("ARROW:schema");
        if (base64 == null) {
            return Map.of();
        }
        try {
            return new ArrowDurations(base64, footer.schema().size()).read(columns);
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            return Map.of();
        }
    }

    private Map<Integer, ChronoUnit> read(int columns) {
        int root = follow((message.getInt(0) == CONTINUATION ? 2 : 1) * Integer.BYTES);
        visitAll(follow(slot(follow(slot(root, MESSAGE_HEADER)), SCHEMA_FIELDS)));
        return leaves == columns ? units : Map.of();
    }

    private void visitAll(int vector) {
        for (int i = 1; i <= message.getInt(vector) && fieldsLeft > 0; i++) {
            fieldsLeft--;
            visit(follow(vector + i * Integer.BYTES));
        }
    }

    private void visit(int field) {
        int children = slot(field, FIELD_CHILDREN);
        if (children != ABSENT && message.getInt(follow(children)) > 0) {
            visitAll(follow(children));
            return;
        }
        if (message.get(slot(field, FIELD_TYPE_TAG)) == DURATION_TAG) {
            int unit = slot(follow(slot(field, FIELD_TYPE)), DURATION_UNIT);
            units.put(
                    leaves, unit == ABSENT ? ChronoUnit.MILLIS : UNITS.get(message.getShort(unit)));
        }
        leaves++;
    }

    private int follow(int reference) {
        return reference + message.getInt(reference);
    }

    /// The position of a table's field, which is absent if it has its default value.
    private int slot(int table, int number) {
        int vtable = table - message.getInt(table);
        int entry = (2 + number) * Short.BYTES;
        int offset = entry < message.getChar(vtable) ? message.getChar(vtable + entry) : 0;
        return offset == 0 ? ABSENT : table + offset;
    }
}
