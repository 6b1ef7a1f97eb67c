package io.helenus.sstable.window;

import io.helenus.sstable.columnar.BlockLayout;
import io.helenus.sstable.file.SSTableMetadata;
import io.helenus.sstable.file.SSTableOptions;
import org.jspecify.annotations.Nullable;

/// Chooses the block layout of a table's SSTables at one moment: columns for a window that has ended, and rows for the others.
///
/// @param windows null if the table stores no columns
public record WindowLayouts(@Nullable TimeWindows windows, long nowMillis) {
    public static final WindowLayouts ROWS_ONLY = new WindowLayouts(null, 0);

    public boolean usesColumns() {
        return windows != null;
    }

    /// The options from which one thread derives those of its files with [#of], so that their writers share buffers.
    public SSTableOptions shared(SSTableOptions options) {
        return usesColumns() ? options.withLayout(BlockLayout.ROWS_UNTIL_CLOSED) : options;
    }

    /// The layout of a new file in the window of a timestamp.
    public BlockLayout of(long timestamp) {
        if (windows == null) {
            return BlockLayout.ROWS;
        }
        return windows.of(timestamp) < Math.floorDiv(nowMillis, windows.windowMillis())
                ? BlockLayout.COLUMNS
                : BlockLayout.ROWS_UNTIL_CLOSED;
    }

    /// Whether a file should be rewritten in columns. That does not pay if it expires within the length of a window.
    public boolean isDue(SSTableMetadata file) {
        return windows != null
                && file.layout() == BlockLayout.ROWS_UNTIL_CLOSED
                && of(file.maxTimestamp()) == BlockLayout.COLUMNS
                && !file.allGoneBefore(nowMillis / 1_000 + windows.windowMillis() / 1_000);
    }
}
