package io.helenus.engine.util.statements;

import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.util.metrics.SlowQueries;
import io.helenus.engine.util.metrics.TimeSpent;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Collects the statement and the work of one request, over all its attempts. The object that stands for a running request extends it, which
/// saves an allocation. Reusable after [#record]. One thread at a time.
public class StatementExecution {
    private @Nullable StatementLabel label;
    private long rowsRead;
    private long tombstonesRead;
    private long rowsReturned;

    /// Names the statement. A request without one is not counted.
    public final void label(StatementLabel statement) {
        label = statement;
    }

    /// Null until the statement has been named.
    public final @Nullable StatementLabel label() {
        return label;
    }

    public final void addRows(long read, long tombstones, long returned) {
        rowsRead += read;
        tombstonesRead += tombstones;
        rowsReturned += returned;
    }

    /// Attaches hints to the statement's label.
    public final void advise(String hints) {
        if (label != null) {
            label.advise(hints);
        }
    }

    /// Whether the statement has no hints yet.
    public final boolean lacksAdvice() {
        return label != null && label.advice() == null;
    }

    final long rowsRead() {
        return rowsRead;
    }

    final long tombstonesRead() {
        return tombstonesRead;
    }

    final long rowsReturned() {
        return rowsReturned;
    }

    /// Divides the time of a failed request among its waits.
    protected void addWaits(TimeSpent time) {}

    /// Counts the request, which has ended. A failure also goes to the slow query log, if it is a timeout or took long enough.
    ///
    /// @param role null for an anonymous client
    /// @param error null after a success
    public final void record(
            StatementRecorder recorder,
            @Nullable String role,
            String address,
            long micros,
            @Nullable ErrorCode error) {
        StatementLabel statement = label;
        if (statement != null) {
            label = null;
            String name = Objects.requireNonNullElse(role, StatementRow.ANONYMOUS);
            long elapsed = Math.max(0, micros); // the clock may have been set back
            recorder.add(name, statement, this, elapsed, error != null);
            if (error != null && isSlow(recorder.slowQueries(), elapsed, error)) {
                TimeSpent time = new TimeSpent(elapsed);
                addWaits(time);
                recorder.slowQueries()
                        .addFailed(
                                statement.keyspace(), statement.text(), role, address, time, error);
            }
        }
        rowsRead = 0;
        tombstonesRead = 0;
        rowsReturned = 0;
    }

    private static boolean isSlow(SlowQueries log, long micros, ErrorCode error) {
        boolean isTimeout = error == ErrorCode.READ_TIMEOUT || error == ErrorCode.WRITE_TIMEOUT;
        return log.isSlow(micros) || isTimeout && log.thresholdMicros() > 0;
    }
}
