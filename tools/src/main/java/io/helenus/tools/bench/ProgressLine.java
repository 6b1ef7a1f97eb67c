package io.helenus.tools.bench;

import io.helenus.shell.format.ControlCharacters;
import io.helenus.tools.bench.result.Numbers;
import io.helenus.tools.bench.result.RunResult;
import io.helenus.tools.bench.run.Runner;
import io.helenus.tools.bulk.Progress;
import java.io.PrintWriter;

/// Shows the progress of one workload on standard error: one line that is rewritten on a terminal, and a line every ten
/// seconds elsewhere.
final class ProgressLine implements AutoCloseable {
    private static final int LOG_PERIOD_SAMPLES = 10;

    private final String workload;
    private final PrintWriter err;
    private final boolean logs;
    private final Progress terminal;
    private volatile String text = "";
    private int samples;

    ProgressLine(String workload, PrintWriter err, boolean isQuiet) {
        this.workload = ControlCharacters.escape(workload);
        this.err = err;
        logs = !isQuiet && !Progress.isTerminal();
        terminal = new Progress(err, !isQuiet && Progress.isTerminal(), () -> text);
    }

    void update(Runner.Status status) {
        RunResult.Interval interval = status.interval();
        text =
                "%s%s %d %%: %s/s, p50 %s, p99 %s ms%s%s"
                        .formatted(
                                workload,
                                status.isWarmup() ? " warm-up" : "",
                                (int) (100 * status.fraction()),
                                Numbers.rounded(interval.operationsPerSecond()),
                                Numbers.rounded(interval.p50Millis()),
                                Numbers.rounded(interval.p99Millis()),
                                interval.serverCpuMicros() == 0
                                        ? ""
                                        : ", CPU %s µs"
                                                .formatted(
                                                        Numbers.rounded(
                                                                interval.serverCpuMicros())),
                                status.failures() == 0
                                        ? ""
                                        : ", %s failed"
                                                .formatted(Numbers.whole(status.failures())));
        if (logs && ++samples % LOG_PERIOD_SAMPLES == 0) {
            err.println(text);
        }
    }

    @Override
    public void close() {
        terminal.close();
    }
}
