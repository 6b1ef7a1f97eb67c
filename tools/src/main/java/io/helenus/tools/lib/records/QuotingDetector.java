package io.helenus.tools.lib.records;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Detects what the quotes and backslashes of a file mean, by which writers could have produced a sample. Immutable.
///
/// @param fields the number of fields in a record
record QuotingDetector(CsvSample sample, int fields) {
    private static final char BACKSLASH = '\\';

    /// The characters that `COPY TO` writes after a backslash.
    static final String COPY_ESCAPES = "\\\"";

    /// The characters that PostgreSQL and MySQL write after a backslash.
    static final String SEQUENCE_ESCAPES = "\\Nbfnrtv0Z\t\n";

    /// A doubled backslash that is not the start of a network path.
    private static final Pattern INNER_PAIR = Pattern.compile("[^\\s,;|\"]\\\\\\\\");

    private static final Pattern BYTEA = Pattern.compile("\\\\\\\\x(\\p{XDigit}{2})*+");

    /// The meaning of a file's backslashes.
    enum Backslashes {
        /// As the tool reads them by default.
        USUAL,
        COPY,
        DSBULK,
        SEQUENCES,
        /// Either `COPY TO`'s escapes or ordinary characters.
        PERHAPS_COPY,
        /// Either the text format's sequences or ordinary characters.
        PERHAPS_SEQUENCES,
        /// As [#USUAL], in CSV whose given null marker is that of the text format.
        PROBABLY_USUAL
    }

    /// @param hasNulls whether the file has `\N` fields, which CSV may have too
    /// @param isNullGiven whether an option explains the null marker
    Backslashes backslashes(CsvDialect usual, boolean hasNulls, boolean isNullGiven)
            throws IOException {
        CsvDialect literal = usual.withoutEscape();
        List<RawRow> records = sample.records(literal);
        boolean isTabs = usual.delimiter() == '\t';
        boolean hasCrLf = sample.endsRecordsWithCrLf(records);
        boolean isLikeCopy = escapesOnly(sample.text(), COPY_ESCAPES);
        if (escapesOnly(sample.text(), sequenceEscapes(usual)) && !hasCsvQuoting(usual)) {
            if (hasNulls && !isTabs) {
                if (misfits(usual.withSequences()) < misfits(literal)
                        || !isNullGiven && INNER_PAIR.matcher(sample.text()).find()) {
                    return Backslashes.SEQUENCES;
                }
                return isNullGiven ? Backslashes.PROBABLY_USUAL : Backslashes.PERHAPS_SEQUENCES;
            }
            boolean isUnquoted =
                    anyUnquoted(
                            records,
                            field ->
                                    field.contains("\\")
                                            && !field.equals(CsvDialect.SEQUENCE_NULL));
            if ((hasNulls || hasWordNull(usual))
                            && (!isNullGiven || isUnquoted || misfits(literal) > 0)
                    || isTabs && !hasCrLf && anyUnquoted(records, BYTEA.asMatchPredicate())) {
                return Backslashes.SEQUENCES;
            }
            if (isTabs && !hasCrLf && isUnquoted) {
                CsvDialect plain = literal.withoutQuote();
                if (misfits(plain.withSequences()) < misfits(plain)
                        || !isLikeCopy && INNER_PAIR.matcher(sample.text()).find()) {
                    return Backslashes.SEQUENCES;
                }
                if (!isLikeCopy || !usual.hasEscape()) {
                    return Backslashes.PERHAPS_SEQUENCES;
                }
            }
        }
        if (usual.hasEscape()) {
            return Backslashes.USUAL;
        }
        boolean hasEscapedQuotes = misfits(usual.withEscapeInQuotes(BACKSLASH)) < misfits(literal);
        if (isLikeCopy && escapesEveryQuote(usual)) {
            if (anyUnquoted(records, field -> field.contains("\\\""))
                    && (!hasEscapedQuotes
                            || anyUnquoted(
                                    sample.records(usual.withEscapeInQuotes(BACKSLASH)),
                                    field -> field.contains("\\\"")))) {
                return Backslashes.COPY;
            }
            if (hasCrLf) {
                return hasEscapedQuotes || INNER_PAIR.matcher(sample.text()).find()
                        ? Backslashes.COPY
                        : Backslashes.PERHAPS_COPY;
            }
        }
        return hasEscapedQuotes ? Backslashes.DSBULK : Backslashes.USUAL;
    }

