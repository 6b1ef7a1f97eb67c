package io.helenus.shell.execution;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The input of `COPY … FROM STDIN`: the lines that follow the statement, or that the user types.
@FunctionalInterface
public interface DataLines {
    /// Null at the end of the input. A line of piped data includes its line break.
    @Nullable String next() throws IOException;
}
