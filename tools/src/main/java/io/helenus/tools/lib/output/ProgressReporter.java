package io.helenus.tools.lib.output;

import java.io.Console;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Shows a command's progress on standard error. On a terminal it rewrites one line twice a second, and erases it when
/// closed.
public final class ProgressReporter implements AutoCloseable {
    /// Erases the line on a terminal.
    public static final String CLEAR = "\r\u001b[K";

    private static final String TERMINAL_PROPERTY = "helenus.terminal"; // set by the launcher
    private static final int BAR_WIDTH = 30;
    private static final long TERMINAL_PERIOD_MILLIS = 500;
    private static final long LOG_PERIOD_MILLIS = 10_000;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final long SECONDS_MAX = 100 * 60 * 60 - 1;

    private final PrintWriter err;
    private final boolean isTerminal;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("helenus-progress").factory());
    private volatile Supplier<String> text;

    /// @param isTerminal false shows nothing
    public ProgressReporter(PrintWriter err, boolean isTerminal, Supplier<String> text) {
        this.err = isTerminal ? EscapingWriter.unescaped(err) : err;
        this.isTerminal = isTerminal;
        this.text = text;
        if (isTerminal) {
            printEvery(TERMINAL_PERIOD_MILLIS);
        }
    }

    /// A reporter that prints a line every ten seconds if standard error is not a terminal.
    public static ProgressReporter terminalOrLog(PrintWriter err, Supplier<String> text) {
        ProgressReporter reporter = new ProgressReporter(err, isTerminal(), text);
        if (!reporter.isTerminal) {
            reporter.printEvery(LOG_PERIOD_MILLIS);
        }
        return reporter;
    }

    /// Whether standard error is a terminal.
    public static boolean isTerminal() {
        String property = System.getProperty(TERMINAL_PROPERTY);
        return property != null
                ? Boolean.parseBoolean(property)
                : Optional.ofNullable(System.console()).map(Console::isTerminal).orElse(false);
    }

    /// Whether standard output is a terminal. The JVM knows it only if standard input is one too, so the launcher reports it.
    public static boolean isOutputTerminal() {
        return Boolean.getBoolean("helenus.output-terminal")
                || Optional.ofNullable(System.console()).map(Console::isTerminal).orElse(false);
    }

    /// As in `[######    ] 60 %`.
    public static String bar(long done, long total) {
        int filled = (int) (BAR_WIDTH * done / Math.max(1, total));
        return "[%s%s] %s %%"
                .formatted(
                        "#".repeat(filled),
                        " ".repeat(BAR_WIDTH - filled),
                        100 * done / Math.max(1, total));
    }

    public void show(Supplier<String> other) {
        text = other;
    }

    /// As in `, 1:05 left`; empty while there is no estimate.
    ///
    /// @param done of `total`, since `startNanos`
    public static String left(long done, long total, long startNanos) {
        double seconds = (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
        if (done <= 0 || total <= 0) {
            return "";
        }
        long left = (long) Math.ceil(seconds / done * Math.max(0, total - done));
        if (left > SECONDS_MAX) {
            return "";
        }
        return left < 60 * 60
                ? String.format(Locale.ROOT, ", %d:%02d left", left / 60, left % 60)
                : String.format(
                        Locale.ROOT,
                        ", %d:%02d:%02d left",
                        left / (60 * 60),
                        left / 60 % 60,
                        left % 60);
    }

    private void printEvery(long millis) {
        var _ = timer.scheduleWithFixedDelay(this::print, millis, millis, TimeUnit.MILLISECONDS);
    }

    private void print() {
        String line = text.get();
        if (isTerminal) {
            err.print(CLEAR + line);
        } else if (!line.isEmpty()) {
            err.println(line);
        }
        err.flush();
    }

    @Override
    public void close() {
        var _ = timer.shutdownNow();
        if (isTerminal) {
            timer.close(); // waits for a line that is being printed
            err.print(CLEAR);
            err.flush();
        }
    }
}
