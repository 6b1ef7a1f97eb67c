package io.helenus.cql.advice;

import io.helenus.cql.PasswordRedaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Produces the [Advice] for a statement that a server has rejected.
public final class Advisor {
    private Advisor() {}

    /// @param code the native protocol's error code
    /// @param keyspace the connection's current keyspace
    public static Advice advise(
            String statement, int code, String message, @Nullable String keyspace, SchemaQuery schema) {
        return PasswordRedaction.redact(statement).equals(statement)
                ? new Advice(Excerpts.of(statement, message), List.of())
                : Advice.NONE;
    }
}
