package io.helenus.tools.command.nodetool;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.util.json.Json;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class CompactionCommandsTest {
    private final StringWriter printed = new StringWriter();

    private int answered(long stopped, List<String> damaged) {
        Json.Members answer = Json.object().put("stopped", stopped).putTexts("damaged", damaged);
        NodeAction compact = new CompactionCommands.Compact();
        PrintWriter out = new PrintWriter(printed);
        compact.print(answer, out);
        out.flush();
        return compact.exitCode(answer);
    }

    @Test
    void aCompactionThatWasDoneSaysNothing() {
        assertThat(answered(0, List.of())).isZero();
        assertThat(printed.toString()).isEmpty();
    }

    @Test
    void oneThatATruncationEndedSaysSo() {
        assertThat(answered(1, List.of("/data/1.sst"))).isEqualTo(1);
        assertThat(printed.toString().lines())
                .containsExactly(
                        "Skipped damaged SSTable: /data/1.sst",
                        "Not done: 1, stopped by an operator, by a shutdown, or because the table was"
                                + " truncated or dropped");
    }

    @Test
    void buildsOfIndexesAreShownWithCompactions() {
        Json.Members build =
                Json.object()
                        .put("id", "5e8f4a2b-1234-1d5e-9abc-def012345678")
                        .put("kind", "Secondary index build")
                        .put("keyspace", "shop")
                        .put("table", "orders")
                        .put("bytes_done", 250)
                        .put("bytes_total", 1_000)
                        .put("completion", 0.25);
        Json.Members answer = Json.object().put("index_builds", new Json.Items(List.of(build)));
        PrintWriter out = new PrintWriter(printed);
        new CompactionCommands.CompactionStats().print(answer, out);
        out.flush();
        assertThat(printed.toString().lines().map(line -> line.strip().replaceAll(" +", " ")))
                .contains(
                        "pending tasks 1",
                        "5e8f4a2b-1234-1d5e-9abc-def012345678 Secondary index build shop orders 250 1000 bytes 25.00%");
    }
}
