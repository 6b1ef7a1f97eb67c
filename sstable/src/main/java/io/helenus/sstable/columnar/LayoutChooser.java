package io.helenus.sstable.columnar;

/// Decides which data blocks of one file are tried in columns, and which of those are stored so. Not thread-safe.
public final class LayoutChooser {
    /// A file with no more blocks than this is not worth a rewrite.
    private static final int BLOCKS_BEFORE_SAMPLE = 2;

    private static final int SKIPPED_SAMPLES_MAX = 127;
    private static final int SKIPPED_TRIALS_MAX = 31;
    private static final int BLOCK_BYTES_MAX = 64 << 10;

    private final BlockLayout wanted;
    private int skipsLeft;
    private int backoff;
    private long sampledRowBytes;
    private long sampledColumnBytes;

    public LayoutChooser(BlockLayout wanted) {
        this.wanted = wanted;
        skipsLeft = wanted == BlockLayout.ROWS_UNTIL_CLOSED ? BLOCKS_BEFORE_SAMPLE : 0;
    }

    /// The size of the next block. Blocks in columns are larger, because each column has a header.
    public int blockBytes(int configured) {
        return wanted == BlockLayout.COLUMNS && skipsLeft == 0
                ? Math.min(2 * configured, BLOCK_BYTES_MAX)
                : configured;
    }

    /// Called once for each block. If it returns true, [#prefersColumns] follows.
    public boolean triesNextBlock() {
        if (skipsLeft > 0) {
            skipsLeft--;
            return false;
        }
        return wanted != BlockLayout.ROWS;
    }

    /// Takes the compressed sizes of a block in both forms.
    public boolean prefersColumns(int rowBytes, int columnBytes) {
        if (wanted == BlockLayout.COLUMNS && isWorthwhile(rowBytes, columnBytes)) {
            backoff = 0;
            return true;
        }
        sampledRowBytes += rowBytes;
        sampledColumnBytes += Math.min(rowBytes, columnBytes);
        skipsLeft = backoff;
        backoff =
                Math.min(
                        2 * backoff + 1,
                        wanted == BlockLayout.COLUMNS ? SKIPPED_TRIALS_MAX : SKIPPED_SAMPLES_MAX);
        return false;
    }

    /// The layout that the finished file records.
    public BlockLayout result() {
        return wanted == BlockLayout.ROWS_UNTIL_CLOSED
                        && !isWorthwhile(sampledRowBytes, sampledColumnBytes)
                ? BlockLayout.ROWS
                : wanted;
    }

    /// Columns are slower to decode, so they have to save a quarter.
    public static boolean isWorthwhile(long rowBytes, long columnBytes) {
        return columnBytes < rowBytes - rowBytes / 4;
    }
}
