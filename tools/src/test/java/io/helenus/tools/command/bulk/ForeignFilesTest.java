package io.helenus.tools.command.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Files as other tools write them: read right without an option, or refused with the one that helps.
@Tag("ci")
@TestInstance(Lifecycle.PER_CLASS)
class ForeignFilesTest {
    private Path directory;
    private ToolNode node;

    @BeforeAll
    void start(@TempDir Path shared) throws IOException {
        directory = shared;
        node =
                new ToolNode(
                        directory,
                        "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy',"
                                + " 'replication_factor': 1}",
                        "CREATE TYPE ks.person (name text, key blob)",
                        "CREATE TABLE ks.t (id int PRIMARY KEY, n int, big bigint, amt decimal,"
                                + " dbl double, ok boolean, pic blob, day date, at timestamp, txt"
                                + " text, tags set<text>, flags list<boolean>, vec vector<float,"
                                + " 2>, parts list<blob>,"
                                + " who frozen<person>)");
    }

    @AfterAll
    void stop() {
        node.close();
    }

    /// @param said a part of the summary
    /// @param columns that are selected
    /// @param rows in the order of ids
    record Foreign(
            String name,
            String text,
            Charset charset,
            List<String> options,
            String said,
            String columns,
            List<String> rows) {
        Foreign(String name, String text, String said, String columns, String... rows) {
            this(name, text, StandardCharsets.UTF_8, List.of(), said, columns, List.of(rows));
        }

        Foreign in(Charset other) {
            return new Foreign(name, text, other, options, said, columns, rows);
        }

        Foreign with(String... more) {
            return new Foreign(name, text, charset, List.of(more), said, columns, rows);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Foreign> foreign() {
        return Stream.of(
                new Foreign(
                        "dsbulk.csv",
                        """
                        id,ok,pic,dbl,at,txt,tags,flags,vec,parts,who
                        1,1,AP8Q,1.0E30,2024-05-01T10:00:00.123Z,"C:\\\\temp, \\"x\\"","[\\"a\\",\\"b\\"]","[true,false]","[1.5,2.0]","[\\"yv4=\\"]","{\\"name\\":\\"x\\",\\"key\\":\\"AQ==\\"}"
                        2,0,0xca,Infinity,2024-05-01T10:00:00Z,C:\\temp,[],[],,[],
                        """,
                        "backslashes before quotes; Base64 in pic, parts, who",
                        "ok, pic, dbl, txt, tags, flags, parts, who",
                        "[ok=true, pic=0x00ff10, dbl=1.0E30, txt='C:\\temp, \"x\"', tags={'a', 'b'},"
                                + " flags=[true, false], parts=[0xcafe], who={name: 'x', key: 0x01}]",
                        "[ok=false, pic=0xd3171a, dbl=Infinity, txt='C:\\temp', tags=null,"
                                + " flags=null, parts=null, who=null]"),
                new Foreign(
                        "dsbulk.json",
                        """
                        {"id":1,"ok":true,"pic":"AP8Q","n":12.0,"amt":"1,234.50","new":{"a":[1]}}
                        {"id":2,"ok":0,"pic":"yv4=","n":1e3,"amt":1.234,"new":null}
                        """,
                        "Skipped        new,",
                        "ok, pic, n, amt",
                        "[ok=true, pic=0x00ff10, n=12, amt=1234.50]",
                        "[ok=false, pic=0xcafe, n=1000, amt=1.234]"),
                new Foreign(
                        "pandas.csv",
                        """
                        ,id,n,big,dbl,ok,pic,tags,flags
                        0,1,12.0,1234567890123.0,inf,True,b'\\x00\\xff\\x10',"['a', 'b']","[True, False]"
                        1,2,,,-inf,False,"b""it's\\n""\",,
                        """,
                        "Skipped        (no name),",
                        "n, big, dbl, ok, pic, tags, flags",
                        "[n=12, big=1234567890123, dbl=Infinity, ok=true, pic=0x00ff10, tags={'a',"
                                + " 'b'}, flags=[true, false]]",
                        "[n=null, big=null, dbl=-Infinity, ok=false, pic=0x697427730a, tags=null,"
                                + " flags=null]"),
                new Foreign(
                        "excel.csv",
                        "\uFEFFid;n;amt;dbl;txt;remark\r\n1;1.234;1.234,50;0,5;a,b;x\r\n2;7;3;2;;\r\n;;;;;\r\n",
                        "; between fields; decimal commas in id, n, amt, dbl",
                        "n, amt, dbl, txt",
                        "[n=1234, amt=1234.50, dbl=0.5, txt='a,b']",
                        "[n=7, amt=3, dbl=2.0, txt=null]"),
                new Foreign(
                        "typed.csv",
                        "sep=;\r\nid; n; amt; txt\r\n1; 5; 2.5; a\r\n   \r\n2; ; ; \r\n ; ; ; \r\n",
                        "Rejected       0",
                        "n, amt, txt",
                        "[n=5, amt=2.5, txt='a']",
                        "[n=null, amt=null, txt=null]"),
                new Foreign(
                                "excel.txt",
                                "\uFEFFid\tamt\ttxt\r\n1\t1,5\tZürich\r\n2\t2\t\r\n",
                                "UTF-16LE; tab between fields; decimal commas in amt",
                                "amt, txt",
                                "[amt=1.5, txt='Zürich']",
                                "[amt=2, txt=null]")
                        .in(StandardCharsets.UTF_16LE),
                new Foreign(
                        "grouped.csv",
                        "id,n,amt\n1,\"420,000\",\"1,234.50\"\n2,7,\"1,234\"\n",
                        "Rejected       0",
                        "n, amt",
                        "[n=420000, amt=1234.50]",
                        "[n=7, amt=1234]"),
                new Foreign(
                                "chosen.csv",
                                "id,n,amt,pic,ok\n1,\"1,000\",\"1,234\",cafe,ja\n2,2,3,00,Nein\n",
                                "Rejected       0",
                                "n, amt, pic, ok",
                                "[n=1000, amt=1.234, pic=0xcafe, ok=true]",
                                "[n=2, amt=3, pic=0x00, ok=false]")
                        .with(
                                "--decimal",
                                "point,amt=comma",
                                "--blob",
                                "hex",
                                "--boolean",
                                "ja:nein"),
                new Foreign(
                        "midnight.csv",
                        """
                        id,day,at
                        1,2024-05-01 00:00:00.000,2024-05-01 10:00:00.123456+00:00
                        2,2024-05-02T00:00:00Z,
                        """,
                        "Rejected       0",
                        "day, at",
                        "[day='2024-05-01', at='2024-05-01T10:00:00.123Z']",
                        "[day='2024-05-02', at=null]"),
                new Foreign(
                        "words.csv",
                        "id,ok\n1,T\n2,no\n",
                        "Rejected       0",
                        "ok",
                        "[ok=true]",
                        "[ok=false]"));
    }

    private int imported(String name, byte[] bytes, List<String> options) throws IOException {
        node.session().execute("TRUNCATE ks.t");
        Path file = directory.resolve(name);
        Files.write(file, bytes);
        List<String> arguments = new ArrayList<>(List.of("import", "--table", "ks.t", "--host"));
        arguments.add(node.host());
        arguments.addAll(List.of("--rejects", directory.resolve("rejected").toString()));
        arguments.addAll(options);
        arguments.addAll(List.of("--input", file.toString()));
        return node.run(arguments.toArray(String[]::new));
    }

    @ParameterizedTest
    @MethodSource({"foreign", "saved"})
    void filesOfOtherToolsAreReadRight(Foreign file) throws IOException {
        int code = imported(file.name(), file.text().getBytes(file.charset()), file.options());

        assertThat(code).as(node.out() + node.err()).isZero();
        assertThat(node.out()).contains(file.said());
        for (int i = 0; i < file.rows().size(); i++) {
            assertThat(
                            node.rows(
                                    "SELECT %s FROM ks.t WHERE id = %d"
                                            .formatted(file.columns(), i + 1)))
                    .containsExactly(file.rows().get(i));
        }
    }

    /// @param reason why the record of id 1 is rejected
    record Unclear(String text, String reason) {}

    static Stream<Unclear> unclear() {
        return Stream.of(
                new Unclear(
                        "amt\n1,\"1,234\"\n",
                        "column amt: '1,234' may be 1234 or 1.234: specify --decimal"),
                new Unclear(
                        "n\n1,\"1,234\"\n",
                        "column n: '1,234' may be 1234 or 1.234: specify --decimal"),
                new Unclear(
                        "n\n1,1.000\n",
                        "column n: '1.000' may be 1000 or 1.000: specify --decimal"),
                new Unclear("n\n1,1.5\n", "column n: Unable to make int from '1.5'"),
                new Unclear(
                        "amt,dbl\n1,1.234,\"0,5\"\n",
                        "column amt: '1.234' may be 1234 or 1.234: specify --decimal"),
                new Unclear("pic\n1,cafe\n", "column pic: 'cafe' may be Base64 or hexadecimal"),
                new Unclear("big\n1,1.2345678901234568e+18\n", "its last digits were rounded away"),
                new Unclear("day\n1,12.05.2024\n", "set the format with --date-format"),
                new Unclear("day\n1,2024-05-01 10:00:00\n", "set the format with --date-format"),
                new Unclear("day\n1,45443\n", "'45443' is the number of a day, as spreadsheets"),
                new Unclear("ok\n1,ja\n", "set the words with --boolean"));
    }

    @ParameterizedTest
    @MethodSource("unclear")
    void whatHasTwoMeaningsIsRejectedWithTheOptionThatHelps(Unclear file) throws IOException {
        assertThat(
                        imported(
                                "u.csv",
                                ("id," + file.text()).getBytes(StandardCharsets.UTF_8),
                                List.of()))
                .isEqualTo(1);
        assertThat(node.out()).contains("Rejected       1").contains("u.csv:2: ", file.reason());
        assertThat(node.rows("SELECT id FROM ks.t")).isEmpty();
    }

    /// After the head of a file, where its columns were decided on.
    static Stream<Unclear> late() {
        return Stream.of(
                new Unclear(
                        "\"12,5\"",
                        "column amt: '12,5' shows that numbers before it may have been"),
                new Unclear(
                        "1,AP8Q",
                        "column pic: 'AP8Q' looks like Base64, but the first records do"));
    }

    @ParameterizedTest
    @MethodSource("late")
    void aDecisionThatProvesWrongEndsTheWork(Unclear file) throws IOException {
        StringBuilder text = new StringBuilder("id,amt,pic\n");
        for (int i = 0; i < 5000; i++) {
            text.append(i).append(",1.234,\n");
        }
        text.append("5000,").append(file.text());
        text.append(file.text().startsWith("\"") ? ",\n" : "\n");

        assertThat(
                        imported(
                                "late.csv",
                                text.toString().getBytes(StandardCharsets.UTF_8),
                                List.of()))
                .isEqualTo(1);
        assertThat(node.err()).contains("late.csv:5002: " + file.reason()).contains("--");
        assertThat(node.rows("SELECT id FROM ks.t LIMIT 1")).isEmpty();
    }

    static Stream<Foreign> saved() {
        return Stream.of(
                new Foreign(
                                "title.csv",
                                "Report, \"May\r\n\r\nby Ann\r\nid;n\r\n1;5\r\n",
                                "",
                                "n",
                                "[n=5]")
                        .with("--skip-lines=3"),
                new Foreign(
                        "report.csv",
                        "Report\nID,T x T\n1,a\n",
                        "a title up to line 1",
                        "txt",
                        "[txt='a']"),
                new Foreign(
                                "stray.tsv",
                                "id\ttxt\n1\t\"Open\n2\t12\"\n",
                                "",
                                "txt",
                                "[txt='\"Open']",
                                "[txt='12\"']")
                        .with("--quote", ""),
                new Foreign(
                        "copy.csv",
                        "id,txt\r\n1,{\\\"a\\\":1}\r\n",
                        "COPY TO",
                        "txt",
                        "[txt='{\"a\":1}']"),
                new Foreign(
                                "postgres.txt",
                                "1\t\\\\xcafe\ta\\tb\n2\t\\N\t\n",
                                "PostgreSQL",
                                "pic, txt",
                                "[pic=0xcafe, txt='a\tb']",
                                "[pic=null, txt='']")
                        .with("--columns=id,pic,txt"),
                new Foreign(
                        "mongo.json",
                        "{\"_id\": {\"$oid\": \"a\"}, \"id\": 1, \"txt\": 1776}",
                        "_id",
                        "txt",
                        "[txt='1776']"),
                new Foreign(
                        "dynamo.json",
                        """
                        {"Item":{"id":{"N":"1"},"amt":{"N":"1.230"},"tags":{"SS":["a"]},"who":{"M":{"Name":{"S":"x"},"key":{"B":"cafe"}}}}}
                        {"Items":[{"id":{"N":"2"},"amt":{"NULL":true},"flags":{"L":[{"BOOL":true}]}}],"Count":1}
                        """,
                        "",
                        "amt, tags, who, flags",
                        "[amt=1.230, tags={'a'}, who={name: 'x', key: 0x71a7de}, flags=null]",
                        "[amt=null, tags=null, who=null, flags=[true]]"),
                new Foreign(
                        "item.json",
                        """
                        {"flags":{"L":[{"BOOL":true}]},"id":{"N":"1"}}
                        """,
                        "",
                        "flags",
                        "[flags=[true]]"),
                new Foreign(
                        "batch.json",
                        """
                        {"RequestItems":{"Forum":[{"PutRequest":{"Item":{"id":{"N":"1"},"n":{"N":"5"}}}}]}}
                        """,
                        "",
                        "n",
                        "[n=5]"),
                new Foreign("pasted.csv", "\u200bid,n\u00a0\n1,5\n", "", "n", "[n=5]"),
                new Foreign(
                        "jq.json",
                        "{\n  \"id\": 1,\n  \"n\": 5\n}\n\ufeff{\"id\": 2, \"n\": 6}\n",
                        "",
                        "n",
                        "[n=5]",
                        "[n=6]"),
                new Foreign(
                                "comments.json",
                                "// a\n[\n  // b\n  {\"id\": 1, \"n\": 5}\n]\n// c",
                                "",
                                "n",
                                "[n=5]")
                        .with("--comment=/"));
    }

    static Stream<Unclear> refused() {
        return Stream.of(
                new Unclear("Report\nnr,x\n1,5\n", "--skip-lines"),
                new Unclear("id\ttxt\n1\t\"Open\n2\tplain\n3\tdisc 12\"\n", "--quote ''"),
                new Unclear("{\"id\":1,\"n\":5}\n", "--format json"),
                new Unclear("PK\3\4", "Excel workbook"),
                new Unclear("id,n\n1,\u22125\n", "'<U+2212 MINUS SIGN>5'"));
    }

    @ParameterizedTest
    @MethodSource("refused")
    void aRefusalNamesItsCause(Unclear file) throws IOException {
        assertThat(imported("r.csv", file.text().getBytes(StandardCharsets.UTF_8), List.of()))
                .isEqualTo(1);
        assertThat(node.out() + node.err()).contains(file.reason());
    }

    @Test
    void theTimeZoneAndUnitNeedNoFormat() throws IOException {
        filesOfOtherToolsAreReadRight(
                new Foreign(
                                "local.csv",
                                "id,at\n1,2024-01-05 10:15:00\n2,1704449700\n",
                                "Rejected       0",
                                "at",
                                "[at='2024-01-05T01:15:00.000Z']",
                                "[at='2024-01-05T10:15:00.000Z']")
                        .with("--time-zone", "Asia/Tokyo", "--epoch-unit", "s"));
    }

    @Test
    void aHeaderIsNotTakenForARow() throws IOException {
        byte[] text = "id,txt\n1,a\n".getBytes(StandardCharsets.UTF_8);
        assertThat(imported("h.csv", text, List.of("--columns", "id,txt"))).isEqualTo(1);
        assertThat(node.out()).contains("h.csv:1: it has the names of the columns: --header");
    }

    @Test
    void formulasAreEscapedAndComeBack() throws IOException {
        String text = "id,n,txt\n1,-1,\"'=1+1;b\"\n";
        assertThat(
                        imported(
                                "f.csv",
                                text.getBytes(StandardCharsets.UTF_8),
                                List.of("--escape-formulas")))
                .isZero();
        assertThat(node.rows("SELECT txt FROM ks.t")).containsExactly("[txt='=1+1;b']");
        Path out = directory.resolve("formulas.csv");
        assertThat(
                        node.run(
                                "export",
                                "--table",
                                "ks.t",
                                "--host",
                                node.client(),
                                "--columns",
                                "id,n,txt",
                                "--escape-formulas",
                                "--output",
                                out.toString()))
                .as(node.err())
                .isZero();
        assertThat(out).hasContent(text);
    }

    @Test
    void columnsOfOptionsMustBeThere() throws IOException {
        byte[] text = "id,n\n1,2\n".getBytes(StandardCharsets.UTF_8);

        assertThat(imported("c.csv", text, List.of("--decimal", "amt=comma"))).isEqualTo(1);
        assertThat(node.err()).contains("amt=comma: the input has no column amt of ks.t");
        assertThat(imported("c.csv", text, List.of("--decimal", "semicolon"))).isEqualTo(2);
        assertThat(node.err()).contains("--decimal is 'semicolon', must be point or comma");
    }
}
