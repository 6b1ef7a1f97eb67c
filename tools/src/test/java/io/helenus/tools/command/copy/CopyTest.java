package io.helenus.tools.command.copy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Each test has tables of its own on one node.
@Tag("ci")
class CopyTest {
    private static final String ALL_TYPES =
            """
             (id int PRIMARY KEY, b boolean, bl blob, d date, de decimal, du duration, f float, g double,
              i inet, l list<text>, m map<text, timestamp>, n bigint, s set<time>, si smallint, t text,
              ti time, tn tinyint, ts timestamp, tu tuple<text, int>, u uuid, ud frozen<place>,
              ve vector<float, 2>, vi varint)
            """;

    @TempDir static Path directory;
    private static CopyShell shell;
    private String table = "";
    private static int tables;

    @BeforeAll
    static void start() throws IOException {
        shell = new CopyShell(directory);
        shell.execute("USE ks", "CREATE TYPE ks.place (street text, zip int)");
    }

    @AfterAll
    static void stop() {
        shell.close();
    }

    @BeforeEach
    void nameTable() {
        table = "ks.t" + ++tables;
        shell.variables.clear();
    }

    @Test
    void aRangeThatKeepsFailingIsRetriedAndReported() {
        shell.execute("CREATE TABLE " + table + " (k int PRIMARY KEY)");

        assertThat(
                        shell.run(
                                "CONSISTENCY THREE; COPY %s TO 'failed.csv' WITH MAXATTEMPTS = 2"
                                        .formatted(table)))
                .isNotZero();
        assertThat(shell.err)
                .contains(
                        "(will try again later attempt 1 of 2)",
                        "(permanently given up after 0 rows and 2 attempts)",
                        "Exported 0 ranges out of 1 total ranges");
    }

    /// Cassandra's `cqlsh` writes the same, but for the quotes around times in a set.
    @Test
    void everyTypeIsWrittenAsCqlshDoesAndReadBack() throws IOException {
        shell.execute(
                "CREATE TABLE " + table + ALL_TYPES,
                "CREATE TABLE " + table + "b" + ALL_TYPES,
                """
                INSERT INTO %s (id, b, bl, d, de, du, f, g, i, l, m, n, s, si, t, ti, tn, ts, tu, u, ud, ve, vi)
                VALUES (1, true, 0xcafe, '2024-05-01', 1.50, 1mo2d3h, 1.25, 47.36667, '192.168.0.1',
                  ['a', 'it''s, two'], {'x': '2015-05-03 13:30:54.234+0000'}, -5, {'10:00:01.5'}, 7,
                  'say "hi", C:\\x', '10:00:01.5', -1, '2015-05-03 13:30:54.234+0000', ('a', null),
                  5e8f4a2b-1234-4d5e-9abc-def012345678, {street: 'S', zip: null}, [1, 2.5], 12345678901234567890)
                """
                        .formatted(table),
                "INSERT INTO %s (id, i) VALUES (2, 'fe80::1:2')".formatted(table));
        assertThat(shell.run("COPY %s TO 'all.csv'".formatted(table))).as(shell.err).isZero();
        assertThat(shell.read("all.csv"))
                .isEqualTo(
                        """
                        1,True,0xcafe,2024-05-01,1.50,1mo2d3h,1.25,47.36667,192.168.0.1,\
                        "['a', 'it''s, two']",{'x': '2015-05-03 13:30:54.234+0000'},-5,\
                        {'10:00:01.500000000'},7,"say \\"hi\\", C:\\\\x",10:00:01.500000000,-1,\
                        2015-05-03 13:30:54.234+0000,"('a', None)",5e8f4a2b-1234-4d5e-9abc-def012345678,\
                        "{street: 'S', zip: }","[1, 2.5]",12345678901234567890
                        2,,,,,,,,fe80::1:2,,,,,,,,,,,,,,
                        """
                                .replace("\n", "\r\n"));
        assertThat(shell.out)
                .matches(
                        "(?s)\nStarting copy of %s with columns \\[id, b, .*, vi]\\.\nProcessed: 2 rows; .*"
                                        .formatted(table)
                                + "\n2 rows exported to 1 files in [0-9.]+ seconds\\.\n");
        for (String source : List.of(table, "(SELECT * FROM %s)".formatted(table))) {
            for (String file : List.of("again.parquet", "again.csv", "again.json")) {
                assertThat(
                                shell.run(
                                        "COPY %s TO '%s'; COPY %sb FROM '%2$s'"
                                                .formatted(source, file, table)))
                        .as(shell.err)
                        .isZero();
                assertThat(shell.rows("SELECT * FROM " + table + "b"))
                        .isEqualTo(shell.rows("SELECT * FROM " + table));
                shell.execute("TRUNCATE " + table + "b");
            }
        }
        assertThat(shell.run("COPY %sb FROM 'all.csv'".formatted(table))).as(shell.err).isZero();
        assertThat(shell.out)
                .contains("\n2 rows imported from 1 files in ")
                .endsWith("(0 skipped).\n");
        assertThat(shell.rows("SELECT * FROM %sb".formatted(table)))
                .isEqualTo(shell.rows("SELECT * FROM " + table));
    }

