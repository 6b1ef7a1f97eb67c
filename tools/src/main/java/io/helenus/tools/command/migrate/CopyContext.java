package io.helenus.tools.command.migrate;

import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.client.DriverFailures;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Both ends of the copy of one table. Any thread.
///
/// @param table the source's definition
/// @param hasWriteIds whether the statements use [WriteIds]
/// @param notNull the target's `NOT NULL` columns
record CopyContext(
        TableDefinition table,
        TableReader sourceReader,
        Endpoint target,
        TableReader targetReader,
        boolean hasWriteIds,
        Set<String> notNull,
        RowOptions options) {
    /// Tests whether a write has arrived, without retries.
    @FunctionalInterface
    interface ReadBack {
        boolean isApplied() throws InterruptedException;
    }

    RowComparison comparison(boolean ignoresWriteTimes) {
        return new RowComparison(table, options.ttlTolerance, ignoresWriteTimes);
    }

    @Nullable RowImage readSource(RowImage row) throws InterruptedException {
        return read(sourceReader, row);
    }

    @Nullable RowImage readTarget(RowImage row) throws InterruptedException {
        return read(targetReader, row);
    }

    private @Nullable RowImage read(TableReader reader, RowImage row) throws InterruptedException {
        return target.retries().run(_ -> Optional.ofNullable(reader.lookup(row))).orElse(null);
    }

    /// Sends an idempotent write until it is acknowledged.
    void write(RowImage row, Statement<?> statement) throws InterruptedException {
        try {
            boolean _ =
                    target.retries()
                            .run(_ -> {
                                target.write(statement, true);
                                return true;
                            });
        } catch (QueryValidationException e) {
            throw rejected(row, "", e);
        }
    }

    /// Sends a write that must not be applied twice. After a timeout or a lost connection it can still be applied at any
    /// time, so it is never sent again: the target is read until the write is visible.
    ///
    /// @return false if it was read back rather than acknowledged
    /// @throws DriverException if it has certainly not been applied
    /// @throws CommandFailure if its outcome is still unknown after all retries
    boolean writeOnce(RowImage row, Statement<?> statement, ReadBack readBack)
            throws InterruptedException {
        try {
            target.write(statement, false);
            return true;
        } catch (QueryValidationException e) {
            throw rejected(row, "", e);
        } catch (DriverException e) {
            if (!DriverFailures.mayBeApplied(e)) {
                throw e;
            }
            await(row, readBack, e);
            return false;
        }
    }

    private void await(RowImage row, ReadBack readBack, DriverException failure)
            throws InterruptedException {
        try {
            boolean _ =
                    target.retries()
                            .run(_ -> {
                                if (!readBack.isApplied()) {
                                    throw failure;
                                }
                                return true;
                            });
        } catch (DriverException e) {
            throw new CommandFailure(
                    ("the write to %s may still be applied, so it is not repeated (%s);"
                                    + " run the same command when all nodes of the target respond")
                            .formatted(
                                    comparison(true).location(row),
                                    DriverFailures.describe(failure)),
                    e);
        }
    }

    /// @param others names further rows of the request
    CommandFailure rejected(RowImage row, String others, QueryValidationException cause) {
        return new CommandFailure(
                "the target rejected %s%s: %s"
                        .formatted(comparison(true).location(row), others, cause.getMessage()),
                cause);
    }
}
