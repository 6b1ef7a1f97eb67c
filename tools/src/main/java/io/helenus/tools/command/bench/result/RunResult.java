package io.helenus.tools.command.bench.result;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The measurement of one workload.
///
/// @param latencies of all requests, the failed and unsent ones included
/// @param intervals one for each second
public record RunResult(
        Setup setup,
        Instant start,
        double seconds,
        Counts counts,
        Cpu cpu,
        Latencies latencies,
        Map<String, Latencies> byOperation,
        List<Interval> intervals) {

    /// @param unit what an operation is: `request` or `row`
    /// @param rate requests per second; 0 for a closed loop
    /// @param settings the other options and facts of the run, for people
    public record Setup(
            String label,
            String workload,
            String unit,
            int concurrency,
            long rate,
            Map<String, String> settings) {
        public Setup with(String setting, String value) {
            Map<String, String> more = new LinkedHashMap<>(settings);
            more.put(setting, value);
            return new Setup(label, workload, unit, concurrency, rate, more);
        }
    }

    /// @param first the message of the first; empty if there is none
    public record Failures(long count, String first) {
        public static final Failures NONE = new Failures(0, "");

        public Failures plus(Failures later) {
            return new Failures(count + later.count, count > 0 ? first : later.first);
        }
    }

    /// @param operations that succeeded
    /// @param unsent requests that were due at a fixed rate, but still waiting at the end
    public record Counts(
            long operations,
            Failures errors,
            Failures mismatches,
            long unsent,
            boolean isInterrupted) {}

    /// CPU microseconds per operation. Those of the server are 0 if they were not measured.
    ///
    /// @param serverJit the part of `server` that JIT compiler threads used
    public record Cpu(double server, double serverJit, double client) {}

    /// @param second of the run at which the interval ended
    /// @param latencyCounts of requests; those at index `i` took from 2^(i/4) to 2^((i+1)/4) microseconds
    public record Interval(
            double second,
            double operationsPerSecond,
            double p50Millis,
            double p99Millis,
            double maxMillis,
            double serverCpuMicros,
            List<Long> latencyCounts) {}

    public double operationsPerSecond() {
        return seconds == 0 ? 0 : counts.operations() / seconds;
    }

    /// Why the numbers of this run are not to be trusted; empty for a successful run.
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        if (counts.errors().count() > 0) {
            problems.add(
                    "Failed requests: %s. The first: %s"
                            .formatted(
                                    Numbers.whole(counts.errors().count()),
                                    counts.errors().first()));
        }
        if (counts.mismatches().count() > 0) {
            problems.add(
                    "Wrong results: %s. The first: %s"
                            .formatted(
                                    Numbers.whole(counts.mismatches().count()),
                                    counts.mismatches().first()));
        }
        if (counts.unsent() > 0) {
            problems.add(
                    "The rate was not sustained: %s requests were never sent, so the latencies are lower bounds"
                            .formatted(Numbers.whole(counts.unsent())));
        }
        if (counts.isInterrupted()) {
            problems.add("The run was interrupted");
        }
        return problems;
    }

    /// As in `128 in flight` or `5,000 requests/s`.
    String load() {
        return setup.rate() == 0
                ? Numbers.whole(setup.concurrency()) + " in flight"
                : Numbers.whole(setup.rate()) + " requests/s";
    }
}