    @Test
    void aRefusalNamesTheDelimiterOrAnInvisibleCharacter() throws IOException {
        shell.execute("CREATE TABLE %s (id int PRIMARY KEY, name text)".formatted(table));
        Files.writeString(
                shell.file("other.csv"), "id;name\n1;Ann\n2\tBo\n\"3\"|\"C|y\"\n4\u200b,Di\n");
        assertThat(
                        shell.run(
                                "COPY %s FROM 'other.csv' WITH HEADER = true AND ERRFILE = 'other.err' AND DELIMITER = ','"
                                        .formatted(table)))
                .isEqualTo(2);
        assertThat(shell.err)
                .contains(
                        "Invalid row length 1 should be 2 (try WITH DELIMITER=';')",
                        "DELIMITER='\\t'",
                        "DELIMITER='|'",
                        "'4<U+200B ZERO WIDTH SPACE>'");
    }

    /// What `cqlsh` writes with options.
    @Test
    void optionsSayHowValuesAreWritten() throws IOException {
        shell.execute(
                "CREATE TABLE %s (k int PRIMARY KEY, b boolean, d double, t text, ts timestamp)"
                        .formatted(table),
                "INSERT INTO %s (k, b, d, t, ts) VALUES (1234567, false, 1234.56789, 'a;b', 1000)"
                        .formatted(table),
                "INSERT INTO %s (k, t) VALUES (2, '')".formatted(table));
        String options =
                " WITH HEADER=true AND DELIMITER=';' AND QUOTE='''' AND ESCAPE='''' AND NULL='-'"
                        + " AND DECIMALSEP=',' AND THOUSANDSSEP='.' AND BOOLSTYLE='ja, nein'"
                        + " AND DATETIMEFORMAT='%d.%m.%Y %H:%M:%S' AND ENCODING='iso-8859-1'"
                        + " AND DOUBLEPRECISION=3";
        assertThat(shell.run("COPY %s (k, b, d, t, ts) TO 'o.csv'".formatted(table) + options))
                .as(shell.err)
                .isZero();
        assertThat(shell.read("o.csv"))
                .isEqualToNormalizingNewlines(
                        """
                        k;b;d;t;ts
                        2;-;-;'';-
                        1.234.567;nein;1.234,568;'a;b';01.01.1970 00:00:01
                        """);
        List<String> before = shell.rows("SELECT k, b, t, ts FROM " + table);
        shell.execute("TRUNCATE " + table);
        assertThat(shell.run("COPY %s (k, b, d, t, ts) FROM 'o.csv'".formatted(table) + options))
                .as(shell.err)
                .isZero();
        assertThat(shell.rows("SELECT k, b, t, ts FROM " + table)).isEqualTo(before);
    }

