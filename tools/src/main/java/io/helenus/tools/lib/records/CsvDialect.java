package io.helenus.tools.lib.records;

import java.util.List;

/// The syntax of a CSV file.
///
/// @param escape makes the next character literal; the same as the quote if quotes are doubled
/// @param comment begins lines that are skipped; 0 for none
/// @param nullMarker an unquoted field with this text is null
public record CsvDialect(
        char delimiter,
        char quote,
        char escape,
        Escaping escaping,
        char comment,
        String nullMarker) {

    public static final List<Character> USUAL_DELIMITERS = List.of(',', ';', '\t', '|');

    /// Where the escape character has its meaning.
    public enum Escaping {
        EVERYWHERE,
        /// As in files of DSBulk.
        IN_QUOTES,
        /// In the fields that a writer with this escape character could have written: see [CsvRows].
        DETECTED
    }

    public CsvDialect(char delimiter, char quote, char escape, char comment, String nullMarker) {
        this(delimiter, quote, escape, Escaping.EVERYWHERE, comment, nullMarker);
    }

    public CsvDialect withDelimiter(char other) {
        return new CsvDialect(other, quote, escape, escaping, comment, nullMarker);
    }

    public CsvDialect withEscapeInQuotes(char other) {
        return new CsvDialect(delimiter, quote, other, Escaping.IN_QUOTES, comment, nullMarker);
    }
}
