package io.helenus.shell.execution;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The input of `COPY … FROM STDIN`: the lines that follow the statement, or that the user types.
@FunctionalInterface
public interface DataLines {
    /// Null at the end of the input.
    @Nullable String next() throws IOException;
}
