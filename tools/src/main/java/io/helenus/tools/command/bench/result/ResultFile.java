package io.helenus.tools.command.bench.result;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.cli.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Reads and appends the lines of a result file.
public final class ResultFile {
    private static final int VERSION = 1;
    private static final double PRECISION = 1e4;

    private ResultFile() {}

    /// Creates the file if it is missing.
    public static void append(Path file, List<RunResult> runs) {
        try {
            Files.write(
                    file,
                    runs.stream().map(ResultFile::line).toList(),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw CommandFailure.ofFile("write", file, e);
        }
    }

    /// @return at least one run
    public static List<RunResult> read(Path file) {
        List<String> lines;
        try {
            lines = Files.readAllLines(file);
        } catch (IOException e) {
            throw CommandFailure.ofFile("read", file, e);
        }
        List<RunResult> runs = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (!lines.get(i).isBlank()) {
                    runs.add(parse(lines.get(i)));
                }
            } catch (IllegalArgumentException e) {
                throw new CommandFailure(
                        "%s, line %s, is not a result of helenus bench: %s"
                                .formatted(file, i + 1, e.getMessage()),
                        e);
            }
        }
        if (runs.isEmpty()) {
            throw new CommandFailure(file + " has no results");
        }
        return runs;
    }

    public static String line(RunResult run) {
        RunResult.Setup setup = run.setup();
        RunResult.Counts counts = run.counts();
        Json.Members settings = new Json.Members();
        setup.settings().forEach(settings::put);
        Json.Members operations = new Json.Members();
        run.byOperation().forEach((name, latencies) -> operations.put(name, json(latencies)));
        return new Json.Members()
                .put("version", VERSION)
                .put("label", setup.label())
                .put("workload", setup.workload())
                .put("start_ms", run.start().toEpochMilli())
                .put("seconds", round(run.seconds()))
                .put("concurrency", setup.concurrency())
                .put("rate", setup.rate())
                .put("unit", setup.unit())
                .put("ops", counts.operations())
                .put("ops_per_s", Math.round(run.operationsPerSecond()))
                .put("errors", counts.errors().count())
                .put("first_error", counts.errors().first())
                .put("mismatches", counts.mismatches().count())
                .put("first_mismatch", counts.mismatches().first())
                .put("unsent", counts.unsent())
                .put("interrupted", counts.isInterrupted())
                .put("server_cpu_us_per_op", round(run.cpu().server()))
                .put("server_jit_us_per_op", round(run.cpu().serverJit()))
                .put("client_cpu_us_per_op", round(run.cpu().client()))
                .put("settings", settings)
                .put("latency_ms", json(run.latencies()))
                .put("operations", operations)
                .put(
                        "intervals",
                        new Json.Items(run.intervals().stream().map(ResultFile::json).toList()))
                .text();
    }

    private static RunResult parse(String line) {
        if (!(Json.parse(line) instanceof Json.Members json) || json.get("version") == null) {
            throw new IllegalArgumentException("it has no version");
        }
        if (json.whole("version") != VERSION) {
            throw new IllegalArgumentException(
                    "it has version %s, and this release reads version %s"
                            .formatted(json.whole("version"), VERSION));
        }
        Json.Members settings = json.object("settings");
        Json.Members operations = json.object("operations");
        return new RunResult(
                new RunResult.Setup(
                        json.text("label"),
                        json.text("workload"),
                        json.text("unit"),
                        (int) json.whole("concurrency"),
                        json.whole("rate"),
                        map(settings, settings::text)),
                Instant.ofEpochMilli(json.whole("start_ms")),
                json.real("seconds"),
                new RunResult.Counts(
                        json.whole("ops"),
                        new RunResult.Failures(json.whole("errors"), json.text("first_error")),
                        new RunResult.Failures(
                                json.whole("mismatches"), json.text("first_mismatch")),
                        json.whole("unsent"),
                        json.bool("interrupted")),
                new RunResult.Cpu(
                        json.real("server_cpu_us_per_op"),
                        json.real("server_jit_us_per_op"),
                        json.real("client_cpu_us_per_op")),
                latencies(json.object("latency_ms")),
                map(operations, name -> latencies(operations.object(name))),
                json.objects("intervals").stream().map(ResultFile::interval).toList());
    }

    private static <T> Map<String, T> map(Json.Members json, Function<String, T> member) {
        Map<String, T> map = new LinkedHashMap<>();
        json.values().keySet().forEach(name -> map.put(name, member.apply(name)));
        return map;
    }

    private static Json json(Latencies latencies) {
        Json.Members json = new Json.Members().put("count", latencies.count());
        Latencies.STATISTICS.forEach(
                each -> json.put(each.name(), round(each.value().applyAsDouble(latencies))));
        return json.put(
                "curve",
                new Json.Items(latencies.curve().stream().<Json>map(Json.Real::new).toList()));
    }

    private static Latencies latencies(Json.Members json) {
        return new Latencies(
                json.whole("count"),
                json.real("mean"),
                json.real("p50"),
                json.real("p95"),
                json.real("p99"),
                json.real("p99.9"),
                json.real("p99.99"),
                json.real("max"),
                json.items("curve").stream().map(ResultFile::number).toList());
    }

    private static double number(Json json) {
        return switch (json) {
            case Json.Real real -> real.value();
            case Json.Whole whole -> (double) whole.value();
            default -> throw new IllegalArgumentException("a latency is not a number");
        };
    }

    private static Json json(RunResult.Interval interval) {
        Json.Members json =
                new Json.Members()
                        .put("second", round(interval.second()))
                        .put("ops_per_s", Math.round(interval.operationsPerSecond()))
                        .put("p50_ms", interval.p50Millis())
                        .put("p99_ms", interval.p99Millis())
                        .put("max_ms", interval.maxMillis())
                        .put("server_cpu_us_per_op", round(interval.serverCpuMicros()));
        List<Json> counts = interval.latencyCounts().stream().<Json>map(Json.Whole::new).toList();
        return counts.isEmpty() ? json : json.put("latency_counts", new Json.Items(counts));
    }

    private static RunResult.Interval interval(Json.Members json) {
        return new RunResult.Interval(
                json.real("second"),
                json.real("ops_per_s"),
                json.real("p50_ms"),
                json.real("p99_ms"),
                json.real("max_ms"),
                json.real("server_cpu_us_per_op"),
                json.items("latency_counts").stream().map(each -> (long) number(each)).toList());
    }

    private static double round(double value) {
        return Math.rint(value * PRECISION) / PRECISION;
    }
}
