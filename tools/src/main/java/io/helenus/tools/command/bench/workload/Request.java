package io.helenus.tools.command.bench.workload;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Statement;
import java.util.function.Consumer;

/// One request of a [Workload].
///
/// @param operation an index into [Workload#operations]
/// @param onResponse receives the first page of a successful response, and throws [MismatchException] if it is wrong
public record Request(int operation, Statement<?> statement, Consumer<AsyncResultSet> onResponse) {

    /// A request whose response has nothing to check.
    public static Request unchecked(int operation, Statement<?> statement) {
        return new Request(operation, statement, _ -> {});
    }
}
