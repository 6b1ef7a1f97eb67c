package io.helenus.tools.command.bulk;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A table with every type in every kind of column, and rows whose values are hard to write as text.
final class EveryTypeTable {
    private static final String NO_BYTES = "no bytes";

    /// A type and literals of its values that text might spoil.
    record Values(String type, List<String> literals) {
        Values(String type, String... literals) {
            this(type, Stream.of(literals).map(literal -> literal(type, literal)).toList());
        }

        private static String literal(String type, String literal) {
            return literal.equals(NO_BYTES) ? "blob_as_%s(0x)".formatted(type) : literal;
        }

        String at(int index) {
            return literals.get(index % literals.size());
        }

        boolean isOrdered() {
            return !type.equals("duration");
        }
    }

    private static final List<Values> TYPES =
            List.of(
                    new Values(
                            "text",
                            "''",
                            "'null'",
                            "'NULL'",
                            "' '",
                            "' padded\t'",
                            "'\"'",
                            "'\"\"'",
                            "'\"quoted\"'",
                            "','",
                            "';'",
                            "'two\nlines'",
                            "'\r'",
                            "'\r\n'",
                            "'\n'",
                            "'#'",
                            "'\\'",
                            "'\\N'",
                            "'\\\"'",
                            "'\\u0041'",
                            "'it''s'",
                            "''''",
                            "'é漢😀'",
                            "'\u0000\u0001\u007f\u0085'",
                            "'\uFEFFmarked'",
                            "'\u2028\u2029'",
                            "'0x'",
                            "'[1]'",
                            "'{'",
                            "'-'",
                            "'true'",
                            "'" + "x".repeat(3_000) + "'"),
                    new Values("ascii", "''", "'a'", "'\"'", "'null'", "'\u0000\u007f'", "',\n'"),
                    new Values("tinyint", "0", "-128", "127"),
                    new Values("smallint", "0", "-32768", "32767"),
                    new Values("int", "0", "-2147483648", "2147483647", NO_BYTES),
                    new Values(
                            "bigint",
                            "-1",
                            "-9223372036854775808",
                            "9223372036854775807",
                            NO_BYTES),
                    new Values(
                            "varint",
                            "0",
                            "-1",
                            "170141183460469231731687303715884105728",
                            "-170141183460469231731687303715884105729",
                            NO_BYTES),
                    new Values(
                            "decimal",
                            "0",
                            "-0.00",
                            "1.500",
                            "1E+3",
                            "-1E-30",
                            "0E+5",
                            "123456789012345678901234567890.123456789",
                            NO_BYTES),
                    new Values(
                            "float",
                            "0.0",
                            "-0.0",
                            "NaN",
                            "Infinity",
                            "-Infinity",
                            "1.4E-45",
                            "3.4028235E38",
                            "0.1",
                            NO_BYTES),
                    new Values(
                            "double",
                            "0.0",
                            "-0.0",
                            "NaN",
                            "Infinity",
                            "-Infinity",
                            "4.9E-324",
                            "1.7976931348623157E308",
                            "0.1",
                            NO_BYTES),
                    new Values("boolean", "true", "false", NO_BYTES),
                    new Values("blob", "0x", "0x00", "0xff0a0d22272c", "0x30783030"),
                    new Values(
                            "uuid",
                            "00000000-0000-0000-0000-000000000000",
                            "ffffffff-ffff-ffff-ffff-ffffffffffff",
                            "5e8f4a2b-1234-4d5e-9abc-def012345678",
                            NO_BYTES),
                    new Values(
                            "timeuuid",
                            "50554d6e-29bb-11e5-b345-feff819cdc9f",
                            "00000000-0000-1000-8080-808080808080",
                            "ffffffff-ffff-1fff-bf7f-7f7f7f7f7f7f",
                            NO_BYTES),
                    new Values(
                            "inet",
                            "'0.0.0.0'",
                            "'255.255.255.255'",
                            "'::'",
                            "'::1'",
                            "'fe80::1:2'",
                            "'2001:db8::ff00:42:8329'",
                            NO_BYTES),
                    new Values(
                            "date",
                            "'1970-01-01'",
                            "'0000-01-01'",
                            "'-0001-12-31'",
                            "'9999-12-31'",
                            "0",
                            "4294967295"),
                    new Values(
                            "time", "'00:00:00'", "'23:59:59.999999999'", "'12:00:00.000000001'"),
                    new Values(
                            "timestamp",
                            "0",
                            "-1",
                            "1",
                            "253402300800000",
                            "-62167219200001",
                            "9223372036854775807",
                            "-9223372036854775808",
                            NO_BYTES),
                    new Values(
                            "duration",
                            "0s",
                            "1y2mo3w4d5h6m7s8ms9us10ns",
                            "-1ns",
                            "-178956970y7mo",
                            "2147483647d",
                            "9223372036854775807ns",
                            "-1mo2d3ns"));

    private EveryTypeTable() {}

