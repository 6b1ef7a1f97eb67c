package io.helenus.tools.command.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.tools.command.bench.result.ResultFile;
import io.helenus.tools.command.bench.result.RunResult;
import io.helenus.tools.command.bench.workload.Hashing;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the workloads over a socket, and damages their data to see the checks fail. Each test has its own keyspace.
@Tag("ci")
final class BenchTest {
    private static Helenus node;

    @TempDir Path directory;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        node =
                Helenus.embedded()
                        .dataDirectory(data)
                        .nativeAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .start();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static BenchRun bench(String arguments, String... more) {
        String host =
                "--quiet --request-timeout 1m --host 127.0.0.1:"
                        + node.nativeAddress().orElseThrow().getPort();
        return BenchRun.of(
                Stream.concat(Stream.of((host + " " + arguments).split(" ")), Stream.of(more))
                        .toArray(String[]::new));
    }

    private static void cql(String statement) {
        var _ = node.session().execute(statement);
    }

    private static void assertFails(BenchRun run, String message) {
        assertThat(run.err()).contains(message);
        assertThat(run.code()).isEqualTo(1);
    }

    @Test
    void allStandardWorkloadsPassTheirChecks() throws IOException {
        Path results = directory.resolve("results.jsonl");
        Path html = directory.resolve("report.html");

        BenchRun run =
                bench(
                        "load write read mixed scan verify timeseries latest20 counter transaction lwt -k standard --rows 50 --first-row 1k"
                                + " --partitions 3 --page-size 10 --requests 60 --warmup 0 --concurrency 4",
                        "--server-pid",
                        Long.toString(ProcessHandle.current().pid()),
                        "-o",
                        results.toString(),
                        "--html",
                        html.toString());

        assertThat(run.err()).isEmpty();
        assertThat(run.code()).isZero();
        assertThat(run.out())
                .contains("verify, 1 in flight: 50 rows in", "lwt, 4 in flight: 60 requests in");
        List<RunResult> runs = ResultFile.read(results);
        assertThat(runs).hasSize(11);
        assertThat(runs.getLast().byOperation().values())
                .hasSize(2)
                .allMatch(each -> each.count() > 0);
        assertThat(Files.readString(html)).contains("<h2>latest20</h2>").doesNotContain("NaN");
    }

    @Test
    void readsAndScansFindMissingAndForeignValues() {
        String timed = " -k damaged --rows 20 --requests 20 --warmup 0 --distribution sequential";
        assertFails(bench("read" + timed), "of kv is missing; run the workload 'load'");
        assertThat(bench("load read --rate 1k" + timed).out())
                .contains("read, 1,000 requests/s: 20 requests");

        cql("DELETE FROM damaged.kv WHERE pk = 7");
        assertFails(bench("verify" + timed), "1 of 20 rows of kv are missing; the first is row 7");

        cql("INSERT INTO damaged.kv (pk, ck, v) VALUES (7, 0, 0x%s)".formatted("00".repeat(100)));
        assertFails(
                bench("read" + timed),
                "Wrong results: 1. The first: row 7 of kv has a value that was not written for it");
        assertFails(bench("scan" + timed), "row 7 of kv has a value");
        assertThat(bench("read --no-check" + timed).code()).isZero();
    }

    @Test
    void theNewestRowsAreCheckedInFull() {
        String options = " -k series --partitions 1 --warmup 0 --requests 19";
        assertFails(bench("timeseries latest20" + options), "returned 19 rows, expected 20");

        cql(
                "INSERT INTO series.inbox (user_id, msg_timestamp, body) VALUES (%s, 0, 'other')"
                        .formatted(Hashing.uuid(0)));
        BenchRun run = bench("latest20 --rows 5" + options);

        assertFails(run, "is out of order or has a wrong value");
        assertThat(run.err()).contains("warning: --rows has no effect on latest20");
    }

    @Test
    void theProfileOfTheManualRunsAndIsChecked() throws IOException {
        String yaml =
                Files.readString(Path.of("manual/operate/load-testing.md"))
                        .split("```yaml\n")[1]
                        .split("```")[0];
        String options =
                " -k manual --partitions 5 --warmup 0 --requests 50 --distribution sequential --profile";

        BenchRun run = bench("load mixed pay" + options, profile(yaml));

        assertThat(run.err()).isEmpty();
        assertThat(run.out())
                .contains("load, 128 in flight: 100 requests", "pay, 128 in flight: 50 requests");
        assertThat(node.session().execute("SELECT * FROM manual.orders").rows()).hasSize(100);
        cql(
                "UPDATE manual.orders SET cents = 1 WHERE customer = %s AND placed = '2020-01-01 00:00:19Z'"
                        .formatted(Hashing.uuid(3)));
        assertFails(
                bench("recent" + options, profile(yaml)),
                "partition number 3 returned a wrong value in column cents");
    }

    @Test
    void aProfileGeneratesAllTypesAndDistinctCompositeKeys() throws IOException {
        String yaml =
                """
                schema:
                  - CREATE TYPE point (x int, label text)
                  - CREATE TABLE t (region text, flag boolean, n tinyint, day date, id timeuuid, s text static,
                      a ascii, b blob, c bigint, d decimal, e double, f float, g inet, h smallint, i time, j varint, k duration,
                      l list<int>, m map<text, frozen<point>>, o tuple<uuid, boolean>, v vector<float, 3>,
                      PRIMARY KEY ((region, flag, n), day, id))
                partitions: 14
                rows_per_partition: 3
                columns: {region: {values: [east, "it's"]}, n: {range: -2..1}, day: {values: [2024-02-29]}, b: {size: 1..40}}
                load: INSERT INTO t (region, flag, n, day, id, s, a, b, c, d, e, f, g, h, i, j, k, l, m, o, v)
                  VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                queries:
                  all: {cql: "SELECT * FROM t WHERE region = ? AND flag = ? AND n = ?"}
                """;
        String options = " -k types --warmup 0 --requests 14 --distribution sequential --profile";

        BenchRun run = bench("load all" + options, profile(yaml));

        assertThat(run.err()).isEmpty();
        assertThat(node.session().execute("SELECT * FROM types.t").rows()).hasSize(42);
        assertFails(
                bench("all --partitions 17" + options, profile(yaml)),
                "can have 16 distinct values, but partitions is 17");
        assertFails(
                bench("all" + options, profile(yaml.replace("-2..1", "0..300"))),
                "column n (tinyint): range must be within -128..127");
        assertFails(
                bench("all" + options, profile(yaml.replace("AND n = ?", "AND n = ? LIMIT ?"))),
                "the bind marker [limit] is not a column");
    }

    private String profile(String yaml) throws IOException {
        return Files.writeString(directory.resolve("profile.yaml"), yaml).toString();
    }
}
