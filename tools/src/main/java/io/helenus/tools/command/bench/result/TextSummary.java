package io.helenus.tools.command.bench.result;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The result of a run for a terminal.
public final class TextSummary {
    private TextSummary() {}

    /// The lines may contain a user's or a server's text, unescaped.
    public static List<String> lines(RunResult run) {
        String unit = run.setup().unit();
        List<String> lines = new ArrayList<>();
        lines.add(
                "%s, %s: %s %ss in %s s, %s per second"
                        .formatted(
                                run.setup().workload(),
                                run.load(),
                                Numbers.whole(run.counts().operations()),
                                unit,
                                Numbers.rounded(run.seconds()),
                                Numbers.rounded(run.operationsPerSecond())));
        String heading = "latency, ms";
        int width =
                run.byOperation().keySet().stream()
                        .mapToInt(String::length)
                        .reduce(heading.length(), Math::max);
        lines.add(row(heading, width, "requests", Latencies.Statistic::name));
        run.byOperation()
                .forEach((name, latencies) ->
                        lines.add(
                                row(
                                        name,
                                        width,
                                        Numbers.whole(latencies.count()),
                                        each ->
                                                Numbers.rounded(
                                                        each.value().applyAsDouble(latencies)))));
        RunResult.Cpu cpu = run.cpu();
        String server =
                cpu.server() == 0
                        ? ""
                        : "server %s µs (JIT compiler: %s), "
                                .formatted(
                                        Numbers.rounded(cpu.server()),
                                        Numbers.rounded(cpu.serverJit()));
        if (run.counts().operations() > 0) {
            lines.add(
                    "  CPU per %s: %sclient %s µs"
                            .formatted(unit, server, Numbers.rounded(cpu.client())));
        }
        return lines;
    }

    private static String row(
            String name, int width, String count, Function<Latencies.Statistic, String> cell) {
        return Latencies.STATISTICS.stream()
                .map(each -> " %7s".formatted(cell.apply(each)))
                .collect(
                        Collectors.joining(
                                "",
                                "  "
                                        + name
                                        + " ".repeat(width - name.length())
                                        + " %11s".formatted(count),
                                ""));
    }
}
