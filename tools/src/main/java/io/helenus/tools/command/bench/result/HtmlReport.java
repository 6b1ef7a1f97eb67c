package io.helenus.tools.command.bench.result;

import io.helenus.shell.format.ControlCharacters;
import io.helenus.tools.lib.cli.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A self-contained page with the tables and plots of one set of runs, or of two side by side.
public final class HtmlReport {
    private static final List<String> SIDES = List.of("a", "b");
    private static final int DASH_STYLES = 4;

    /// A ratio closer to 1 is not marked as better or worse.
    private static final double NOISE = 1.05;

    /// The runs of one result file.
    public record RunSet(String name, List<RunResult> runs) {}

    private final List<RunSet> sets;
    private final StringBuilder html = new StringBuilder();

    private HtmlReport(List<RunSet> sets) {
        this.sets = sets;
    }

    /// @param sets one or two
    public static void write(Path file, List<RunSet> sets) {
        try {
            Files.writeString(file, new HtmlReport(sets).page());
        } catch (IOException e) {
            throw CommandFailure.ofFile("write", file, e);
        }
    }

    static String escape(String text) {
        return ControlCharacters.escape(text)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }

    private String page() throws IOException {
        String title = escape(sets.stream().map(RunSet::name).collect(Collectors.joining(" and ")));
        html.append(
                """
                <!DOCTYPE html>
                <html lang='en'><head><meta charset='utf-8'>
                <meta name='viewport' content='width=device-width, initial-scale=1'>
                <meta http-equiv='Content-Security-Policy' content="default-src 'none'; style-src 'unsafe-inline'">
                <title>Benchmark: %s</title><style>%s</style></head>
                <body><h1>Benchmark: %s</h1>
                """
                        .formatted(title, styleSheet(), title));
        Map<String, Map<Integer, RunResult>> sections = new LinkedHashMap<>();
        for (int side = 0; side < sets.size(); side++) {
            for (RunResult run : sets.get(side).runs()) {
                String name =
                        run.setup().workload()
                                + (run.setup().rate() == 0 ? "" : " at " + run.load());
                sections.computeIfAbsent(name, _ -> new TreeMap<>())
                        .put(side, run); // the last run counts
            }
        }
        sections.forEach(this::section);
        return html.append("</body></html>\n").toString();
    }

