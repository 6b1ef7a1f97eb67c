package io.helenus.tools.command.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every importer reads every type from every exporter without loss. `-Dhelenus.seed=N` draws other values.
@Tag("extended")
class ExchangeTest {
    private static final long SEED = Long.getLong("helenus.seed", 1);
    private static final String KEYSPACE =
            "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}";
    private static final List<String> TYPES =
            List.of(
                    ("ascii bigint blob boolean date decimal double duration float inet int "
                                    + "smallint text time timestamp timeuuid tinyint uuid varint")
                            .split(" ", -1));
    private static final List<String> FRAGMENTS =
            List.of("a|N|n|NULL|None|0x|\\|\"|''|,|;|:|=| |\t|\n|\r|\0|[|}|(|#|.".split("\\|", -1));

    @TempDir Path directory;
    private final Random random = new Random(SEED);

    /// Parquet is left out, because it has no empty numbers.
    @Test
    void extremeValues() throws IOException {
        try (ToolNode node =
                new ToolNode(
                        directory,
                        KEYSPACE,
                        EveryTypeTable.PLACE,
                        EveryTypeTable.table("one", false),
                        EveryTypeTable.table("two", true))) {
            EveryTypeTable.fill(node, 35);
            // COPY TO writes timestamps after the year 9999 as numbers, whose unit is not guessed.
            exchange(node, List.of("csv", "ndjson"), List.of("--epoch-unit", "ms"));
        }
    }

    @Test
    void randomValues() throws IOException {
        List<Column> columns = new ArrayList<>();
        for (String type : TYPES) {
            String key = type.equals("duration") ? "int" : type;
            columns.add(new Column("a_" + type, type, () -> literal(type)));
            columns.add(
                    new Column(
                            "l_" + type,
                            "list<%s> static".formatted(type),
                            () -> "[%s, %s]".formatted(literal(type), literal(type))));
            columns.add(
                    new Column(
                            "v_" + type,
                            "vector<%s, 1>".formatted(type),
                            () -> "[%s]".formatted(literal(type))));
            columns.add(
                    new Column(
                            "m_" + type,
                            "map<%s, frozen<tuple<%s, set<%s>>>>".formatted(key, type, key),
                            () ->
                                    "{%s: (%s, {%s})}"
                                            .formatted(
                                                    literal(key),
                                                    orNull(literal(type)),
                                                    literal(key))));
        }
        columns.add(
                new Column(
                        "u",
                        "fields",
                        () ->
                                TYPES.stream()
                                        .map(type -> "f_" + type + ": " + orNull(literal(type)))
                                        .collect(Collectors.joining(", ", "{", "}"))));
        String definition =
                "(p int, c text, %s, PRIMARY KEY (p, c))"
                        .formatted(
                                join(
                                        columns.stream()
                                                .map(column ->
                                                        column.name() + " " + column.type())));
        String userType =
                "CREATE TYPE ks.fields (%s)"
                        .formatted(join(TYPES.stream().map(type -> "f_" + type + " " + type)));
        try (ToolNode node =
                new ToolNode(
                        directory,
                        KEYSPACE,
                        userType,
                        "CREATE TABLE ks.one " + definition,
                        "CREATE TABLE ks.two " + definition)) {
            for (int row = 0; row < 60; row++) {
                var _ =
                        node.session()
                                .execute(
                                        "INSERT INTO ks.one (p, c, %s) VALUES (%d, %s, %s)"
                                                .formatted(
                                                        join(columns.stream().map(Column::name)),
                                                        row / 3,
                                                        literal("text"),
                                                        join(
                                                                columns.stream()
                                                                        .map(column ->
                                                                                orNull(
                                                                                        column.literal()
                                                                                                .get())))));
            }
            exchange(node, List.of("csv", "tsv", "ndjson.gz", "parquet"), List.of());
        }
    }

    private record Column(String name, String type, Supplier<String> literal) {}

    private static String join(Stream<String> parts) {
        return parts.collect(Collectors.joining(", "));
    }

    private String orNull(String literal) {
        return random.nextInt(5) == 0 ? "null" : literal;
    }

