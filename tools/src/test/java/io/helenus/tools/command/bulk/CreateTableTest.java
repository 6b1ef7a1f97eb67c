package io.helenus.tools.command.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `import --create`, from a file to a query.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CreateTableTest {
    private Path directory;
    private ToolNode node;
    private int tables;

    @BeforeAll
    void start(@TempDir Path shared) throws IOException {
        directory = shared;
        node = new ToolNode(directory);
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private String table() {
        return "shop.t" + tables;
    }

    private void create(int code, String input, String... more) {
        tables++;
        String[] common = {
            "import",
            "--create",
            "--host",
            node.host(),
            "--native-port",
            node.client().replaceFirst(".*:", ""),
            "--table",
            table(),
            "--rejects",
            directory.resolve("rejected").toString(),
            "--input",
            input
        };
        assertThat(node.run(BulkToolFixture.with(common, more)))
                .as(node.out() + node.err())
                .isEqualTo(code);
    }

    /// With a replication, a dry run needs no cluster.
    private String ddl(String input, String... more) {
        create(0, input, BulkToolFixture.with(more, "--dry-run", "--replication={}"));
        return node.out();
    }

    private void assertNoTable() {
        assertThat(
                        node.rows(
                                "SELECT table_name FROM system_schema.tables WHERE keyspace_name = 'shop' AND table_name = 't%s'"
                                        .formatted(tables)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1 | -2147483648 | int
                    1 | 2147483648 | bigint
                    1 | 9223372036854775808 | varint
                    1 | 007 | text
                    1 | +41 | text
                    2024.1.2 | 2024.3.1 | text
                    1 | 12E3 | text
                    1 | NULL | int
                    1 | 1e-05 | double
                    1.5 | NaN | double
                    1.5 | 19.90 | decimal
                    1.5 | 9007199254740993 | decimal
                    1 | 2,5 | decimal
                    1 | 2,500 | text
                    TRUE | false | boolean
                    Y | N | text
                    2024-02-29 | 2024-12-31 | date
                    2024-02-28 | 2023-02-29 | text
                    2024-02-28 | 2024-02-28T10:15:00+02:00 | timestamp
                    3/4/2021 | 5/6/2021 | text
                    10:15:00 | 23:59:59.5 | time
                    123e4567-e89b-12d3-a456-426614174000 | '' | uuid
                    """)
    void aTypeHoldsForTheLastRecordToo(String usual, String last, String type) throws IOException {
        String text = "id;v\n" + ("1;" + usual + "\n").repeat(1100) + "2;" + last + "\n";
        assertThat(ddl(file("a.csv", text), "--key=id")).contains(" v " + type + ",");
    }

    @Test
    void aSpreadsheetBecomesATable() throws IOException {
        create(
                0,
                file(
                        "a.csv",
                        "Orders;;;;\n\nCustomer;Placed At;Order;Total;Total\nann;3.4.2024;007;19,90;1\nann;4.4.2024;8;5;2\nbob;4.4.2024;9;;3\n"),
                "--key",
                "(customer), Placed At",
                "--date-format=d.M.yyyy",
                "--type=total_2=tinyint");
        assertThat(node.out())
                .contains(
                        "PRIMARY KEY ((customer), placed_at)",
                        "total_2 tinyint",
                        "1.5 on average, 2 at most");
        assertThat(node.rows("SELECT * FROM %s WHERE customer = 'ann' LIMIT 1".formatted(table())))
                .containsExactly(
                        "[customer='ann', placed_at='2024-04-03', order='007', total=19.90, total_2=1]");
        tables--;
        create(1, file("a.csv", "id\n1\n"));
        assertThat(node.err()).contains("exists already; omit --create");
    }

    @Test
    void jsonFromStandardInput() {
        node.input(
                """
                {"_id": "x", "id": 1, "zip": "123", "tags": ["a"], "size": {"w": 1}, "any": 5, "ttl(zip)": 5900}
                {"_id": "y", "id": 2, "tags": [], "size": {"w": 1.5}, "any": {"a":[1]}, "late": true}
                """);
        create(0, "-");
        assertThat(node.out())
                .contains(
                        "PRIMARY KEY (id)",
                        "zip text",
                        "tags list<text>",
                        "size map<text, double>");
        assertThat(node.rows("SELECT id_2, any, late, ttl(zip) / 1000 AS t FROM " + table()))
                .containsExactly(
                        "[id_2='x', any='5', late=null, t=5]",
                        "[id_2='y', any='{\"a\":[1]}', late=true, t=null]");
    }

    @Test
    void parquetBringsItsTypes() throws SQLException {
        Path file = directory.resolve("parts");
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duck.createStatement()) {
            statement.execute(
                    "COPY (SELECT range AS id, 2024 AS year, 1.50 AS price, [{'Zip': '007', 'n': [1]}] AS homes FROM range(3)) TO '%s' (FORMAT parquet, PARTITION_BY year)"
                            .formatted(file));
        }
        create(0, file.toString());
        assertThat(node.out()).contains("id bigint", "PRIMARY KEY (id)");
        assertThat(node.rows("SELECT * FROM %s WHERE id = 2".formatted(table())))
                .containsExactly("[id=2, homes=[{\"Zip\": '007', n: [1]}], price=1.50, year=2024]");
    }

    @Test
    void aKeyThatLosesRowsIsRefusedUnlessAccepted() throws IOException {
        String file = file("a.csv", "k,v\n1,b\n2,b\n1,a\n");
        create(1, file, "--key=k");
        assertThat(node.err())
                .contains("records 1 and 3", "--key '(k), row_number'", "--keep-last");
        assertNoTable();
        create(0, file, "--key=k", "--keep-last");
        assertThat(node.rows("SELECT v FROM %s WHERE k = 1".formatted(table())))
                .containsExactly("[v='a']");
        create(0, file, "--key=(k), row_number");
        assertThat(node.rows("SELECT row_number FROM %s WHERE k = 1".formatted(table())))
                .containsExactly("[row_number=1]", "[row_number=3]");
    }

    @Test
    void aProposedKeyIsUnique() throws IOException {
        assertThat(
                        ddl(
                                file(
                                        "a.csv",
                                        "day,city,rain\n2024-01-01,a,1\n2024-01-01,b,2\n2024-01-02,a,3\n")))
                .contains("KEY ((city), day)");
        assertThat(ddl(file("a.csv", "id,name\n1,a\n,b\n"))).contains("KEY (name)");
        assertThat(ddl(file("a.csv", "1,a\n1,a\n"), "--no-header"))
                .contains("column_2 text", "KEY (row_number)");
        // The sample compares texts, so only the sort finds this duplicate.
        assertThat(ddl(file("a.csv", "at\n2024-01-01 10:00:00\n2024-01-01T10:00:00Z\n")))
                .contains("KEY ((at), row_number)");
    }

    @Test
    void aDryRunPrintsOnlyDdl() throws IOException {
        create(0, file("a.csv", "id,v\n1,2\n2,n.a.\n"), "--dry-run");
        assertNoTable();
        assertThat(node.err()).contains("v is text instead of int because of 'n.a.'");
        Stream.of(node.out().strip().split(";", 0)).forEach(node.session()::execute);
        assertThat(node.rows("SELECT id, v FROM " + table())).isEmpty();
    }

    @Test
    void mistakesNameTheOption() throws IOException {
        create(1, file("a.csv", "1,a\n2,b\n"));
        assertThat(node.err()).contains("--no-header");
        create(1, file("a.csv", "id,v\n1,a\n"), "--key=nope");
        assertThat(node.err()).contains("--key: there is no column nope; the columns are id, v");
        create(2, file("a.csv", "id\n1\n"), "--key=a, (b)");
        assertThat(node.err()).contains("--key is 'a, (b)'");
    }
}
