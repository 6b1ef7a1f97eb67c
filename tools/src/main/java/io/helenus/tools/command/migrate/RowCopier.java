package io.helenus.tools.command.migrate;

import org.jspecify.annotations.Nullable;

/// Copies one row, and reads it back. Any thread.
interface RowCopier {
    /// @return the row's key and how it still differs; null if the target's row is equal to the source's
    @Nullable String copy(RowImage scanned) throws InterruptedException;
}
