package io.helenus.tools.command.bench;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

/// A finished `helenus bench` command.
record BenchRun(int code, String out, String err) {
    static BenchRun of(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = BenchCommand.run(List.of(arguments), new PrintWriter(out), new PrintWriter(err));
        return new BenchRun(code, out.toString(), err.toString());
    }
}
