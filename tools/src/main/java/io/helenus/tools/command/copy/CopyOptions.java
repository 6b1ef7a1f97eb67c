package io.helenus.tools.command.copy;

import io.helenus.shell.text.Encodings;
import io.helenus.shell.copy.CopyOption;
import io.helenus.shell.format.TimePattern;
import io.helenus.tools.lib.records.CsvDialect;
import io.helenus.tools.lib.records.CsvDialect.Escaping;
import io.helenus.tools.lib.values.BlobForm;
import io.helenus.tools.lib.values.BooleanWords;
import io.helenus.tools.lib.values.ColumnForms;
import io.helenus.tools.lib.values.CqlshStyle;
import io.helenus.tools.lib.values.EpochUnit;
import io.helenus.tools.lib.values.NumberMarks;
import io.helenus.tools.lib.values.TimeFormats;
import io.helenus.tools.lib.values.ValueDialect;
import io.helenus.tools.lib.values.ValueReader;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The validated options of COPY, by lower-case name, with the defaults of `cqlsh`. The options for its worker
/// processes are accepted too, and map to [#threads] and [#chunkRows].
final class CopyOptions {
    private static final int PROCESSES_MAX = 16;
    private static final int ROWS_PER_TIMEOUT = 1000;
    private static final int SECONDS_PER_TIMEOUT = 10;
    private static final int REQUEST_SECONDS_MIN = 60;

    private final Map<String, String> rest;

    final CsvDialect dialect;
    final boolean doublesQuotes;
    final boolean hasHeader;
    final String nullMarker;
    final Charset encoding;
    final CqlshStyle style;
    final boolean escapesFormulas;
    final @Nullable EpochUnit epochUnit;
    final int attemptsMax;
    final double reportSeconds;
    final String rateFile;
    final int threads;

    final int chunkRows;
    final int pendingChunksMax;
    final int ingestRate;
    final int batchRowsMax;
    final int inFlightMax;
    final long rowsMax;
    final long rowsSkipped;
    final Set<String> columnsSkipped;
    final long parseErrorsMax;
    final long insertErrorsMax;
    final @Nullable String errorFile;
    final int ttl;
    final int requestSeconds;

    final int pageRows;
    final int pageSeconds;
    final int requestsMax;
    final @Nullable Long beginToken;
    final @Nullable Long endToken;
    final long fileRowsMax;

