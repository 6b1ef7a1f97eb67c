package io.helenus.tools.lib.records;

import java.util.List;
import java.util.regex.Pattern;

/// Recognizes a record of several lines that may be several records, joined by two stray quotes.

final class JoinedLines {
    private JoinedLines() {}

    /// Whether the first line and most others are records by themselves. Prose has commas but hardly tabs, so with other
    /// delimiters the lines must also agree on which fields are numbers.
    static boolean looksLikeRecords(RawRow row, CsvDialect dialect, int fields) {
        String delimiter = String.valueOf(dialect.delimiter());
        boolean isTabs = dialect.delimiter() == '\t';
        if (fields < 2
                || !isTabs && !dialect.skipsSpaces() && row.text().contains(delimiter + " ")) {
            return false;
        }
        Pattern separator = Pattern.compile(delimiter, Pattern.LITERAL);
        List<String[]> lines =
                row.text()
                        .lines()
                        .filter(line -> !line.isEmpty())
                        .map(line -> separator.split(line, -1))
                        .toList();
        // Indented lines, as in code and stack traces, continue a value.
        List<String[]> whole =
                lines.stream()
                        .filter(line -> line.length == fields)
                        .filter(line -> !line[0].isEmpty() || lines.getFirst()[0].isEmpty())
                        .toList();
        if (lines.getFirst().length != fields
                || whole.size() < 2
                || 2 * whole.size() <= lines.size()) {
            return false;
        }
        boolean hasNumbers = false;
        boolean agree = true;
        for (int i = 0; i < fields; i++) {
            int numbers = 0;
            for (String[] line : whole) {
                numbers += CsvSample.isNumeric(line[i].strip()) ? 1 : 0;
            }
            hasNumbers |= numbers == whole.size();
            boolean isJoining = whole.getFirst()[i].indexOf(dialect.quote()) >= 0;
            agree &= isJoining || numbers == 0 || numbers == whole.size();
        }
        return hasNumbers || agree && (isTabs || whole.size() > 2);
    }
}