    private static List<String> columns() {
        List<String> columns = new ArrayList<>(List.of("p int"));
        for (Values values : TYPES) {
            String type = values.type();
            columns.add("\"V%s\" %s".formatted(type, type));
            columns.add("s_%s %s static".formatted(type, type));
            columns.add("l_%s list<%s>".formatted(type, type));
            columns.add("f_%s frozen<list<%s>>".formatted(type, type));
            columns.add("x_%s vector<%s, 2>".formatted(type, type));
            columns.add("u_%s tuple<%s, int, %s>".formatted(type, type, type));
            columns.add("n_%s map<int, frozen<list<frozen<list<%s>>>>>".formatted(type, type));
            if (values.isOrdered()) {
                columns.add("k_%s %s".formatted(type, type));
                columns.add("c_%s %s".formatted(type, type));
                columns.add("e_%s set<%s> static".formatted(type, type));
                columns.add("m_%s map<%s, %s>".formatted(type, type, type));
                columns.add("o_%s frozen<map<frozen<set<%s>>, %s>>".formatted(type, type, type));
            }
        }
        columns.add("\"User type\" \"Place of\"");
        columns.add("places frozen<list<frozen<\"Place of\">>>");
        return columns;
    }

    private static List<String> named(String prefix) {
        return TYPES.stream()
                .filter(Values::isOrdered)
                .map(values -> prefix + values.type())
                .toList();
    }

    /// @param reversed in which order its columns are declared
    static String table(String name, boolean reversed) {
        List<String> columns = columns();
        return "CREATE TABLE ks.%s (%s, PRIMARY KEY ((p, %s), %s))"
                .formatted(
                        name,
                        String.join(", ", reversed ? columns.reversed() : columns),
                        String.join(", ", named("k_")),
                        String.join(", ", named("c_")));
    }

    static final String PLACE =
            "CREATE TYPE ks.\"Place of\" (\"Street, no\" text, zip int, tags frozen<set<text>>)";

    private static String literal(String column, int row) {
        if (column.equals("\"User type\"")) {
            return switch (row % 3) {
                case 0 -> "{\"Street, no\": 'Main \"St\"', zip: null}";
                case 1 -> "{\"Street, no\": '', tags: {'', 'a''b'}}";
                default -> "{zip: " + row + "}";
            };
        }
        if (column.equals("places")) {
            return "[{\"Street, no\": null, zip: 1}, {zip: 0, tags: {}}]";
        }
        String type = column.replaceAll("^\"V|^._|\"$", "");
        Values values =
                TYPES.stream().filter(each -> each.type().equals(type)).findFirst().orElseThrow();
        String one = values.at(row);
        String other = values.at(row + 1);
        String all = String.join(", ", values.literals());
        return switch (column.charAt(0)) {
            case 'l' -> "[%s, %s]".formatted(one, one);
            case 'f' -> row % 4 == 0 ? "[]" : "[%s]".formatted(all);
            case 'x' -> "[%s, %s]".formatted(values.literals().getFirst(), one(values, row));
            case 'u' -> row % 2 == 0 ? "(null, 1, %s)".formatted(one) : "(%s, null)".formatted(one);
            case 'n' -> "{1: [[%s], []], 2: []}".formatted(all);
            case 'e' -> "{%s}".formatted(all);
            case 'm' -> "{%s: %s, %s: %s}".formatted(one, other, other, one);
            case 'o' -> "{{%s}: %s, {}: %s}".formatted(all, one, other);
            default -> one;
        };
    }

    /// One that is as long as its type wants it.
    private static String one(Values values, int row) {
        List<String> whole =
                values.literals().stream().filter(each -> !each.startsWith("blob_as")).toList();
        return whole.get(row % whole.size());
    }

    static void fill(ToolNode node, int rows) {
        List<String> keys = new ArrayList<>(named("k_"));
        List<String> clustering = named("c_");
        List<String> others =
                columns().stream()
                        .map(column ->
                                column.startsWith("\"")
                                        ? column.substring(0, column.indexOf('"', 1) + 1)
                                        : column.substring(0, column.indexOf(' ')))
                        .filter(name -> !keys.contains(name) && !clustering.contains(name))
                        .filter(name -> !name.equals("p"))
                        .toList();
        for (int row = 0; row < rows; row++) {
            int at = row;
            boolean isStatic = row % 7 == 3;
            List<String> names = new ArrayList<>(keys);
            if (!isStatic) {
                names.addAll(clustering);
            }
            for (int i = 0; i < others.size(); i++) {
                String name = others.get(i);
                boolean fits = !isStatic || name.startsWith("s_") || name.startsWith("e_");
                // Some rows have all columns, some a part of them, some none.
                boolean chosen = row % 5 == 0 || row % 5 < 4 && (i + row) % 3 == 0;
                if (fits && chosen) {
                    names.add(name);
                }
            }
            if (isStatic) {
                names.add("s_bigint");
                names = names.stream().distinct().toList();
            }
            var _ =
                    node.session()
                            .execute(
                                    "INSERT INTO ks.one (p, %s) VALUES (%d, %s)"
                                            .formatted(
                                                    String.join(", ", names),
                                                    row / 3,
                                                    String.join(
                                                            ", ",
                                                            names.stream()
                                                                    .map(name -> literal(name, at))
                                                                    .toList())));
        }
    }
}