    /// @throws CopyFailure that names a wrong one
    CopyOptions(Map<String, String> given, boolean isImport) throws CopyFailure {
        rest = new HashMap<>(given);
        char quote = character(CopyOption.QUOTE, "\"");
        escapesFormulas = isTrue(CopyOption.ESCAPEFORMULAS, false);
        Escaping escaping =
                rest.containsKey(CopyOption.ESCAPE.key()) ? Escaping.EVERYWHERE : Escaping.DETECTED;
        char escape = character(CopyOption.ESCAPE, escapesFormulas ? String.valueOf(quote) : "\\");
        if (escapesFormulas && !isImport && (quote != '"' || escape != '"')) {
            throw new CopyFailure(
                    "ESCAPEFORMULAS needs QUOTE and ESCAPE to be '\"': a spreadsheet would split fields that are quoted in another way");
        }
        char delimiter = character(CopyOption.DELIMITER, ",");
        doublesQuotes = quote == escape;
        nullMarker = text(CopyOption.NULL, "");
        // What is null is decided by value, as COPY does not tell a text in quotes.
        dialect = new CsvDialect(delimiter, quote, escape, escaping, '\0', nullMarker);
        hasHeader = isTrue(CopyOption.HEADER, false);
        encoding = charset(text(CopyOption.ENCODING, "utf8"));
        style = style();
        epochUnit = epochUnit();
        attemptsMax = (int) number(CopyOption.MAXATTEMPTS, 5, 1, Integer.MAX_VALUE);
        reportSeconds = seconds();
        rateFile = text(CopyOption.RATEFILE, "");
        int processors = Runtime.getRuntime().availableProcessors();
        threads =
                (int)
                        number(
                                CopyOption.NUMPROCESSES,
                                Math.clamp(processors - 1L, 1, PROCESSES_MAX),
                                1,
                                1024);

        chunkRows = (int) number(CopyOption.CHUNKSIZE, 5000, 1, Integer.MAX_VALUE);
        pendingChunksMax = (int) number(CopyOption.MAXPENDINGCHUNKS, 24, 1, Integer.MAX_VALUE);
        ingestRate = (int) number(CopyOption.INGESTRATE, 100_000, 1, Integer.MAX_VALUE);
        batchRowsMax = (int) number(CopyOption.MAXBATCHSIZE, 20, 1, 0xffff);
        inFlightMax = (int) number(CopyOption.MAXINFLIGHTMESSAGES, 512, 1, Integer.MAX_VALUE);
        rowsMax = number(CopyOption.MAXROWS, -1, -1, Long.MAX_VALUE);
        rowsSkipped = number(CopyOption.SKIPROWS, 0, 0, Long.MAX_VALUE);
        columnsSkipped = Set.copyOf(names(text(CopyOption.SKIPCOLS, "")));
        parseErrorsMax = number(CopyOption.MAXPARSEERRORS, -1, -1, Long.MAX_VALUE);
        insertErrorsMax = number(CopyOption.MAXINSERTERRORS, 1000, -1, Long.MAX_VALUE);
        errorFile = rest.remove(CopyOption.ERRFILE.key());
        ttl = (int) number(CopyOption.TTL, -1, -1, Integer.MAX_VALUE);
        requestSeconds =
                (int)
                        number(
                                CopyOption.REQUESTTIMEOUT,
                                Math.max(REQUEST_SECONDS_MIN, batchRowsMax / 10),
                                1,
                                Integer.MAX_VALUE);

        pageRows = (int) number(CopyOption.PAGESIZE, ROWS_PER_TIMEOUT, 1, Integer.MAX_VALUE);
        pageSeconds =
                (int)
                        number(
                                CopyOption.PAGETIMEOUT,
                                SECONDS_PER_TIMEOUT
                                        * (long) Math.max(1, pageRows / ROWS_PER_TIMEOUT),
                                1,
                                Integer.MAX_VALUE);
        requestsMax = (int) number(CopyOption.MAXREQUESTS, 6, 1, Integer.MAX_VALUE);
        beginToken = token(CopyOption.BEGINTOKEN);
        endToken = token(CopyOption.ENDTOKEN);
        fileRowsMax = number(CopyOption.MAXOUTPUTSIZE, -1, -1, Long.MAX_VALUE);
        checkRest(isImport);
    }

    private void checkRest(boolean isImport) throws CopyFailure {
        for (CopyOption option : CopyOption.values()) {
            if (!option.hasEffect()) {
                rest.remove(option.key());
            }
        }
        if (!rest.isEmpty()) {
            throw new CopyFailure(
                    "Unrecognized COPY %s options: %s"
                            .formatted(
                                    isImport ? "FROM" : "TO",
                                    String.join(", ", new TreeSet<>(rest.keySet()))));
        }
        if (beginToken != null && endToken != null && beginToken > endToken) {
            throw new CopyFailure(
                    "Begin token %s must be smaller than end token %s"
                            .formatted(beginToken, endToken));
        }
    }

    /// Creates the value reader of one worker of COPY FROM.
    ///
    /// @param zone of timestamps without one
    ValueReader newReader(ZoneId zone) {
        TimePattern times = style.times();
        ValueReader reader =
                new ValueReader(
                        ValueDialect.COPY,
                        new TimeFormats(
                                times.isDefault() ? null : times.parser(),
                                null,
                                null,
                                zone,
                                epochUnit),
                        BooleanWords.of(style.yes(), style.no()),
                        nullMarker);
        reader.expect(new ColumnForms(style.numbers(), BlobForm.CQL));
        return reader;
    }

