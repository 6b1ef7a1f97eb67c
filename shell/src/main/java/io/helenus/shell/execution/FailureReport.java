package io.helenus.shell.execution;

import io.helenus.shell.client.ClientHolder;
import io.helenus.shell.client.CqlException;
import io.helenus.shell.options.ShellOptions;

/// Prints the error of a failed statement and, in a terminal, the advice for it.
record FailureReport(ClientHolder holder, Output output, ShellOptions options) {
    ErrorAdvice advice() {
        return new ErrorAdvice(holder, output, options.loginFiles());
    }

    void print(String cql, CqlException failure) {
        output.failure(failure, options.debug());
        advice().show(cql, failure);
    }
}