    /// MySQL also escapes the delimiter, and the quote that usually comes with a delimiter other than a tab.
    static String sequenceEscapes(CsvDialect dialect) {
        return dialect.delimiter() == '\t'
                ? SEQUENCE_ESCAPES
                : SEQUENCE_ESCAPES + dialect.delimiter() + '"';
    }

    /// Whether each backslash is followed by one of some characters.
    static boolean escapesOnly(String text, String escaped) {
        for (int at = text.indexOf(BACKSLASH);
                at >= 0 && at + 1 < text.length();
                at = text.indexOf(BACKSLASH, at + 2)) {
            boolean isEndMarker =
                    text.charAt(at + 1) == '.' && (at == 0 || text.charAt(at - 1) == '\n');
            if (escaped.indexOf(text.charAt(at + 1)) < 0 && !isEndMarker) {
                return false;
            }
        }
        return true;
    }

    private boolean escapesEveryQuote(CsvDialect usual) throws IOException {
        CsvSample masked = new CsvSample(sample.text().replaceAll("\\\\.", "_"), sample.isCut());
        return masked.records(usual).stream()
                .allMatch(row ->
                        row.problem() == null
                                && row.fields().stream().noneMatch(field -> field.contains("\"")));
    }

    /// Whether the sample is valid CSV with quoting that the text format lacks: a doubled quote, or a quoted tab or line break.
    boolean hasCsvQuoting(CsvDialect dialect) throws IOException {
        CsvDialect literal = dialect.withoutEscape();
        boolean hasDoubled = false;
        boolean hasQuoted = false;
        for (RawRow row : sample.records(literal)) {
            if (!row.fits(fields)) {
                return false;
            }
            for (int i = 0; i < row.fieldCount(); i++) {
                hasQuoted |= row.isQuoted(i);
                hasDoubled |= row.isQuoted(i) && row.field(i).indexOf(dialect.quote()) >= 0;
            }
        }
        return hasDoubled
                || hasQuoted
                        && dialect.delimiter() == '\t'
                        && misfits(literal.withoutQuote().withSequences()) > 0;
    }

    boolean hasBackslashInValue(CsvDialect dialect) throws IOException {
        return sample.records(dialect.withoutEscape()).stream()
                .anyMatch(RawRow::hasBackslashInValue);
    }

    boolean hasEscapedQuote() {
        return sample.text().replace("\\\\", "").contains("\\\"");
    }

    boolean hasUnquoted(String field, CsvDialect dialect) throws IOException {
        return sample.text().contains(field)
                && anyUnquoted(sample.records(dialect.withoutEscape()), field::equals);
    }

    boolean hasSequenceNull(CsvDialect dialect) throws IOException {
        return hasUnquoted(CsvDialect.SEQUENCE_NULL, dialect);
    }

    /// Whether `NULL` stands among the numbers or dates of a tab-separated column, as the `mysql` client prints it.
    boolean hasWordNull(CsvDialect dialect) throws IOException {
        if (dialect.delimiter() != '\t'
                || !sample.text().contains("NULL")
                || sample.endsRecordsWithCrLf(sample.records(dialect.withoutQuote(), 1))) {
            return false;
        }
        List<RawRow> records =
                sample.records(dialect.withoutEscape().withoutQuote()).stream()
                        .filter(row -> row.fieldCount() == fields)
                        .toList();
        for (int i = 0; i < fields; i++) {
            int nulls = 0;
            int numbers = 0;
            for (RawRow row : records) {
                nulls += row.field(i).equals("NULL") ? 1 : 0;
                numbers += CsvSample.isNumeric(row.field(i)) ? 1 : 0;
            }
            if (nulls > 0 && numbers > 0 && nulls + numbers == records.size()) {
                return true;
            }
        }
        return false;
    }

    /// Whether a tab-separated file is malformed with quoting, and regular without.
    boolean lacksQuoting(CsvDialect dialect) throws IOException {
        return dialect.delimiter() == '\t'
                && misfits(dialect) > 0
                && misfits(dialect.withoutQuote()) == 0;
    }

    private long misfits(CsvDialect dialect) throws IOException {
        return sample.records(dialect).stream().filter(row -> !row.fits(fields)).count();
    }

    private static boolean anyUnquoted(List<RawRow> records, Predicate<String> test) {
        for (RawRow row : records) {
            for (int i = 0; i < row.fieldCount(); i++) {
                if (!row.isQuoted(i) && test.test(row.field(i))) {
                    return true;
                }
            }
        }
        return false;
    }
}
