package io.helenus.tools.command.bench;

import io.helenus.shell.format.ControlCharacters;
import io.helenus.tools.command.bench.result.Numbers;
import io.helenus.tools.command.bench.result.RunResult;
import io.helenus.tools.command.bench.run.Runner;

/// The line of progress of one workload, from its latest sample. Any thread.
final class ProgressLine {
    private final String workload;
    private volatile String text = "";

    ProgressLine(String workload) {
        this.workload = ControlCharacters.escape(workload);
    }

    String text() {
        return text;
    }

    void update(Runner.Status status) {
        RunResult.Interval interval = status.interval();
        text =
                "%s%s %s %%: %s/s, p50 %s, p99 %s ms%s%s"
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
    }
}
