package io.helenus.tools.command.copy;

import io.helenus.shell.copy.CopyConsole;
import io.helenus.tools.lib.records.TerminatedInput;
import java.io.IOException;
import java.io.Reader;
import java.util.regex.Pattern;

/// Reads the data of COPY FROM STDIN, up to a line with only `.` or `\.`. One thread.
final class StandardInputReader extends Reader implements TerminatedInput {
    private static final Pattern END = Pattern.compile("\\\\?\\.\r?\n?");

    private enum State {
        READING,
        AT_MARKER,
        ENDED
    }

    private final CopyConsole console;
    private State state = State.READING;
    private String line = "";
    private int at;

    StandardInputReader(CopyConsole console) {
        this.console = console;
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
        if (state == State.READING && at == line.length()) {
            nextLine();
        }
        if (state != State.READING) {
            return -1;
        }
        int count = Math.min(length, line.length() - at);
        line.getChars(at, at + count, target, offset);
        at += count;
        return count;
    }

    private void nextLine() throws IOException {
        String next = console.line();
        // Lines of a script or terminal have no line break. There `\.` ends even an unclosed
        // quote, which would otherwise consume the following statements.
        if (next == null || next.equals("\\.")) {
            state = State.ENDED;
            return;
        }
        state = END.matcher(next).matches() ? State.AT_MARKER : State.READING;
        line = next.endsWith("\n") || next.endsWith("\r") ? next : next + "\n";
        at = 0;
    }

    @Override
    public boolean canResume() {
        return state == State.AT_MARKER;
    }

    @Override
    public void resume() {
        assert canResume() : state;
        state = State.READING;
    }

    @Override
    public void abandon(long skippedLines) {
        state = State.ENDED;
        if (skippedLines > 0) {
            console.error(
                    "Skipped %s lines after the end of the data, because a quote was not closed"
                            .formatted(skippedLines));
        }
    }

    @Override
    public void close() {
        // the shell reads the rest
    }
}
