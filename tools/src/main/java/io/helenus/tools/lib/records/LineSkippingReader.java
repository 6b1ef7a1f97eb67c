package io.helenus.tools.lib.records;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;

/// Turns the first lines of a text into empty ones, so that the others keep their numbers. One thread.
public final class LineSkippingReader extends Reader {
    private final Reader in;
    private int linesLeft;
    private int previous;

    public LineSkippingReader(Reader in, int lines) {
        this.in = new BufferedReader(in);
        linesLeft = lines;
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
        while (linesLeft > 0 && length > 0) {
            int c = in.read();
            if (c < 0) {
                return c;
            }
            if (c == '\r' || c == '\n' && previous != '\r') {
                linesLeft--;
            }
            previous = c;
            if (c == '\r' || c == '\n') {
                target[offset] = (char) c;
                return 1;
            }
        }
        return in.read(target, offset, length);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
