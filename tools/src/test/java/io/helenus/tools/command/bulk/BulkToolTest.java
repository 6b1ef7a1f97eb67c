package io.helenus.tools.command.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.EmbeddedSession;
import io.helenus.engine.storage.TableStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// `helenus bulk write` and `load`, and invalid command lines.
@Tag("ci")
class BulkToolTest extends BulkToolFixture {
    // ---- write

    @Test
    void aTableWithSiblingsTakesOnlyTheSsTablesOfSuchATable() throws IOException {
        String table = "CREATE TABLE ks.%s (k int PRIMARY KEY, %s)%s";
        String siblings = " WITH conflict_resolution = 'siblings'";
        String source = table.formatted("cities", "v int, w int", siblings);
        assertThat(write(file("schema.cql", source), file("rows.csv", "k,v,w\n1,2,3\n")))
                .isNotZero();
        assertThat(err).contains("keeps siblings");

        EmbeddedSession session =
                start(
                        Map.of(),
                        KEYSPACE,
                        source,
                        table.formatted("plain", "v int, w int", ""),
                        table.formatted("renumbered", "w int, v int", siblings),
                        "INSERT INTO ks.cities (k, v) VALUES (1, 1)",
                        "INSERT INTO ks.cities (k, v) VALUES (1, 2)",
                        "INSERT INTO ks.plain (k, v) VALUES (2, 3)");
        assertThat(loadSnapshot("cities", "renumbered")).as(err).isZero();
        for (String[] tables :
                new String[][] {
                    {"cities", "plain"}, {"plain", "cities"}, {"plain", "renumbered"}
                }) {
            assertThat(loadSnapshot(tables[0], tables[1])).isNotZero();
            assertThat(out + err).contains("another conflict_resolution");
        }
        assertThat(session.execute("SELECT v FROM ks.renumbered").rows())
                .map(Object::toString)
                .containsExactly("[v=1]", "[v=2]");
    }

    @Test
    void constraintsHoldForRowsAndForFilesOfAnotherSchema() throws IOException {
        String checked =
                "CREATE TABLE ks.cities (k int, c text CHECK LENGTH() = 1, v int NOT NULL CHECK v > 0, w int, PRIMARY KEY (k, c))";
        assertThat(
                        write(
                                file("schema.cql", checked),
                                file("rows.csv", "k,c,v\n1,a,1\n2,a,0\n3,a,\n4,ab,1\n")))
                .isOne();
        assertThat(out).contains("Rows written   1", "Rejected       3");

        EmbeddedSession session = start(Map.of(), KEYSPACE, checked);
        List<String> values = List.of("'a', 0", "'a', null", "'ab', 1", "'a', 1");
        List<String> outcomes = List.of("v > 0", "is null", "length of 2", "Loaded         1");
        for (int i = 0; i < values.size(); i++) {
            var _ =
                    session.execute(
                            "CREATE TABLE ks.t%d (k int, c text, w int, v int, PRIMARY KEY (k, c))"
                                    .formatted(i));
            var _ =
                    session.execute(
                            "INSERT INTO ks.t%1$d (k, w, c, v) VALUES (%1$d, 0, %2$s)"
                                    .formatted(i, values.get(i)));
            var _ = session.execute("DELETE FROM ks.t%d WHERE k = 9 AND c = 'long'".formatted(i));
            int _ = loadSnapshot("t" + i, "cities");
            assertThat(out + err).contains(outcomes.get(i));
        }
        assertThat(rows("SELECT k FROM ks.cities")).containsExactly("[k=3]");
    }

    private int loadSnapshot(String from, String into) throws IOException {
        TableStore table =
                Objects.requireNonNull(node).storage().tables().stream()
                        .filter(each -> each.name().table().equals(from))
                        .findAny()
                        .orElseThrow();
        table.flush().join();
        String source = table.snapshot(into, null).toString();
        return run("load", "--table", "ks." + into, "--source", source, "--host", host());
    }

