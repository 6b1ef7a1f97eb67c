package io.helenus.tools.lib.records;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Appends null fields to CSV records that have too few. One thread.
public final class PaddedRows implements Rows {
    private final Rows rows;
    private final int fields;

    public PaddedRows(Rows rows, int fields) {
        this.rows = rows;
        this.fields = fields;
    }

    @Override
    public @Nullable RawRow next() throws IOException {
        RawRow row = rows.next();
        return row == null ? null : row.paddedTo(fields);
    }

    @Override
    public long line() {
        return rows.line();
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
