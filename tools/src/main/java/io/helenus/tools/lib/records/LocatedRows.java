package io.helenus.tools.lib.records;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Adds the file name and the approximate line to an input's read errors. One thread.
public final class LocatedRows implements Rows {
    private final String file;
    private final Rows rows;

    public LocatedRows(String file, Rows rows) {
        this.file = file;
        this.rows = rows;
    }

    @Override
    public @Nullable RawRow next() throws IOException {
        try {
            return rows.next();
        } catch (UnreadableException e) {
            throw new IOException(
                    "%s: cannot be read after line %s: %s"
                            .formatted(file, rows.line(), e.getMessage()),
                    e);
        }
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
