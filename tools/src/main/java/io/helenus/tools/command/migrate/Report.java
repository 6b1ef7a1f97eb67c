package io.helenus.tools.command.migrate;

import io.helenus.shell.format.ControlCharacters;
import io.helenus.tools.lib.output.ProgressReporter;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.function.Supplier;

/// Prints results and differences on standard output, and warnings and errors on standard error. Any thread.
final class Report {
    private final PrintWriter out;
    private final PrintWriter err;
    private final boolean isTerminal;
    private int errors;
    private long differences;

    Report(PrintWriter out, PrintWriter err, boolean isTerminal) {
        this.out = out;
        this.err = err;
        this.isTerminal = isTerminal;
    }

    void result(String line) {
        print(out, ControlCharacters.escape(line));
    }

    /// Prints CQL with its line breaks.
    void statement(String cql) {
        print(out, ControlCharacters.escapeLines(cql) + ";");
    }

    synchronized void difference(String line) {
        differences++;
        result(line);
    }

    void warning(String line) {
        print(err, "Warning: " + ControlCharacters.escape(line));
    }

    /// Something was not copied or verified. The command continues, and exits with 1.
    synchronized void error(String line) {
        errors++;
        print(err, "Error: " + ControlCharacters.escape(line));
    }

    synchronized int errors() {
        return errors;
    }

    synchronized long differences() {
        return differences;
    }

    ProgressReporter progress(Supplier<String> text) {
        return new ProgressReporter(err, isTerminal, text);
    }

    /// As in `1 row` and `1,200 rows`.
    static String count(long number, String noun) {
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
