package io.helenus.tools.command.bench.run;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import io.helenus.tools.command.bench.result.Latencies;
import io.helenus.tools.command.bench.result.RunResult;
import io.helenus.tools.command.bench.workload.MismatchException;
import io.helenus.tools.command.bench.workload.Workload;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.client.DriverFailures;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/// Runs one workload: a warm-up, then the measurement. An interrupt ends either early.
public final class Runner {
    private static final long SAMPLE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double NANOS_PER_MICRO = 1e3;
    private static final double MICROS_PER_MILLI = 1e3;

    /// A run ends if so many requests have failed and none has succeeded.
    private static final int INITIAL_FAILURES_MAX = 100;

    /// The state of a phase, once a second.
    ///
    /// @param fraction of the phase that is done, from 0 to 1
    /// @param failures errors and mismatches so far
    public record Status(
            boolean isWarmup, double fraction, RunResult.Interval interval, long failures) {}

    private final CqlSession session;
    private final Workload workload;
    private final LoadShape shape;
    private final ServerCpu servers;
    private final Consumer<Status> listener;
    private boolean isInterrupted;

    public Runner(
            CqlSession session,
            Workload workload,
            LoadShape shape,
            ServerCpu servers,
            Consumer<Status> listener) {
        this.session = session;
        this.workload = workload;
        this.shape = shape;
        this.servers = servers;
        this.listener = listener;
    }

    /// @param warnings receives errors of the warm-up; its mismatches count in the result
    /// @throws CommandFailure if the warm-up is interrupted, or none of its requests succeeds
    public RunResult run(RunResult.Setup setup, Warmup warmup, Consumer<String> warnings) {
        long warmupStart = System.nanoTime();
        RunResult.Failures earlyMismatches =
                warmup.maximum().isZero() ? RunResult.Failures.NONE : warmUp(warmup, warnings);
        Duration warmupTime = Duration.ofNanos(System.nanoTime() - warmupStart);
        Tally tally = new Tally(workload.operations().size());
        Instant start = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        ServerCpu.Reading serverBefore = servers.read();
        long clientBefore = ownCpuNanos();
        List<RunResult.Interval> intervals = new ArrayList<>();
        long nanos = runPhase(shape, tally, null, intervals::add);
        ServerCpu.Reading server = servers.read().since(serverBefore);
        long operations = tally.operations.sum();
        RunResult.Cpu cpu =
                new RunResult.Cpu(
                        microsEach(server.totalNanos(), operations),
                        microsEach(server.jitNanos(), operations),
                        microsEach(ownCpuNanos() - clientBefore, operations));
        checkFinalState(tally);
        Histogram all = Tally.newHistogram();
        Map<String, Latencies> byOperation = new LinkedHashMap<>();
        for (int i = 0; i < tally.totals().size(); i++) {
            all.add(tally.totals().get(i));
            byOperation.put(workload.operations().get(i), Latencies.of(tally.totals().get(i)));
        }
        RunResult.Counts counts =
                new RunResult.Counts(
                        operations,
                        tally.errors.total(),
                        earlyMismatches.plus(tally.mismatches.total()),
                        tally.unsent.sum(),
                        isInterrupted);
        return new RunResult(
                setup.with("warmup", warmupTime.toSeconds() + " s"),
                start,
                nanos / NANOS_PER_SECOND,
                counts,
                cpu,
                Latencies.of(all),
                byOperation,
                intervals);
    }

    /// @return the mismatches
    private RunResult.Failures warmUp(Warmup warmup, Consumer<String> warnings) {
        Tally tally = new Tally(workload.operations().size());
        long _ = runPhase(shape.lasting(warmup.maximum()), tally, warmup, _ -> {});
        RunResult.Failures errors = tally.errors.total();
        RunResult.Failures mismatches = tally.mismatches.total();
        if (isInterrupted) {
            throw new CommandFailure("interrupted during the warm-up");
        }
        if (tally.successes.sum() == 0 && failures(tally) > 0) {
            throw new CommandFailure(
                    "every request of the warm-up failed: " + mismatches.plus(errors).first());
        }
        if (errors.count() > 0) {
            warnings.accept(
                    "%s requests of the warm-up failed; the first: %s"
                            .formatted(errors.count(), errors.first()));
        }
        return mismatches;
    }

