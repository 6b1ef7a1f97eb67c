package io.helenus.shell.execution;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Where `COPY … FROM STDIN` has its lines from: those after the statement, or what is typed.
@FunctionalInterface
public interface DataLines {
    /// Null at the end of the input.
    @Nullable String next() throws IOException;
}
