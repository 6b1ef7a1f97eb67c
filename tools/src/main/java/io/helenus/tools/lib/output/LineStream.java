package io.helenus.tools.lib.output;

import io.helenus.shell.format.ControlCharacters;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// A stream on which each `println` prints exactly one line without control characters.
public final class LineStream extends PrintStream {
    public LineStream(PrintStream target) {
        super(target, false, StandardCharsets.UTF_8);
    }

    @Override
    public void println(@Nullable String line) {
        print(ControlCharacters.escape(String.valueOf(line)) + '\n');
    }

    @Override
    public void println(@Nullable Object line) {
        println(String.valueOf(line));
    }
}