    @Test
    void textOfAnyKindComesBack() throws IOException {
        shell.execute(
                "CREATE TABLE %s (k text PRIMARY KEY, l list<text>)".formatted(table),
                "CREATE TABLE %sb (k text PRIMARY KEY, l list<text>)".formatted(table));
        for (String text :
                List.of(
                        "line\nline\r\n",
                        "\"",
                        "\\",
                        "\\n",
                        "a\\\"b",
                        ",",
                        " blanks ",
                        "''",
                        "'q'",
                        "é漢😀",
                        "\t",
                        "null",
                        "None",
                        "#x")) {
            shell.execute(
                    "INSERT INTO %s (k, l) VALUES ('%s', ['%s'])"
                            .formatted(table, text.replace("'", "''"), text.replace("'", "''")));
        }
        assertThat(shell.run("COPY %s TO 'text.csv'".formatted(table))).as(shell.err).isZero();
        assertThat(shell.run("COPY %sb FROM 'text.csv'".formatted(table))).as(shell.err).isZero();
        assertThat(shell.rows("SELECT * FROM %sb".formatted(table)))
                .isEqualTo(shell.rows("SELECT * FROM " + table))
                .hasSize(14);
    }

    @Test
    void standardInputAndOutputArePipes() {
        shell.execute("CREATE TABLE %s (k int PRIMARY KEY, v text)".formatted(table));
        assertThat(shell.run("1,one\n2,two\n", "-e", "COPY %s FROM STDIN".formatted(table)))
                .as(shell.err)
                .isZero();
        assertThat(shell.run("COPY %s TO STDOUT".formatted(table))).isZero();
        assertThat(shell.out).isEqualTo("1,one\r\n2,two\r\n");
        // Rows may stand in a script, too, after their statement.
        assertThat(
                        shell.run(
                                "COPY %s FROM STDIN;\n3,three\n\\.\nSELECT v FROM %s WHERE k = 3;"
                                        .formatted(table, table),
                                new String[0]))
                .as(shell.err)
                .isZero();
        assertThat(shell.out).contains("1 rows imported").contains(" three\n");
    }

