package io.helenus.tools.lib.tablecopy;

import java.util.List;

/// The result of mapping one regular or static row.
sealed interface SourceRow permits TargetRow, SourceRow.Skipped {
    /// The row's key in the table that was read.
    List<byte[]> sourceKey();

    /// A row that the target cannot hold.
    record Skipped(List<byte[]> sourceKey, Findings.Kind kind, String reason)
            implements SourceRow {}
}
