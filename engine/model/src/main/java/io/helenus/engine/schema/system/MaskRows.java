package io.helenus.engine.schema.system;

import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.MaskSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.Elements;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.TupleType;
import io.helenus.engine.types.UserType;
import io.helenus.engine.types.value.Wire;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;

/// The rows of `system_schema.column_masks`.
final class MaskRows {
    private MaskRows() {}

    static boolean hasMasks(TableSchema table) {
        for (ColumnSchema column : table.columns()) {
            if (column.mask() != null) {
                return true;
            }
        }
        return false;
    }

    static void masks(TableSchema shown, VirtualRows rows) {
        for (ColumnSchema column : shown.columns()) {
            MaskSchema mask = column.mask();
            if (mask == null) {
                continue;
            }
            List<MaskSchema.Argument> arguments = mask.arguments();
            rows.add()
                    .text("keyspace_name", shown.keyspace())
                    .text("table_name", shown.name())
                    .text("column_name", column.name())
                    .set(
                            "function_argument_nulls",
                            Wire.list(arguments, each -> Wire.bool(each.value() == null)))
                    .set(
                            "function_argument_types",
                            Wire.list(arguments, each -> Wire.text(each.type().cqlName())))
                    .set(
                            "function_argument_values",
                            Wire.texts(arguments.stream().map(MaskRows::text).toList()))
                    .text("function_keyspace", mask.keyspace())
                    .text("function_name", mask.function());
        }
    }

    private static String text(MaskSchema.Argument argument) {
        byte[] bytes = argument.bytes();
        return bytes == null ? "" : text(argument.type(), bytes);
    }

    /// As Cassandra writes values outside of CQL: texts without quotes, and collections as their bytes.
    private static String text(CqlType type, byte[] value) {
        return switch (type) {
            case TupleType _, UserType _ -> tuple(type, value);
            case NativeType.ASCII, NativeType.TEXT -> Wire.string(value);
            case NativeType.BLOB -> HexFormat.of().formatHex(value);
            case NativeType _ -> type.format(value).replace("'", "");
            default -> HexFormat.of().formatHex(value);
        };
    }

    private static String tuple(CqlType type, byte[] value) {
        StringJoiner text = new StringJoiner(":");
        Elements parts = new Elements().wrap(type, value, 0, value.length);
        for (CqlType part : type.subTypes()) {
            if (!parts.next() || parts.length() < 0) {
                text.add("@");
                continue;
            }
            int end = parts.offset() + parts.length();
            text.add(
                    text(part, Arrays.copyOfRange(parts.array(), parts.offset(), end))
                            .replace(":", "\\:")
                            .replace("@", "\\@"));
        }
        return text.toString();
    }
}
