package io.helenus.tools.command.bench.run;

import io.helenus.tools.command.bench.result.RunResult;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/// The counts and latencies of one phase. Any thread may record; one thread reads the histograms.
final class Tally {
    private static final int SIGNIFICANT_DIGITS = 3;
    private static final long MICROS_MAX = TimeUnit.DAYS.toMicros(1);

    /// Counts one kind of failure, and keeps the first message.
    static final class Failures {
        private final LongAdder count = new LongAdder();
        private final AtomicReference<@Nullable String> first = new AtomicReference<>();

        void add(String message) {
            first.compareAndSet(null, message);
            count.increment();
        }

        RunResult.Failures total() {
            return new RunResult.Failures(count.sum(), Objects.requireNonNullElse(first.get(), ""));
        }
    }

    /// Successful requests, or their rows.
    final LongAdder operations = new LongAdder();

    final LongAdder successes = new LongAdder();
    final LongAdder unsent = new LongAdder();
    final Failures errors = new Failures();
    final Failures mismatches = new Failures();
    private final List<Recorder> recorders;
    private final List<Histogram> totals;

    Tally(int operationTypes) {
        recorders =
                Stream.generate(() -> new Recorder(MICROS_MAX, SIGNIFICANT_DIGITS))
                        .limit(operationTypes)
                        .toList();
        totals = Stream.generate(Tally::newHistogram).limit(operationTypes).toList();
    }

    static Histogram newHistogram() {
        return new Histogram(MICROS_MAX, SIGNIFICANT_DIGITS);
    }

    void recordLatency(int operation, long nanos, long count) {
        recorders
                .get(operation)
                .recordValueWithCount(Math.clamp(nanos / 1_000, 1, MICROS_MAX), count);
    }

    /// Adds the latencies since the previous call to the totals.
    ///
    /// @return these latencies of all operation types, in microseconds
    Histogram takeInterval() {
        Histogram all = newHistogram();
        for (int i = 0; i < recorders.size(); i++) {
            Histogram interval = recorders.get(i).getIntervalHistogram();
            totals.get(i).add(interval);
            all.add(interval);
        }
        return all;
    }

    /// The latencies of each operation type up to the last [#takeInterval], in microseconds.
    List<Histogram> totals() {
        return totals;
    }
}
