package io.helenus.tools.lib.output;

import io.helenus.shell.format.ControlCharacters;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.function.Supplier;

/// Prints results and differences on standard output, and warnings and errors on standard error. Any thread.
public final class Report {
    private final PrintWriter out;
    private final PrintWriter err;
    private final boolean isTerminal;
    private int errors;
    private long differences;

    public Report(PrintWriter out, PrintWriter err, boolean isTerminal) {
        this.out = out;
        this.err = err;
        this.isTerminal = isTerminal;
    }

    public void result(String line) {
        print(out, ControlCharacters.escape(line));
    }

    /// Prints CQL with its line breaks.
    public void statement(String cql) {
        print(out, ControlCharacters.escapeLines(cql) + ";");
    }

    public synchronized void difference(String line) {
        differences++;
        result(line);
    }

    public void warning(String line) {
        print(err, "Warning: " + ControlCharacters.escape(line));
    }

    /// Something was not copied or verified. The command continues, and exits with 1.
    public synchronized void error(String line) {
        errors++;
        print(err, "Error: " + ControlCharacters.escape(line));
    }

    public synchronized int errors() {
        return errors;
    }

    public synchronized long differences() {
        return differences;
    }

    public ProgressReporter progress(Supplier<String> text) {
        return new ProgressReporter(err, isTerminal, text);
    }

    /// As in `1 row` and `1,200 rows`.
    public static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    private synchronized void print(PrintWriter writer, String line) {
        if (isTerminal) {
            err.print(ProgressReporter.CLEAR);
            err.flush();
        }
        writer.println(line);
        writer.flush();
    }
}