    private static String styleSheet() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(HtmlReport.class.getResourceAsStream("report.css"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /// @param runs by the index of their set
    private void section(String name, Map<Integer, RunResult> runs) {
        html.append("<section><h2>%s</h2>\n".formatted(escape(name)));
        runs.forEach((side, run) ->
                run.problems()
                        .forEach(problem ->
                                html.append(
                                        "<p class='problem'>%s: %s</p>\n"
                                                .formatted(
                                                        escape(sets.get(side).name()),
                                                        escape(problem)))));
        html.append("<div class='columns'>");
        summary(runs);
        html.append("<div class='charts'>");
        charts(runs);
        html.append("</div></div>");
        settings(runs);
        html.append("</section>\n");
    }

    private void summary(Map<Integer, RunResult> runs) {
        String unit = runs.values().iterator().next().setup().unit();
        header(
                runs,
                runs.size() == 2
                        ? "<th title='The second column compared with the first'>change</th>"
                        : "");
        row(unit + "s per second", runs, true, RunResult::operationsPerSecond);
        row("server CPU per %s, µs".formatted(unit), runs, false, run -> run.cpu().server());
        row(
                "without the JIT compiler, µs",
                runs,
                false,
                run -> Math.max(0, run.cpu().server() - run.cpu().serverJit()));
        row("client CPU per %s, µs".formatted(unit), runs, false, run -> run.cpu().client());
        for (Latencies.Statistic statistic : Latencies.STATISTICS) {
            row(
                    "latency %s, ms".formatted(statistic.name()),
                    runs,
                    false,
                    run -> statistic.value().applyAsDouble(run.latencies()));
        }
        List<String> operations = operations(runs);
        for (String operation : operations.size() > 1 ? operations : List.<String>of()) {
            row(
                    operation + " p50, ms",
                    runs,
                    false,
                    run -> latency(run, operation, Latencies::p50));
            row(
                    operation + " p99, ms",
                    runs,
                    false,
                    run -> latency(run, operation, Latencies::p99));
        }
        html.append("</table>\n");
    }

    private static double latency(
            RunResult run, String operation, ToDoubleFunction<Latencies> statistic) {
        Latencies latencies = run.byOperation().get(operation);
        return latencies == null ? 0 : statistic.applyAsDouble(latencies);
    }

    private static List<String> operations(Map<Integer, RunResult> runs) {
        return runs.values().stream()
                .flatMap(run -> run.byOperation().keySet().stream())
                .distinct()
                .toList();
    }

    private void header(Map<Integer, RunResult> runs, String more) {
        html.append("<table><tr><td></td>");
        runs.keySet()
                .forEach(side ->
                        html.append(
                                "<th class='%s'>%s</th>"
                                        .formatted(
                                                SIDES.get(side), escape(sets.get(side).name()))));
        html.append(more).append("</tr>\n");
    }

    /// A value of 0 was not measured.
    private void row(
            String name,
            Map<Integer, RunResult> runs,
            boolean isHigherBetter,
            ToDoubleFunction<RunResult> measure) {
        double[] values = runs.values().stream().mapToDouble(measure).toArray();
        if (Arrays.stream(values).allMatch(value -> value == 0)) {
            return;
        }
        html.append("<tr><th scope='row'>%s</th>".formatted(escape(name)));
        for (double value : values) {
            html.append("<td>%s</td>".formatted(value == 0 ? "–" : Numbers.rounded(value)));
        }
        if (values.length == 2 && values[0] > 0 && values[1] > 0) {
            double ratio = values[1] / values[0];
            double factor = Math.max(ratio, 1 / ratio);
            String verdict =
                    factor < NOISE ? "" : (ratio > 1) == isHigherBetter ? "better" : "worse";
            html.append(
                    "<td class='%s'>%s× <small>%s</small></td>"
                            .formatted(verdict, Numbers.rounded(factor), verdict));
        }
        html.append("</tr>\n");
    }

    private void charts(Map<Integer, RunResult> runs) {
        List<String> operations = operations(runs);
        List<LineChart.Series> curves = new ArrayList<>();
        runs.forEach((side, run) ->
                run.byOperation()
                        .forEach((operation, latencies) -> {
                            List<LineChart.Point> points =
                                    IntStream.range(0, latencies.curve().size())
                                            .mapToObj(i ->
                                                    new LineChart.Point(
                                                            (double) i
                                                                    / Latencies.POINTS_PER_DECADE,
                                                            latencies.curve().get(i)))
                                            .toList();
                            curves.add(
                                    series(
                                            side,
                                            operations.size() > 1 ? operation : "",
                                            operations.indexOf(operation),
                                            points));
                        }));
        html.append(LineChart.percentiles("Latency by percentile, ms", curves));
        List<LineChart.Series> latencies =
                new ArrayList<>(timeline(runs, "p99", 0, RunResult.Interval::p99Millis));
        latencies.addAll(timeline(runs, "p50", 1, RunResult.Interval::p50Millis));
        html.append(LineChart.latencyOverTime("Latency in each second of the run, ms", latencies));
        html.append(
                LineChart.overTime(
                        "Throughput in each second of the run",
                        timeline(runs, "", 0, RunResult.Interval::operationsPerSecond)));
        Map<Integer, RunResult> measured = new TreeMap<>(runs);
        measured.values().removeIf(run -> run.cpu().server() == 0);
        if (!measured.isEmpty()) {
            html.append(
                    LineChart.overTime(
                            "Server CPU per operation in each second, µs",
                            timeline(measured, "", 0, RunResult.Interval::serverCpuMicros)));
        }
    }

    private List<LineChart.Series> timeline(
            Map<Integer, RunResult> runs,
            String name,
            int dashes,
            ToDoubleFunction<RunResult.Interval> measure) {
        return runs.entrySet().stream()
                .map(entry ->
                        series(
                                entry.getKey(),
                                name,
                                dashes,
                                entry.getValue().intervals().stream()
                                        .map(each ->
                                                new LineChart.Point(
                                                        each.second(), measure.applyAsDouble(each)))
                                        .toList()))
                .toList();
    }

    private LineChart.Series series(
            int side, String name, int dashes, List<LineChart.Point> points) {
        return new LineChart.Series(
                sets.get(side).name() + (name.isEmpty() ? "" : ", " + name),
                SIDES.get(side) + " dash" + dashes % DASH_STYLES,
                points);
    }

    private void settings(Map<Integer, RunResult> runs) {
        List<Map<String, String>> columns =
                runs.values().stream().map(HtmlReport::settings).toList();
        html.append("<details><summary>Settings</summary>");
        header(runs, "");
        for (String name :
                columns.stream().flatMap(each -> each.keySet().stream()).distinct().toList()) {
            html.append("<tr><th scope='row'>%s</th>".formatted(escape(name)));
            columns.forEach(each ->
                    html.append("<td>%s</td>".formatted(escape(each.getOrDefault(name, "–")))));
            html.append("</tr>\n");
        }
        html.append("</table></details>\n");
    }

    private static Map<String, String> settings(RunResult run) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("start", run.start().truncatedTo(ChronoUnit.SECONDS).toString());
        settings.put("duration", Numbers.rounded(run.seconds()) + " s");
        settings.put("load", run.load());
        settings.putAll(run.setup().settings());
        return settings;
    }
}