    @Test
    void csvBecomesSsTablesThatANodeTakesIn() throws IOException {
        String schema = file("schema.cql", CITIES);
        String csv =
                file(
                        "cities.csv",
                        """
                        name,country,tags,population
                        Zürich,CH,"{'lake', 'old'}",420000
                        Genève,CH,,
                        "Paris, Texas",US,"[""flat""]",24000
                        """);
        assertThat(write(schema, csv)).isZero();
        assertThat(out)
                .contains("Rows read      3")
                .contains("Rows written   3")
                .contains("Rejected       0");
        var _ = start(Map.of(), KEYSPACE, CITIES);
        assertThat(run("load", "--table", "ks.cities", "--source", path("out"), "--host", host()))
                .as(err)
                .isZero();
        assertThat(out).contains("Loaded         1 SSTables");
        assertThat(rows("SELECT name, population, tags FROM ks.cities WHERE country = 'CH'"))
                .containsExactly(
                        "[name='Genève', population=null, tags=null]",
                        "[name='Zürich', population=420000, tags={'lake', 'old'}]");
        assertThat(rows("SELECT name FROM ks.cities WHERE country = 'US'"))
                .containsExactly("[name='Paris, Texas']");
        // Once more changes nothing.
        assertThat(run("load", "--table", "ks.cities", "--source", path("out"), "--host", host()))
                .isZero();
        assertThat(out).contains("0 SSTables (1 were there already)");
        assertThat(rows("SELECT count(*) FROM ks.cities")).containsExactly("[count=3]");
    }

    /// A retry cannot know whether the earlier attempt recorded its event.
    @Test
    @Timeout(120)
    void aFileThatIsAlreadyLoadedIsRecordedInTheChangeFeed() throws IOException {
        assertThat(write(file("schema.cql", CITIES), file("rows.csv", "country,name\nCH,Bern\n")))
                .isZero();
        EmbeddedSession session = start(Map.of(), KEYSPACE, CITIES);
        String[] load = {"load", "--table", "ks.cities", "--source", path("out"), "--host", host()};
        assertThat(run(load)).as(err).isZero();
        var _ = session.execute("ALTER TABLE ks.cities WITH cdc = {'enabled': true}");

        assertThat(run(load)).as(err).isZero();

        assertThat(out).contains("1 were there already");
        String events = "SELECT operation() FROM CHANGES OF ks.cities";
        while (rows(events).isEmpty()) { // on a busy machine, the horizon can lag behind
            assertThat(Thread.interrupted()).as("timed out").isFalse();
        }
        assertThat(rows(events)).containsExactly("[operation='load']");
    }

    @Test
    void oneLineInAHundredIsBad() throws IOException {
        StringBuilder csv = new StringBuilder("country,name,population\n");
        for (int i = 0; i < 5000; i++) {
            csv.append("CH,place ").append(i).append(',').append(i % 100 == 7 ? "many" : i);
            csv.append('\n');
        }
        String input = file("cities.csv", csv.toString());
        Path earlier = Files.writeString(directory.resolve("out.rejected"), "of an earlier run");
        Files.setPosixFilePermissions(earlier, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(write(file("schema.cql", CITIES), input)).as(err).isEqualTo(1);
        assertThat(Files.getPosixFilePermissions(earlier))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(out)
                .contains("Rows read      5,000")
                .contains("Rows written   4,950")
                .contains("Rejected       50");
        List<String> rejected = Files.readAllLines(directory.resolve("out.rejected"));
        assertThat(rejected).hasSize(101).contains("CH,place 7,many", "CH,place 4907,many");
        assertThat(rejected)
                .contains(
                        "# %s:9: column population: Unable to make long from 'many'"
                                .formatted(input));
        // What was rejected is read again, as it is.
        assertThat(
                        run(
                                "write",
                                "--schema",
                                path("schema.cql"),
                                "--table",
                                "ks.cities",
                                "--output",
                                path("out2"),
                                "--comment",
                                "#",
                                "--json",
                                "--input",
                                path("out.rejected")))
                .as("nothing but rejects")
                .isEqualTo(1);
        assertThat(out)
                .contains("\"rows_read\": 50")
                .contains("\"rows_rejected\": 50")
                .contains("Unable to make long from 'many'");
    }

    @Test
    void tooManyErrorsEndTheWriting() throws IOException {
        String input = file("cities.csv", "country,name,population\nCH,a,1\nCH,b,x\nCH,c,2\n");
        assertThat(write(file("schema.cql", CITIES), input, "--max-errors", "0")).isEqualTo(1);
        assertThat(err)
                .contains("cities.csv:3: column population: Unable to make long from 'x'")
                .contains("more than --max-errors 0");
        assertThat(directory.resolve("out")).doesNotExist();
        assertThat(directory.resolve("out.incomplete")).doesNotExist();
    }

    @Test
    void compressedFilesAndStandardInput() throws IOException {
        String schema = file("schema.cql", CITIES);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write("CH;Bern;5\nCH;Thun;NULL\n".getBytes(StandardCharsets.UTF_8));
        }
        in = new ByteArrayInputStream(bytes.toByteArray());
        assertThat(
                        write(
                                schema,
                                "-",
                                "--delimiter",
                                ";",
                                "--null",
                                "NULL",
                                "--columns",
                                "country,name,population",
                                "--json"))
                .as(err)
                .isZero();
        assertThat(out).contains("\"rows_written\": 2");
    }

