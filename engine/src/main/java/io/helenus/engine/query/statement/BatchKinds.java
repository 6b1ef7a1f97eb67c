package io.helenus.engine.query.statement;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.RequestHandler.BatchKind;
import io.helenus.engine.replication.request.WriteType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The rules for mixing statements in a batch: counter updates go only with each other, and not in a logged batch.
/// The error messages are Cassandra's.
public final class BatchKinds {
    private BatchKinds() {}

    public static void check(BatchKind kind, List<BatchPart> parts) {
        int onCounters = 0;
        for (BatchPart part : parts) {
            onCounters += part.write().isCounter() ? 1 : 0;
        }
        check(kind, parts.size(), onCounters);
    }

    /// @param statements of the batch
    /// @param onCounters how many of them are on tables of counters
    /// @throws CqlException if they do not go together
    public static void check(BatchKind kind, int statements, int onCounters) {
        if (kind == BatchKind.COUNTER && onCounters < statements) {
            throw CqlException.invalid("Cannot include non-counter statement in a counter batch");
        }
        if (onCounters == 0) {
            return;
        }
        if (onCounters < statements) {
            throw CqlException.invalid(
                    "Counter and non-counter mutations cannot exist in the same batch");
        }
        if (kind == BatchKind.LOGGED) {
            throw CqlException.invalid("Cannot include a counter statement in a logged batch");
        }
    }

    /// The type that errors report for a write.
    ///
    /// @param kind null for a single statement
    public static WriteType writeType(
            @Nullable BatchKind kind, boolean isConditional, boolean onCounters, int mutations) {
        if (isConditional) {
            return WriteType.CAS;
        }
        if (onCounters) {
            return WriteType.COUNTER;
        }
        if (mutations <= 1) {
            return WriteType.SIMPLE;
        }
        return kind == BatchKind.LOGGED ? WriteType.BATCH : WriteType.UNLOGGED_BATCH;
    }
}
