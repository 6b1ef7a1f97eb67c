package io.helenus.tools.lib.output;

import io.helenus.shell.format.ControlCharacters;
import java.io.PrintWriter;

/// A writer that escapes all control characters except line feeds and tabs.
public final class EscapingWriter extends PrintWriter {
    private final PrintWriter target;

    public EscapingWriter(PrintWriter target) {
        super(target, true);
        this.target = target;
    }

    /// Returns the writer for the program's own terminal control sequences.
    public static PrintWriter unescaped(PrintWriter writer) {
        return writer instanceof EscapingWriter escaping ? escaping.target : writer;
    }

    @Override
    public void write(int c) {
        write(String.valueOf((char) c));
    }

    @Override
    public void write(char[] text, int offset, int length) {
        write(new String(text, offset, length));
    }

    @Override
    public void write(String text, int offset, int length) {
        target.write(ControlCharacters.escapeLines(text.substring(offset, offset + length)));
    }
}