    private String literal(String type) {
        long bits = random.nextLong() >> random.nextInt(Long.SIZE);
        return switch (type) {
            case "ascii", "text" ->
                    random.ints(random.nextInt(5), 0, FRAGMENTS.size())
                            .mapToObj(FRAGMENTS::get)
                            .collect(Collectors.joining("", "'", "'"))
                            .replace("a", type.equals("text") ? "é😀" : "a");
            case "bigint" -> Long.toString(bits);
            case "int" -> Integer.toString((int) bits);
            case "smallint" -> Short.toString((short) bits);
            case "tinyint" -> Byte.toString((byte) bits);
            case "varint" -> BigInteger.valueOf(bits).pow(3).toString();
            case "decimal" -> BigDecimal.valueOf(bits, random.nextInt(-9, 30)).toString();
            case "float" -> Float.toString(Float.intBitsToFloat(random.nextInt()));
            case "double" ->
                    Double.toString(
                            random.nextBoolean()
                                    ? bits / 1000.0
                                    : Double.longBitsToDouble(random.nextLong()));
            case "blob" -> "0x" + "%016x".formatted(bits).substring(2 * random.nextInt(9));
            case "boolean" -> Boolean.toString(bits < 0);
            case "date" -> Long.toString((1L << 31) + (int) bits);
            case "time" -> Long.toString(Math.floorMod(bits, 86_400_000_000_000L));
            case "timestamp" -> Long.toString(bits % 250_000_000_000_000L);
            case "duration" ->
                    "%s%dmo%dd%dns"
                            .formatted(
                                    bits < 0 ? "-" : "",
                                    random.nextInt(30),
                                    random.nextInt(3),
                                    bits >>> 1);
            case "inet" -> (bits < 0 ? "'10.0.0.%d'" : "'fe80::%x'").formatted(bits & 0xff);
            case "uuid" -> new UUID(random.nextLong(), bits).toString();
            case "timeuuid" -> new UUID((random.nextLong() & ~0xf000L) | 0x1000L, bits).toString();
            default -> throw new AssertionError(type);
        };
    }

    private void exchange(ToolNode node, List<String> formats, List<String> importOptions) {
        for (String format : formats) {
            List<String> tools =
                    format.equals("parquet") ? List.of("bulk") : List.of("copy", "bulk");
            for (String exporter : tools) {
                String file = directory.resolve(exporter + "." + format).toString();
                if (exporter.equals("copy")) {
                    copy(node, "ks.one TO", file);
                } else {
                    bulk(
                            node,
                            List.of(
                                    "export",
                                    "--table",
                                    "ks.one",
                                    "--host",
                                    node.client(),
                                    "--output",
                                    file));
                }
                for (String importer : tools) {
                    var _ = node.session().execute("TRUNCATE ks.two");
                    if (importer.equals("copy")) {
                        copy(node, "ks.two FROM", file);
                    } else {
                        bulk(
                                node,
                                Stream.concat(
                                                Stream.of(
                                                        "import",
                                                        "--table",
                                                        "ks.two",
                                                        "--host",
                                                        node.host(),
                                                        "--work",
                                                        directory.toString(),
                                                        "--input",
                                                        file),
                                                importOptions.stream())
                                        .toList());
                    }
                    assertSameRows(node, "seed %d: %s reads %s".formatted(SEED, importer, file));
                }
            }
        }
    }

    private static void assertSameRows(ToolNode node, String description) {
        List<String> expected = node.rows("SELECT * FROM ks.one");
        List<String> actual = node.rows("SELECT * FROM ks.two");
        assertThat(actual).as(description).isNotEmpty().hasSameSizeAs(expected);
        for (int i = 0; i < expected.size(); i++) {
            assertThat(actual.get(i)).as(description).isEqualTo(expected.get(i));
        }
    }

    private static void bulk(ToolNode node, List<String> arguments) {
        assertThat(node.run(arguments.toArray(String[]::new)))
                .as("seed %d: %s: %s", SEED, arguments, node.err())
                .isZero();
    }

    private void copy(ToolNode node, String direction, String file) {
        String command = "COPY %s '%s' WITH HEADER = true".formatted(direction, file);
        assertThat(node.shell(directory, command))
                .as("seed %d: %s: %s", SEED, command, node.err())
                .isZero();
    }
}
