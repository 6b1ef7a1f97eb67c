package io.helenus.tools.command.bulk;

import io.helenus.tools.lib.cli.TableOption;
import io.helenus.tools.lib.records.CsvDialect;
import io.helenus.tools.lib.records.CsvRows;
import io.helenus.tools.lib.records.RawRow;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Detects the CSV dialect from the start of a file. It keeps the default unless another dialect fits better.
/// Immutable.
///
/// @param names the column names if the first record is expected to be a header; otherwise null
/// @param fields the expected number of fields if there is no header
record DialectGuess(@Nullable List<String> names, int fields) {
    private static final char BACKSLASH = '\\';
    private static final int PROBLEMS_MAX = 10;

    /// The delimiter that cuts the first record into what the table expects.
    CsvDialect withDelimiter(String head, CsvDialect usual) throws IOException {
        CsvDialect best = usual;
        int bestScore = score(head, usual);
        for (char delimiter : CsvDialect.USUAL_DELIMITERS) {
            boolean isFree =
                    delimiter != usual.quote()
                            && delimiter != usual.escape()
                            && delimiter != usual.comment();
            int score = isFree ? score(head, usual.withDelimiter(delimiter)) : 0;
            if (score > bestScore) {
                best = usual.withDelimiter(delimiter);
                bestScore = score;
            }
        }
        return best;
    }

    private int score(String head, CsvDialect dialect) throws IOException {
        try (CsvRows rows = rows(head, dialect)) {
            RawRow first = rows.next();
            if (first == null) {
                return 0;
            }
            List<String> expected = names;
            if (expected == null) {
                return first.fieldCount() == fields ? 1 : 0;
            }
            int known = 0;
            for (int i = 0; i < first.fieldCount(); i++) {
                String name = first.field(i).strip();
                boolean isKnown =
                        expected.contains(name) || expected.contains(TableOption.stored(name));
                known += isKnown ? 1 : 0;
            }
            return known;
        }
    }

    private static CsvRows rows(String head, CsvDialect dialect) throws IOException {
        int charsMax = Math.max(1, head.length());
        return new CsvRows("", new StringReader(head), dialect, charsMax, 2 * charsMax);
    }

    /// Files of DSBulk have a backslash before a quote within quotes, where others double it.
    static CsvDialect withEscape(String head, CsvDialect usual) throws IOException {
        if (head.indexOf("\\\"") < 0 || usual.escape() != usual.quote()) {
            return usual;
        }
        CsvDialect escaped = usual.withEscapeInQuotes(BACKSLASH);
        return problems(head, escaped) < problems(head, usual) ? escaped : usual;
    }

    private static int problems(String head, CsvDialect dialect) throws IOException {
        int problems = 0;
        try (CsvRows rows = rows(head, dialect)) {
            RawRow record = rows.next();
            while (record != null && problems < PROBLEMS_MAX) {
                RawRow next = rows.next();
                problems += record.problem() != null && next != null ? 1 : 0; // the last may be cut
                record = next;
            }
        }
        return problems;
    }

    /// A reader whose first characters can be looked at. One thread.
    static final class Peeked extends FilterReader {
        private static final int HEAD_CHARS = 1 << 18;
        private static final char[] NOTHING = {};

        private char[] head = new char[HEAD_CHARS];
        private int at;
        private int end;

        Peeked(Reader in) {
            super(in);
        }

        /// As much as is looked at, or all if there is less.
        String head() throws IOException {
            int read = in.read(head, end, head.length - end);
            while (read > 0) {
                end += read;
                read = end == head.length ? -1 : in.read(head, end, head.length - end);
            }
            return new String(head, 0, end);
        }

        @Override
        public int read() throws IOException {
            char[] one = new char[1];
            return read(one, 0, 1) < 0 ? -1 : one[0];
        }

        @Override
        public int read(char[] target, int offset, int length) throws IOException {
            if (at == end) {
                head = NOTHING; // is not needed any more
                return in.read(target, offset, length);
            }
            int count = Math.min(length, end - at);
            System.arraycopy(head, at, target, offset, count);
            at += count;
            return count;
        }
    }
}