    private @Nullable EpochUnit epochUnit() throws CopyFailure {
        String given = text(CopyOption.EPOCHUNIT, "");
        try {
            return given.isEmpty() ? null : EpochUnit.valueOf(given.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException _) {
            throw wrong(CopyOption.EPOCHUNIT, given, "s, ms, us or ns");
        }
    }

    private CqlshStyle style() throws CopyFailure {
        String given = text(CopyOption.BOOLSTYLE, "True, False");
        List<String> words = names(given);
        if (words.size() != 2
                || words.get(0).equalsIgnoreCase(words.get(1))
                || words.contains("")) {
            throw new CopyFailure(
                    "Invalid boolean styles '%s': BOOLSTYLE has two words with a comma between them"
                            .formatted(given));
        }
        String decimal = text(CopyOption.DECIMALSEP, ".");
        String thousands = text(CopyOption.THOUSANDSSEP, "");
        if (!thousands.isEmpty() && thousands.equals(decimal)) {
            throw new CopyFailure("DECIMALSEP and THOUSANDSSEP are both '%s'".formatted(decimal));
        }
        return new CqlshStyle(
                new NumberMarks(decimal, thousands),
                words.get(0),
                words.get(1),
                (int) number(CopyOption.FLOATPRECISION, CqlshStyle.LOSSLESS, 0, 1000),
                (int) number(CopyOption.DOUBLEPRECISION, CqlshStyle.LOSSLESS, 0, 1000),
                TimePattern.of(text(CopyOption.DATETIMEFORMAT, TimePattern.DEFAULT), true),
                nullMarker);
    }

    private static List<String> names(String text) {
        return Arrays.stream(text.split(",", -1)).map(String::strip).toList();
    }

    private String text(CopyOption option, String otherwise) {
        String given = rest.remove(option.key());
        return given == null ? otherwise : given;
    }

    private boolean isTrue(CopyOption option, boolean otherwise) throws CopyFailure {
        String given = text(option, String.valueOf(otherwise)).toLowerCase(Locale.ROOT);
        if (!given.equals("true") && !given.equals("false")) {
            throw wrong(option, given, "true or false");
        }
        return given.equals("true");
    }

    private char character(CopyOption option, String otherwise) throws CopyFailure {
        String given = text(option, otherwise);
        if (given.equals("\\t")) {
            return '\t';
        }
        if (given.length() != 1 || given.equals("\n") || given.equals("\r")) {
            throw wrong(option, given, "one character");
        }
        return given.charAt(0);
    }

    private long number(CopyOption option, long otherwise, long min, long max) throws CopyFailure {
        String given = rest.remove(option.key());
        if (given == null || given.isEmpty()) {
            return otherwise;
        }
        try {
            long number = Long.parseLong(given.strip());
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException _) {
            // said below
        }
        throw wrong(option, given, "a whole number from %s to %s".formatted(min, max));
    }

    private double seconds() throws CopyFailure {
        String given = text(CopyOption.REPORTFREQUENCY, "0.25");
        try {
            double seconds = Double.parseDouble(given);
            if (seconds >= 0) {
                return seconds;
            }
        } catch (NumberFormatException _) {
            // said below
        }
        throw wrong(CopyOption.REPORTFREQUENCY, given, "a number of seconds");
    }

    private @Nullable Long token(CopyOption option) throws CopyFailure {
        String given = rest.get(option.key());
        return given == null || given.isEmpty() && rest.remove(option.key()) != null
                ? null
                : Long.valueOf(number(option, 0, Long.MIN_VALUE, Long.MAX_VALUE));
    }

    private static Charset charset(String name) throws CopyFailure {
        try {
            return  Encodings.forName(name);
        } catch (IllegalArgumentException _) {
            throw wrong(CopyOption.ENCODING, name, "a known encoding");
        }
    }

    private static CopyFailure wrong(CopyOption option, String given, String expected) {
        return new CopyFailure("%s is '%s', must be %s".formatted(option, given, expected));
    }
}
