package io.helenus.tools.command.bench.result;

import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/// A latency distribution, in milliseconds.
///
/// @param curve element `i` is the latency that one in `10^(i / 10)` requests exceeds; the last is the maximum
public record Latencies(
        long count,
        double mean,
        double p50,
        double p95,
        double p99,
        double p999,
        double p9999,
        double max,
        List<Double> curve) {
    static final int POINTS_PER_DECADE = 10;
    private static final double MICROS_PER_MILLI = 1e3;

    /// A statistic with its name in reports.
    record Statistic(String name, ToDoubleFunction<Latencies> value) {}

    static final List<Statistic> STATISTICS =
            List.of(
                    new Statistic("mean", Latencies::mean),
                    new Statistic("p50", Latencies::p50),
                    new Statistic("p95", Latencies::p95),
                    new Statistic("p99", Latencies::p99),
                    new Statistic("p99.9", Latencies::p999),
                    new Statistic("p99.99", Latencies::p9999),
                    new Statistic("max", Latencies::max));

    public static Latencies of(Histogram micros) {
        long count = micros.getTotalCount();
        int points =
                count == 0
                        ? 0
                        : (int) Math.ceil(Math.log10((double) count) * POINTS_PER_DECADE) + 1;
        DoubleFunction<Double> at =
                percentile -> micros.getValueAtPercentile(percentile) / MICROS_PER_MILLI;
        List<Double> curve =
                IntStream.range(0, points)
                        .mapToObj(i ->
                                at.apply(
                                        i == points - 1
                                                ? 100
                                                : 100
                                                        - 100
                                                                / Math.pow(
                                                                        10,
                                                                        (double) i
                                                                                / POINTS_PER_DECADE)))
                        .toList();
        return new Latencies(
                count,
                micros.getMean() / MICROS_PER_MILLI,
                at.apply(50),
                at.apply(95),
                at.apply(99),
                at.apply(99.9),
                at.apply(99.99),
                at.apply(100),
                curve);
    }
}
