package io.helenus.sstable.columnar;

/// How an SSTable without a dictionary stores its data blocks.
public enum BlockLayout {
    ROWS(0),

    /// Rows that would be much smaller in columns. A writer with this layout samples its blocks, and records [#ROWS] if
    /// they would not.
    ROWS_UNTIL_CLOSED(1),

    /// Columns, except for the blocks that gain little from them.
    COLUMNS(2);

    private final int code;

    BlockLayout(int code) {
        this.code = code;
    }

    /// As stored.
    public int code() {
        return code;
    }

    /// Every block names its own codec, so an unknown layout is safely treated as [#ROWS].
    public static BlockLayout of(int code) {
        return code == COLUMNS.code
                ? COLUMNS
                : code == ROWS_UNTIL_CLOSED.code ? ROWS_UNTIL_CLOSED : ROWS;
    }
}
