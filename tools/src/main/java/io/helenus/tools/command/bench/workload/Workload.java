package io.helenus.tools.command.bench.workload;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A source of requests. Any thread may call [#next].
public interface Workload {
    /// The names of the request types, whose latencies are reported separately.
    List<String> operations();

    /// @return null if the workload has no more requests
    @Nullable Request next();

    /// The number of operations after which the workload ends by itself; 0 if it runs until it is stopped.
    default long size() {
        return 0;
    }

    /// Whether an operation is a returned row rather than a request.
    default boolean countsRows() {
        return false;
    }

    /// Checks what single responses cannot show. It is called once, after the last response, and may block.
    ///
    /// @throws MismatchException if the data is wrong
    default void checkFinalState() {}
}