    @Test
    void jsonLinesAndArrays() throws IOException {
        var _ = start(Map.of(), KEYSPACE, CITIES);
        String lines =
                file(
                        "a.json",
                        """
                        {"country": "CH", "name": "Bern", "population": 5, "tags": ["a", "b"]}
                        {"country": "CH", "name": "Thun", "population": "7"}
                        {"country": "CH", "city": "Chur"}
                        {"country": "CH", "name": "Brig",
                        """);
        assertThat(
                        run(
                                "import",
                                "--table",
                                "ks.cities",
                                "--host",
                                host(),
                                "--rejects",
                                path("rejects"),
                                "--input",
                                lines))
                .as(err)
                .isEqualTo(1);
        assertThat(out).contains("Rows written   2").contains("Rejected       2");
        assertThat(rows("SELECT name, population, tags FROM ks.cities"))
                .containsExactly(
                        "[name='Bern', population=5, tags={'a', 'b'}]",
                        "[name='Thun', population=7, tags=null]");
        String array = file("b.json", "[{\"country\": \"DE\", \"name\": \"Ulm\", \"zip\": [1]}]");
        assertThat(
                        run(
                                "import",
                                "--table",
                                "ks.cities",
                                "--host",
                                host(),
                                "--columns",
                                "country,name",
                                "--input",
                                array))
                .as(err)
                .isZero();
        assertThat(rows("SELECT name FROM ks.cities WHERE country = 'DE'"))
                .containsExactly("[name='Ulm']");
    }

    record Wrong(int code, String message, List<String> arguments) {
        Wrong(int code, String message, String... arguments) {
            this(code, message, List.of(arguments));
        }
    }

    static Stream<Wrong> wrongExports() {
        String[] export = {"export", "--table", "ks.cities", "--output", "out.csv"};
        return Stream.of(
                new Wrong(
                        2,
                        "--request-timeout is 0, must be at least 1",
                        with(export, "--request-timeout", "0")),
                new Wrong(2, "the port must be from 1 to 65535", with(export, "--host", "[::1]:x")),
                new Wrong(2, "user x needs a password", with(export, "-u", "x")),
                new Wrong(2, "a password needs a user name", with(export, "-p", "x")),
                new Wrong(2, "--retries is -1, must be at least 0", with(export, "--retries=-1")),
                new Wrong(2, "--null is ','", with(export, "--null", ",")),
                new Wrong(
                        2,
                        "--null applies to CSV, but the output is JSON",
                        with(export, "--format=json", "--null", "-")),
                new Wrong(
                        2,
                        "Parquet cannot go to standard output",
                        "export",
                        "--table=ks.cities",
                        "--format=parquet",
                        "--output=-"));
    }

