package io.helenus.tools.command.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.tools.command.bench.profile.Profile;
import io.helenus.tools.command.bench.result.ResultFile;
import io.helenus.tools.command.bench.result.RunResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What needs no server: invalid input, result files and reports.
final class BenchInputTest {
    @TempDir Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    reed                         | unknown workload 'reed'; choose from load, write, read
                    read --rows 0                | --rows is 0, must be from 1 to
                    read --rows 1.5              | '1.5' is not a count such as
                    read --rows 9999999999999b   | is not a count such as
                    read --duration 0            | --duration must be longer than 0
                    read --duration 5x           | '5x' is not a duration such as
                    read --value-size 8          | --value-size is 8, must be from 16 to
                    read --concurrency 40000     | --concurrency is 40000, must be from 1 to 32767
                    read --max-warmup 1m         | --max-warmup needs --server-pid
                    read --protocol 2            | --protocol is 2, must be from 3 to 5
                    read --keyspace a.b          | must consist of letters, digits and underscores
                    report                       | Missing required parameter
                    """)
    void rejectsAnInvalidCommandLine(String arguments, String message) {
        BenchRun run = BenchRun.of(arguments.split(" "));

        assertThat(run.err()).contains(message);
        assertThat(run.code()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    [a]                                            | a profile must be a mapping
                    {load: [}                                      | is not valid YAML
                    {table: t}                                     | table is unknown; the keys here are schema,
                    {partitions: 5}                                | queries and load are both missing
                    {load: x, partitions: 0}                       | partitions is '0', must be from 1 to
                    {load: x, columns: {v: {size: 9..3}}}          | columns.v.size is '9..3'
                    {load: x, columns: {v: {size: 1, range: 1}}}   | columns.v must have exactly one of
                    {queries: {q: {weight: 1}}}                    | queries.q.cql is missing
                    {queries: {q: {cql: x, consistency: MOST}}}    | queries.q.consistency is 'MOST'
                    {queries: {mixed: {cql: x}}}                   | has the name of a built-in workload
                    """)
    void rejectsAnInvalidProfile(String yaml, String message) throws IOException {
        Path file = Files.writeString(directory.resolve("profile.yaml"), yaml);

        assertThatThrownBy(() -> Profile.read(file))
                .hasMessageContaining(file.toString())
                .hasMessageContaining(message);
    }

    @Test
    void versionOneOfTheResultFileIsReadAndWrittenUnchanged() throws IOException {
        List<RunResult> runs = ResultFile.read(write("golden", golden()));

        assertThat(ResultFile.line(runs.getFirst())).isEqualTo(golden().strip());
        assertThat(runs.getFirst().operationsPerSecond()).isEqualTo(500);
        assertThat(runs.getFirst().latencies().p999()).isEqualTo(8.5);
    }

    @Test
    void aReportComparesTwoFilesAndEscapesTheirText() throws IOException {
        Path first = write("first", golden());
        Path second =
                write(
                        "second",
                        golden().replace("before", "<script>'x'</script>")
                                .replace("\"ops\":1000", "\"ops\":2000"));
        Path html = directory.resolve("report.html");

        BenchRun run =
                BenchRun.of(
                        "report", first.toString(), second.toString(), "--html", html.toString());

        assertThat(run.code()).isZero();
        assertThat(Files.readString(html))
                .contains(
                        "<td>500</td><td>1,000</td><td class='better'>2.00×",
                        "&lt;script&gt;&#39;x&#39;",
                        "Failed requests: 1.")
                .doesNotContain("<script", "NaN", "Infinity", "http:", "https:");
    }

    @Test
    void aReportRejectsOtherFilesAndKeepsItsInput() throws IOException {
        String html = directory.resolve("report.html").toString();
        String newer =
                write("newer", golden().replace("\"version\":1", "\"version\":2")).toString();
        String good = write("good", golden()).toString();

        assertThat(BenchRun.of("report", newer, "--html", html).err())
                .contains("line 1", "it has version 2");
        assertThat(BenchRun.of("report", write("empty", "").toString(), "--html", html).err())
                .contains("has no results");
        assertThat(BenchRun.of("report", good, "--html", good).err())
                .contains("would overwrite the result file");
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private static String golden() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(
                        BenchInputTest.class.getResourceAsStream("result-1.jsonl"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