    private void checkFinalState(Tally tally) {
        try {
            workload.checkFinalState();
        } catch (MismatchException e) {
            tally.mismatches.add(String.valueOf(e.getMessage()));
        } catch (DriverException e) {
            tally.errors.add("the final check failed: " + DriverFailures.describe(e));
        }
    }

    /// @param warmup null for the measurement
    /// @return its length in nanoseconds
    private long runPhase(
            LoadShape phaseShape,
            Tally tally,
            @Nullable Warmup warmup,
            Consumer<RunResult.Interval> intervals) {
        ServerCpu.Reading lastCpu = servers.read();
        long lastNanos = 0;
        long lastOperations = 0;
        Phase phase = new Phase(session, workload, phaseShape, tally, System::nanoTime);
        phase.start();
        while (true) {
            boolean hasEnded = await(phase, SAMPLE_NANOS - phase.elapsedNanos() % SAMPLE_NANOS);
            long nanos = phase.elapsedNanos();
            long operations = tally.operations.sum();
            Histogram latencies = tally.takeInterval();
            if (hasEnded && lastNanos > 0 && nanos - lastNanos < SAMPLE_NANOS / 2) {
                return nanos; // too short an interval for a rate
            }
            ServerCpu.Reading cpu = servers.read();
            RunResult.Interval interval =
                    new RunResult.Interval(
                            nanos / NANOS_PER_SECOND,
                            (operations - lastOperations)
                                    * NANOS_PER_SECOND
                                    / Math.max(1, nanos - lastNanos),
                            latencies.getValueAtPercentile(50) / MICROS_PER_MILLI,
                            latencies.getValueAtPercentile(99) / MICROS_PER_MILLI,
                            latencies.getMaxValue() / MICROS_PER_MILLI,
                            microsEach(
                                    cpu.since(lastCpu).totalNanos(), operations - lastOperations),
                            countsByQuarterOctave(latencies));
            intervals.accept(interval);
            if (hasEnded) {
                return nanos;
            }
            listener.accept(
                    new Status(
                            warmup != null,
                            fraction(phaseShape, nanos, tally),
                            interval,
                            failures(tally)));
            boolean isHopeless =
                    tally.successes.sum() == 0 && failures(tally) >= INITIAL_FAILURES_MAX;
            if (isHopeless || (warmup != null && warmup.isOver(nanos, cpu.since(lastCpu)))) {
                phase.stop();
            }
            lastCpu = cpu;
            lastNanos = nanos;
            lastOperations = operations;
        }
    }

    private boolean await(Phase phase, long nanos) {
        try {
            return phase.awaitEnd(nanos);
        } catch (InterruptedException _) {
            isInterrupted = true; // reported in the result, which must still be written
            phase.stop();
            return await(phase, nanos);
        }
    }

    private double fraction(LoadShape phaseShape, long nanos, Tally tally) {
        double ofTime = (double) nanos / phaseShape.durationNanos();
        double ofRequests = (double) tally.successes.sum() / phaseShape.requests();
        double ofSize =
                workload.size() == 0 ? 0 : (double) tally.operations.sum() / workload.size();
        return Math.min(1, Math.max(ofTime, Math.max(ofRequests, ofSize)));
    }

    private static long failures(Tally tally) {
        return tally.errors.total().count() + tally.mismatches.total().count();
    }

    private static List<Long> countsByQuarterOctave(Histogram micros) {
        List<Long> counts = new ArrayList<>();
        for (var each : micros.recordedValues()) {
            int index =
                    (int)
                            (4
                                    * Math.log((double) Math.max(1, each.getValueIteratedTo()))
                                    / Math.log(2));
            while (counts.size() <= index) {
                counts.add(0L);
            }
            counts.set(index, counts.get(index) + each.getCountAtValueIteratedTo());
        }
        return counts;
    }

    private static double microsEach(long nanos, long operations) {
        return operations == 0 ? 0 : nanos / NANOS_PER_MICRO / operations;
    }

    private static long ownCpuNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }
}