    static Stream<Wrong> wrong() {
        String[] write = {"write", "--schema", "S", "--table", "ks.cities", "--output", "out"};
        return Stream.of(
                new Wrong(2, "a command is missing"),
                new Wrong(2, "there is no command 'unload'", "unload", "--table", "ks.t"),
                new Wrong(2, "Missing required option", "write"),
                new Wrong(2, "Unknown option: '--fast'", with(write, "--input", "I", "--fast")),
                new Wrong(2, "there is no such file", with(write, "--input", "none.csv")),
                new Wrong(2, "must be one character", with(write, "--input", "I", "--quote", "''")),
                new Wrong(
                        2,
                        "--charset klingon",
                        with(write, "--input", "I", "--charset", "klingon")),
                new Wrong(2, "--memory is", with(write, "--input", "I", "--memory", "900g")),
                new Wrong(2, "--ttl is -1", with(write, "--input", "I", "--ttl", "-1")),
                new Wrong(
                        2,
                        "cannot create a file there",
                        with(write, "--input", "I", "--rejects", "/nowhere/rejects")),
                new Wrong(
                        2,
                        "is the schema file, and would be overwritten",
                        with(write, "--input", "I", "--rejects", "S")),
                new Wrong(
                        2,
                        "is in the directory of the SSTables",
                        with(write, "--input", "I", "--rejects", "out")),
                new Wrong(
                        2,
                        "--date-format is empty",
                        with(write, "--input", "I", "--date-format", "")),
                new Wrong(1, "name is missing", with(write, "--input", "I", "--columns=-,country")),
                new Wrong(
                        2,
                        "--delimiter and --comment are both ','",
                        with(write, "--input", "I", "--comment", ",")),
                new Wrong(
                        2,
                        "both ';'",
                        with(write, "--input", "I", "--delimiter", ";", "--quote", ";")),
                new Wrong(
                        1,
                        "schema.cql, for table ks.towns: table towns does not exist",
                        "write",
                        "--schema",
                        "S",
                        "--table",
                        "ks.towns",
                        "--output",
                        "out",
                        "--input",
                        "I"),
                new Wrong(
                        2,
                        "--quote applies to CSV, but the input is JSON",
                        with(write, "--input", "I", "--format=json", "--quote", "'")),
                new Wrong(2, "not a size", with(write, "--input", "I", "--memory", "much")),
                new Wrong(2, "--time-zone", with(write, "--input", "I", "--time-zone", "Mars")),
                new Wrong(
                        1, "does not have", with(write, "--input", "I", "--columns", "country,x")),
                new Wrong(
                        1, "name is missing", with(write, "--input", "I", "--columns", "country")),
                new Wrong(
                        1,
                        "appears twice",
                        with(write, "--input", "I", "--columns", "name,country,name")));
    }

    static Stream<Wrong> wrongLoads() {
        return Stream.of(
                new Wrong(2, "keyspace.table", "load", "--table", "cities", "--source", "out"),
                new Wrong(
                        1,
                        "no such file or directory",
                        "load",
                        "--table",
                        "ks.cities",
                        "--source",
                        "none"),
                new Wrong(
                        1,
                        "is incomplete: write it again",
                        "load",
                        "--table",
                        "ks.cities",
                        "--source",
                        "out.incomplete"));
    }

    @ParameterizedTest
    @MethodSource({"wrong", "wrongLoads", "wrongExports"})
    void commandLinesAndInputsThatAreWrong(Wrong wrong) throws IOException {
        String schema = file("schema.cql", CITIES);
        String input = file("cities.csv", "CH,a\n");
        String[] arguments =
                wrong.arguments().stream()
                        .map(argument ->
                                switch (argument) {
                                    case "S" -> schema;
                                    case "I" -> input;
                                    case "out" -> path("out");
                                    default -> argument;
                                })
                        .toArray(String[]::new);
        assertThat(run(arguments)).as(err).isEqualTo(wrong.code());
        assertThat(err).contains(wrong.message());
        assertThat(directory.resolve("out")).doesNotExist();
    }

    @Test
    void textOfAnotherCharsetIsNoText() throws IOException {
        Path latin = directory.resolve("latin.csv");
        Files.write(latin, "country,name\nCH,Zürich\n".getBytes(StandardCharsets.ISO_8859_1));
        String schema = file("schema.cql", CITIES);
        assertThat(write(schema, latin.toString())).isEqualTo(1);
        assertThat(err).contains("not text in UTF-8");
        assertThat(write(schema, latin.toString(), "--charset", "ISO-8859-1")).as(err).isZero();
    }

    // ---- load

