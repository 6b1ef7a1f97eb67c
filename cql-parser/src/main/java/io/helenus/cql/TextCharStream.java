package io.helenus.cql;

import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.IntStream;
import org.antlr.v4.runtime.misc.Interval;

/// An ANTLR character stream over a string, in UTF-16 code units. Unlike ANTLR's own streams it copies nothing, and its
/// offsets are those of the string. Surrogates occur only where the grammar allows any character.
///
/// Lookahead maps the non-ASCII characters that the grammar does not distinguish to one ASCII character. ANTLR's lexer
/// automaton caches transitions only for ASCII, and takes microseconds for each other character.
final class TextCharStream implements CharStream {
    private static final int ASCII_END = 0x80;
    private static final int ANY_OTHER = 0x01; // begins no token; valid in strings, names, comments

    /// In a duration, `5µs`, and what it is in capitals.
    private static final int MICRO = 0xB5;

    private static final int CAPITAL_MICRO = 0x39C;

    private final String text;
    private int index;

    TextCharStream(String text) {
        this.text = text;
    }

    @Override
    public String getText(Interval interval) {
        int end = Math.min(interval.b + 1, text.length());
        return interval.a >= end ? "" : text.substring(interval.a, end);
    }

    @Override
    public void consume() {
        index++;
    }

    @Override
    public int LA(int distance) {
        int at = distance > 0 ? index + distance - 1 : index + distance;
        int c = at < 0 || at >= text.length() ? IntStream.EOF : text.charAt(at);
        return c < ASCII_END || c == MICRO || c == CAPITAL_MICRO ? c : ANY_OTHER;
    }

    @Override
    public int mark() {
        return 0; // the whole text stays readable
    }

    @Override
    public void release(int marker) {}

    @Override
    public int index() {
        return index;
    }

    @Override
    public void seek(int index) {
        this.index = index;
    }

    @Override
    public int size() {
        return text.length();
    }

    @Override
    public String getSourceName() {
        return "cql";
    }
}
