package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `metrics`: prints the node's metric registry, one series a line. A histogram has two lines, `_count` and `_sum`.
@Command(name = "metrics", description = "Print the metrics that the node exports to Prometheus.")
final class RegistryCommand extends NodeAction {
    @Parameters(
            arity = "0..1",
            paramLabel = "PREFIX",
            description = "Print only the metrics whose names start with this.")
    private String prefix = "";

    @Override
    Json.Members send(AdminClient node) throws AdminFailure {
        return node.get("/v1/metrics", prefix.isEmpty() ? Map.of() : Map.of("prefix", prefix));
    }

    @Override
    void print(Json.Members response, PrintWriter out) {
        for (Json.Members metric : response.objects("metrics")) {
            String name = metric.text("name");
            for (Json.Members series : metric.objects("series")) {
                String labels = labels(series.object("labels"));
                if (series.get("sum") == null) {
                    out.println(name + labels + number(series, "value"));
                } else {
                    out.println(name + "_count" + labels + number(series, "value"));
                    out.println(name + "_sum" + labels + number(series, "sum"));
                }
            }
        }
    }

    /// The values are JSON strings, which escape control characters.
    private static String labels(Json.Members labels) {
        return labels.values().isEmpty()
                ? " "
                : labels.values().entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue().text())
                        .collect(Collectors.joining(",", "{", "} "));
    }

    private static String number(Json.Members series, String name) {
        return series.get(name) instanceof Json.Nothing
                ? "NaN"
                : BigDecimal.valueOf(series.real(name)).stripTrailingZeros().toPlainString();
    }
}
