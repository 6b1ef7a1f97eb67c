package io.helenus.tools.lib.rows;

import io.helenus.cql.CqlWords;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.InvalidValueException;
import io.helenus.engine.types.MapType;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.UserType;
import io.helenus.engine.types.value.NormalForm;
import io.helenus.sstable.model.ByteWriter;
import java.util.List;

/// Formats values as CQL literals in their normal form.
final class Literals {
    private static final int MAX_VALUE_CHARS = 80;

    private Literals() {}

    /// An invalid value is shown as a blob.
    static String of(CqlType type, byte[] value) {
        try {
            type.validate(value);
        } catch (InvalidValueException _) {
            return NativeType.BLOB.format(value);
        }
        ByteWriter normal = new ByteWriter();
        NormalForm.of(type).write(value, 0, value.length, normal);
        return type.format(normal.toArray());
    }

    /// Abbreviated for a message.
    static String of(Cell cell) {
        return of(cell, MAX_VALUE_CHARS);
    }

    static String of(Cell cell, int maxChars) {
        CqlType type = cell.column().type();
        if (!type.isMultiCell()) {
            return of(type, cell.value(), maxChars);
        }
        List<CqlType> parts = type.subTypes();
        return switch (type) {
            case MapType _ ->
                    "{%s: %s}"
                            .formatted(
                                    of(parts.get(0), cell.path(), maxChars),
                                    of(parts.get(1), cell.value(), maxChars));
            case UserType user ->
                    "{%s: %s}"
                            .formatted(
                                    CqlWords.identifier(user.fieldNames().get(cell.position())),
                                    of(parts.get(cell.position()), cell.value(), maxChars));
            default -> "element " + of(parts.getFirst(), cell.element(), maxChars);
        };
    }

    private static String of(CqlType type, byte[] value, int maxChars) {
        String text = of(type, value);
        return text.length() <= maxChars ? text : text.substring(0, maxChars) + "…";
    }
}