    @Test
    void recordsThatAreNoRowsAreKeptAndNamed() throws IOException {
        shell.execute("CREATE TABLE %s (k int PRIMARY KEY, v int)".formatted(table));
        shell.write("bad.csv", "1,1\nx,2\n,3\n4\n5,5\n");
        assertThat(shell.run("COPY %s FROM 'bad.csv' WITH ERRFILE='bad.err'".formatted(table)))
                .isEqualTo(2);
        assertThat(shell.err.lines())
                .containsExactly(
                        "<stdin>:1:Failed to import 1 rows: ParseError - Failed to parse x : Unable to make int from 'x',"
                                + "  given up without retries",
                        "<stdin>:1:Failed to import 1 rows: ParseError - Cannot insert null value for primary"
                                + " key column 'k'. If you want to insert empty strings, consider using the WITH"
                                + " NULL=<marker> option for COPY.,  given up without retries",
                        "<stdin>:1:Failed to import 1 rows: ParseError - Invalid row length 1 should be 2,"
                                + "  given up without retries",
                        "<stdin>:1:Failed to process 3 rows; failed rows written to "
                                + shell.file("bad.err"));
        assertThat(shell.read("bad.err")).isEqualTo("x,2\n,3\n4\n");
        assertThat(Files.getPosixFilePermissions(shell.file("bad.err")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(shell.out).contains("2 rows imported from 1 files");
        assertThat(shell.rows("SELECT k FROM " + table)).hasSize(2);
    }

    /// A batch has many rows, of which only those are lost that cannot be written.
    @Test
    void theServerRefusesRowsAndNotTheirNeighbours() throws IOException {
        shell.execute("CREATE TABLE %s (k text PRIMARY KEY, v int)".formatted(table));
        shell.write("long.csv", "a,1\n%s,2\nb,3\n".formatted("x".repeat(70_000)));
        assertThat(shell.run("COPY %s FROM 'long.csv' WITH ERRFILE='long.err'".formatted(table)))
                .isEqualTo(2);
        assertThat(shell.err)
                .contains("Failed to import 1 rows: InvalidRequest - Error from server");
        assertThat(shell.rows("SELECT k FROM " + table)).hasSize(2);
    }

    @Test
    void partsOfFilesAreRead() throws IOException {
        shell.execute("CREATE TABLE %s (k int PRIMARY KEY, v text, w text)".formatted(table));
        shell.write("parts/a1.csv", "head,er,s\n1,one,x\n2,two,x\n");
        shell.write("parts/a2.csv", "head,er,s\n3,three,x\n4,four,x\n");
        assertThat(
                        shell.run(
                                ("COPY %s FROM 'parts/a*.csv' WITH HEADER=true AND SKIPROWS=1 AND MAXROWS=3"
                                                + " AND SKIPCOLS='w' AND TTL=1000")
                                        .formatted(table)))
                .as(shell.err)
                .isZero();
        assertThat(shell.out).contains("2 rows imported from 2 files").contains("(1 skipped)");
        assertThat(shell.rows("SELECT k, v, w FROM " + table))
                .containsExactlyInAnyOrder("[k=2, v='two', w=null]", "[k=3, v='three', w=null]");
        assertThat(shell.rows("SELECT ttl(v) FROM %s WHERE k = 2".formatted(table)).getFirst())
                .matches(".*=(1000|99[0-9])]");
    }

    @Test
    void countersAreAddedTo() throws IOException {
        shell.execute(
                "CREATE TABLE %s (p int, c int, n counter, m counter, PRIMARY KEY (p, c))"
                        .formatted(table),
                "UPDATE %s SET n = n + 5, m = m - 1 WHERE p = 1 AND c = 1".formatted(table),
                "UPDATE %s SET n = n + 9007199254740993 WHERE p = 1 AND c = 2".formatted(table));
        assertThat(shell.run("COPY %s TO 'n.csv'".formatted(table))).as(shell.err).isZero();
        assertThat(shell.read("n.csv"))
                .isEqualToNormalizingNewlines("1,1,-1,5\n1,2,,9007199254740993\n");
        assertThat(shell.run("COPY %s FROM 'n.csv'".formatted(table))).as(shell.err).isZero();
        assertThat(shell.rows("SELECT * FROM " + table))
                .containsExactly("[p=1, c=1, m=-2, n=10]", "[p=1, c=2, m=0, n=18014398509481986]");
        assertThat(shell.run("COPY %s (p, c, m) FROM 'n.csv' WITH SKIPCOLS=m".formatted(table)))
                .isEqualTo(2);
        assertThat(shell.run("COPY %s FROM 'n.csv' WITH TTL=5".formatted(table))).isEqualTo(2);
        assertThat(shell.err).contains("TTL is 5, and counters do not expire");
    }

    @Test
    void staticCountersAreCopied() throws IOException {
        shell.execute(
                "CREATE TABLE %s (p int, c int, n counter, s counter static, PRIMARY KEY (p, c))"
                        .formatted(table),
                "UPDATE %s SET s = s + 7 WHERE p = 1".formatted(table),
                "UPDATE %s SET s = s + 1, n = n + 2 WHERE p = 2 AND c = 1".formatted(table));
        List<String> before = shell.rows("SELECT * FROM " + table);
        assertThat(shell.run("COPY %s TO 's.csv'".formatted(table))).as(shell.err).isZero();
        shell.execute("TRUNCATE " + table);
        assertThat(shell.run("COPY %s FROM 's.csv'".formatted(table))).as(shell.err).isZero();
        assertThat(shell.err).contains("adds to the static counters of its partition");
        assertThat(shell.rows("SELECT * FROM " + table)).isEqualTo(before).hasSize(2);
    }

    @Test
    void partitionsWithoutRowsAreCopied() throws IOException {
        shell.execute(
                "CREATE TABLE %sb (p int, c int, s text static, v int, PRIMARY KEY (p, c))"
                        .formatted(table),
                "INSERT INTO %sb (p, s) VALUES (1, 'only')".formatted(table));
        assertThat(shell.run("COPY %sb TO 'static.csv'".formatted(table))).isZero();
        List<String> before = shell.rows("SELECT * FROM %sb".formatted(table));
        shell.execute("TRUNCATE %sb".formatted(table));
        assertThat(shell.run("COPY %sb FROM 'static.csv'".formatted(table))).as(shell.err).isZero();
        assertThat(shell.rows("SELECT * FROM %sb".formatted(table))).isEqualTo(before).hasSize(1);
    }

    @Test
    void manyRowsAreReadInRangesAndWrittenInTheirOrder() throws IOException {
        shell.execute("CREATE TABLE %s (k int PRIMARY KEY, v int)".formatted(table));
        StringBuilder rows = new StringBuilder();
        for (int i = 0; i < 3000; i++) {
            rows.append(i).append(',').append(-i).append('\n');
        }
        shell.write("many.csv", rows.toString());
        assertThat(shell.run("COPY %s FROM 'many.csv' WITH CHUNKSIZE=100".formatted(table)))
                .as(shell.err)
                .isZero();
        List<String> order =
                shell.session().execute("SELECT k, v FROM " + table).rows().stream()
                        .map(row -> row.get(0) + "," + row.get(1))
                        .toList();
        assertThat(order).hasSize(3000);
        assertThat(
                        shell.run(
                                "COPY %s TO 'again.csv' WITH PAGESIZE=50 AND MAXOUTPUTSIZE=1000"
                                        .formatted(table)))
                .as(shell.err)
                .isZero();
        assertThat(shell.out).contains("3000 rows exported to 3 files");
        List<String> written =
                Stream.of("again.csv", "again.csv.1", "again.csv.2")
                        .flatMap(CopyTest::lines)
                        .toList();
        assertThat(written).isEqualTo(order);
        // A part of the ring.
        assertThat(
                        shell.run(
                                "COPY %s (k) TO STDOUT WITH BEGINTOKEN=0 AND PAGESIZE=50"
                                        .formatted(table)))
                .isZero();
        assertThat(shell.out.lines().toList())
                .isEqualTo(
                        shell
                                .session()
                                .execute("SELECT k FROM %s WHERE token(k) > 0".formatted(table))
                                .rows()
                                .stream()
                                .map(row -> String.valueOf(row.get(0)))
                                .toList());
    }

    private static Stream<String> lines(String file) {
        try {
            return Files.readAllLines(shell.file(file), StandardCharsets.UTF_8).stream();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void optionsComeFromTheConfigurationToo() throws IOException {
        shell.execute(
                "CREATE TABLE %s (k int PRIMARY KEY, t timestamp, v text)".formatted(table),
                "INSERT INTO %s (k, t) VALUES (1, 0)".formatted(table));
        shell.write(
                "rc",
                """
                [ui]
                time_format = %%d.%%m.%%Y
                [copy]
                null = all
                delimiter = |
                [copy-to]
                null = to
                [copy-from]
                null = from
                [copy-to:%s]
                null = this
                """
                        .formatted(table));
        String copy = "COPY %s TO STDOUT".formatted(table);
        assertThat(shell.run("", "--cqlshrc", "rc", "-e", copy)).as(shell.err).isZero();
        assertThat(shell.out).isEqualTo("1|01.01.1970|this\r\n");
        assertThat(shell.run("", "--cqlshrc", "rc", "-e", copy + " WITH NULL='x'")).isZero();
        assertThat(shell.out).isEqualTo("1|01.01.1970|x\r\n");
        assertThat(shell.run(copy + " WITH CONFIGFILE='rc'")).isZero();
        assertThat(shell.out).isEqualTo("1|1970-01-01 00:00:00.000+0000|this\r\n");
    }

    /// cqlsh would put each value into the wrong column.
    @Test
    void aHeaderInAnotherOrderIsNoticed() throws IOException {
        shell.execute("CREATE TABLE %s (k int PRIMARY KEY, a int, b int)".formatted(table));
        shell.write("order.csv", "k,b,a\n1,2,3\n");
        assertThat(
                        shell.run(
                                "COPY %s (k, a, b) FROM 'order.csv' WITH HEADER=true"
                                        .formatted(table)))
                .isEqualTo(2);
        assertThat(shell.err).contains("another order").contains("(k, b, a)");
        String right = "COPY %s (k, b, a) FROM 'order.csv' WITH HEADER=true".formatted(table);
        assertThat(shell.run(right)).as(shell.err).isZero();
        assertThat(shell.rows("SELECT k, a, b FROM " + table)).containsExactly("[k=1, a=3, b=2]");
    }

    @Test
    void aHeaderThatMisplacesOneColumnIsNoticed() throws IOException {
        shell.execute(
                "CREATE TABLE %s (k int PRIMARY KEY, details text, name text)".formatted(table));
        shell.write("moved.csv", "K,Name,Description\n1,a,b\n");
        assertThat(shell.run("COPY %s FROM 'moved.csv' WITH HEADER=true".formatted(table)))
                .isEqualTo(2);
        assertThat(shell.err).contains("another order");
        assertThat(shell.rows("SELECT * FROM " + table)).isEmpty();
    }

    @Test
    void filesOfOtherProgramsAreReadWithoutOptions() throws IOException {
        shell.execute(
                "CREATE TABLE %s (k int PRIMARY KEY, d date, l list<text>, t text)"
                        .formatted(table));
        shell.write(
                "other.csv", "1,19851102,\"[\"\"oil, olive\"\",\"\"caf\\u00e9\"\"]\",C:\\temp\n");
        assertThat(shell.run("COPY %s FROM 'other.csv'".formatted(table))).as(shell.err).isZero();
        assertThat(shell.rows("SELECT * FROM " + table))
                .containsExactly("[k=1, d='1985-11-02', l=['oil, olive', 'café'], t='C:\\temp']");
    }

    @Test
    void everyEarlierErrorFileIsKept() throws IOException {
        shell.execute("CREATE TABLE %s (k int PRIMARY KEY)".formatted(table));
        shell.write("again/in.csv", "x\n");
        String copy = "COPY %s FROM 'again/in.csv' WITH ERRFILE='again/err';".formatted(table);
        assertThat(shell.run("", "--continue-on-error", "-e", copy.repeat(5))).isEqualTo(2);
        assertThat(shell.err.lines().filter(line -> line.contains("failed rows written to")))
                .hasSize(5);
        try (Stream<Path> files = Files.list(shell.file("again"))) {
            assertThat(files).hasSize(6);
        }
    }

    @Test
    void formulasAreEscapedAndComeBack() throws IOException {
        shell.execute(
                "CREATE TABLE %s (k int, c int, \"=v\" text, PRIMARY KEY (k, c))".formatted(table));
        List<String> texts = List.of("=1+1", "''@a", "a\",=2", "b;=3", "''b");
        for (int i = 0; i < texts.size(); i++) {
            shell.execute(
                    "INSERT INTO %s (k, c, \"=v\") VALUES (-1, %d, '%s')"
                            .formatted(table, i, texts.get(i)));
        }
        List<String> before = shell.rows("SELECT * FROM " + table);
        String copy = "COPY %s %s 'f.csv' WITH HEADER=true AND ESCAPEFORMULAS=true";
        assertThat(shell.run(copy.formatted(table, "TO"))).as(shell.err).isZero();
        assertThat(shell.read("f.csv").lines())
                .containsExactly(
                        "k,c,\"'=v\"",
                        "-1,0,\"'=1+1\"",
                        "-1,1,\"''@a\"",
                        "-1,2,\"a\"\",=2\"",
                        "-1,3,\"b;=3\"",
                        "-1,4,'b");
        shell.execute("TRUNCATE " + table);
        assertThat(shell.run(copy.formatted(table, "FROM"))).as(shell.err).isZero();
        assertThat(shell.rows("SELECT * FROM " + table)).isEqualTo(before);
    }

    record Wrong(String command, String named) {}

    static Stream<Wrong> wrong() {
        return Stream.of(
                new Wrong("COPY ks.none TO 'x'", "Column family none not found"),
                new Wrong("COPY none TO 'x'", "Not in any keyspace."),
                new Wrong("COPY ks.wrong (nope) TO 'x'", "Invalid column name nope"),
                new Wrong(
                        "COPY ks.wrong (v) FROM 'x'", "Primary key column 'k' missing or skipped"),
                new Wrong("COPY ks.wrong FROM 'x'", "Can't open 'x' for reading"),
                new Wrong("COPY ks.wrong TO 'no/folder/x'", "Can't open 'no/folder/x' for writing"),
                new Wrong(
                        "COPY ks.wrong TO 'x' WITH ESCAPEFORMULAS=true AND ESCAPE='!'",
                        "ESCAPEFORMULAS needs"),
                new Wrong("COPY ks.wrong FROM 'x' WITH EPOCHUNIT=days", "EPOCHUNIT is 'days'"),
                new Wrong("COPY ks.wrong TO x", "Improper COPY command"),
                new Wrong("COPY ks.wrong TO 'x' WITH", "Improper COPY command"),
                new Wrong("COPY ks.wrong TO 'x' WITH FOO=1", "Unrecognized COPY TO options: foo"),
                new Wrong("COPY ks.wrong FROM 'x' WITH HEADER=maybe", "HEADER is 'maybe'"),
                new Wrong("COPY ks.wrong FROM 'x' WITH CHUNKSIZE=0", "CHUNKSIZE is '0'"),
                new Wrong("COPY ks.wrong FROM 'x' WITH DELIMITER='ab'", "DELIMITER is 'ab'"),
                new Wrong("COPY ks.wrong FROM 'x' WITH BOOLSTYLE='ja'", "boolean styles 'ja'"),
                new Wrong("COPY ks.wrong FROM 'x' WITH ENCODING=klingon", "ENCODING is 'klingon'"),
                new Wrong("COPY ks.wrong FROM 'x' WITH DATETIMEFORMAT='%Q'", "%Q"),
                new Wrong(
                        "COPY ks.wrong TO 'x' WITH BEGINTOKEN=2 AND ENDTOKEN=1", "Begin token 2"));
    }

    @ParameterizedTest
    @MethodSource("wrong")
    void whatCannotBeDoneIsNamed(Wrong row) {
        shell.execute("CREATE TABLE IF NOT EXISTS ks.wrong (k int PRIMARY KEY, v int)");
        assertThat(shell.run(row.command)).isEqualTo(2);
        assertThat(shell.err).contains(row.named);
        assertThat(shell.err.lines()).hasSize(1);
    }

    @Test
    void onlyRowsThatViolateAConstraintAreRejected() throws IOException {
        shell.execute(
                "CREATE TABLE %s (k int, c int, a int NOT NULL, b int CHECK b > 0, PRIMARY KEY (k, c))"
                        .formatted(table));
        shell.write("checked.csv", "1,1,1,1\n1,2,1,0\n1,3,1,\n1,4,,1\n");
        assertThat(
                        shell.run(
                                "COPY %s FROM 'checked.csv' WITH ERRFILE = 'checked.err'"
                                        .formatted(table)))
                .isEqualTo(2);
        assertThat(shell.err).contains("It should be b > 0", "Column 'a' has to be specified");
        assertThat(shell.read("checked.err").lines())
                .containsExactlyInAnyOrder("1,2,1,0", "1,4,,1");
        assertThat(shell.rows("SELECT c FROM " + table)).hasSize(2);
    }
}