    private void writeMany(int rows) throws IOException {
        Random random = new Random(5);
        StringBuilder csv = new StringBuilder();
        for (int i = 0; i < rows; i++) {
            csv.append("C").append(i % 50).append(",name ").append(i).append(" ");
            IntStream.range(0, 8).forEach(_ -> csv.append(Long.toHexString(random.nextLong())));
            csv.append(",").append(i).append('\n');
        }
        String input = file("many.csv", csv.toString());
        assertThat(
                        write(
                                file("schema.cql", CITIES),
                                input,
                                "--columns",
                                "country,name,population",
                                "--file-size",
                                "1m"))
                .as(err)
                .isZero();
    }

    private int load(String... more) {
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "load",
                                "--table",
                                "ks.cities",
                                "--host",
                                host(),
                                "--source",
                                path("out")));
        arguments.addAll(List.of(more));
        return run(arguments.toArray(String[]::new));
    }

    @Test
    void manyFilesComeInAndSurviveARestart() throws IOException {
        writeMany(40_000);
        var _ = start(Map.of(), KEYSPACE, CITIES);
        assertThat(load("--json", "--rate", "100m")).as(err).isZero();
        assertThat(out).contains("\"sstables_present\": 0");
        assertThat(rows("SELECT count(*) FROM ks.cities")).containsExactly("[count=40000]");
        Objects.requireNonNull(node).close();
        var _ = start(Map.of());
        assertThat(rows("SELECT count(*) FROM ks.cities")).containsExactly("[count=40000]");
    }

    @Test
    void aTableThatIsAnotherOne() throws IOException {
        writeMany(10);
        var _ =
                start(
                        Map.of(),
                        KEYSPACE,
                        "CREATE TABLE ks.cities (country text, name int, population bigint, PRIMARY KEY (country, name))");
        assertThat(load()).isEqualTo(1);
        assertThat(err)
                .contains("primary key is different: name text")
                .contains("in ks.cities name int");
        assertThat(run("load", "--table", "ks.none", "--source", path("out"), "--host", host()))
                .isEqualTo(1);
        assertThat(err).contains("there is no table ks.none");
        assertThat(
                        run(
                                "load",
                                "--table",
                                "system.local",
                                "--source",
                                path("out"),
                                "--host",
                                host()))
                .isEqualTo(1);
        assertThat(err).contains("there is no table system.local");
    }

    @Test
    void damageIsFoundByTheNode() throws IOException {
        writeMany(1000);
        Path sstable = directory.resolve("out").resolve("1.sst");
        byte[] bytes = Files.readAllBytes(sstable);
        bytes[1000] ^= 1;
        Files.write(sstable, bytes);
        var _ = start(Map.of(), KEYSPACE, CITIES);
        assertThat(load()).isEqualTo(1);
        assertThat(err).contains("1.sst").contains("damaged");
        assertThat(rows("SELECT count(*) FROM ks.cities")).containsExactly("[count=0]");
        Files.write(sstable, java.util.Arrays.copyOf(bytes, 500));
        assertThat(load()).isEqualTo(1);
        assertThat(err).contains("1.sst");
    }

    @Test
    void aNodeWithoutRoomTakesNothing() throws IOException {
        writeMany(1000);
        var _ = start(Map.of("min_free_space_per_drive", "60TiB"), KEYSPACE, CITIES);
        assertThat(load()).isEqualTo(1);
        assertThat(err).contains("min_free_space_per_drive");
    }

    @Test
    void nobodyListens() throws IOException {
        writeMany(10);
        var _ = start(Map.of());
        Objects.requireNonNull(node).close();
        assertThat(load("--retries", "0")).isEqualTo(1);
        assertThat(err).contains("Connection refused");
    }

    @Test
    void aBlockThatDecompressesBeyondTheRequestLimitIsRefused() throws IOException {
        String table = "CREATE TABLE ks.cities (k int PRIMARY KEY, v text)";
        var _ = start(Map.of("max_request_memory", "2MiB"), KEYSPACE, table);
        assertThat(
                        write(
                                file("schema.cql", KEYSPACE + ";" + table + ";"),
                                file("in.csv", "k,v\n1," + "x".repeat(3 << 20) + "\n")))
                .as(() -> err)
                .isZero();

        assertThat(run("load", "--host", host(), "--table", "ks.cities", "--source", path("out")))
                .as(() -> err)
                .isOne();

        assertThat(err).contains("a block of an SSTable", "max_request_memory");
        assertThat(rows("SELECT k FROM ks.cities")).isEmpty();
    }
}
