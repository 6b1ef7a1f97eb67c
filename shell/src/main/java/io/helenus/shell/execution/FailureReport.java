package io.helenus.shell.execution;

import io.helenus.cql.PasswordRedaction;
import io.helenus.shell.client.CqlException;

/// Prints the error of a failed statement. A terminal also gets the error's position in the statement.
final class FailureReport {
    private final Output output;
    private final boolean debug;

    FailureReport(Output output, boolean debug) {
        this.output = output;
        this.debug = debug;
    }

    void print(String cql, CqlException failure) throws InterruptedException {
        output.failure(failure, debug);
        if (output.marksPlaces() && PasswordRedaction.redact(cql).equals(cql)) {
            ErrorPosition.marked(cql, failure.serverMessage()).forEach(output::errorDetail);
        }
    }
}
