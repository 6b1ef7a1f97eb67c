package io.helenus.shell.execution;

import io.helenus.shell.client.ClientHolder;
import io.helenus.shell.client.CqlException;

/// Prints the error of a failed statement and, in a terminal, the advice for it.
record FailureReport(ClientHolder holder, Output output, boolean debug) {
    void print(String cql, CqlException failure) {
        output.failure(failure, debug);
        new ErrorAdvice(holder, output).show(cql, failure);
    }
}
