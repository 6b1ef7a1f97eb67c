package io.helenus.cql;

import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.misc.Interval;

/// Wraps a character stream and maps the non-ASCII characters that the grammar does not distinguish to one ASCII
/// character. ANTLR's lexer automaton caches transitions only for ASCII, and takes microseconds for each other
/// character.
final class PlainCharStream implements CharStream {
    private static final int ASCII_END = 0x80;
    private static final int ANY_OTHER =
            0x01; // begins nothing, and may be in texts, names and comments

    /// In a duration, `5µs`, and what it is in capitals.
    private static final int MICRO = 0xB5;

    private static final int CAPITAL_MICRO = 0x39C;

    private final CharStream text;

    PlainCharStream(CharStream text) {
        this.text = text;
    }

    @Override
    public int LA(int distance) {
        int c = text.LA(distance);
        return c < ASCII_END || c == MICRO || c == CAPITAL_MICRO ? c : ANY_OTHER;
    }

    @Override
    public String getText(Interval interval) {
        return text.getText(interval);
    }

    @Override
    public void consume() {
        text.consume();
    }

    @Override
    public int mark() {
        return text.mark();
    }

    @Override
    public void release(int marker) {
        text.release(marker);
    }

    @Override
    public int index() {
        return text.index();
    }

    @Override
    public void seek(int index) {
        text.seek(index);
    }

    @Override
    public int size() {
        return text.size();
    }

    @Override
    public String getSourceName() {
        return text.getSourceName();
    }
}
