package io.helenus.tools.lib.records;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Iterates over the records of an input. One thread.
public interface Rows extends AutoCloseable {
    /// @return the next record, or null at the end of the input
    /// @throws IOException if the input cannot be read on
    @Nullable RawRow next() throws IOException;

    /// The line that is to be read next, counted from 1.
    long line();

    /// What ends the reading at a record that memory is not enough for.
    static IOException tooLong(String file, long line, int charsMax) {
        return new IOException(
                "%s:%s: a record is longer than %s characters; raise --memory to allow longer records"
                        .formatted(file, line, charsMax));
    }

    @Override
    void close() throws IOException;
}
