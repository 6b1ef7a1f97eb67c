package io.helenus.tools.bulk;

import io.helenus.tools.bulk.InputOptions.Usage;
import picocli.CommandLine.Option;

/// The options of CSV that is read as well as of CSV that is written.
final class CsvOptions {
    static final String DELIMITER = "--delimiter";
    static final String NULL = "--null";
    static final String ESCAPE_FORMULAS = "--escape-formulas";

    @Option(
            names = DELIMITER,
            paramLabel = "CHAR",
            defaultValue = ",",
            description =
                    "Separates fields of CSV; 'tab' for a tabulator (default: , and for a file that"
                            + " is read the one of , ; tab | that separates names of columns in its"
                            + " first line).")
    private String delimiter = ",";

    @Option(
            names = NULL,
            paramLabel = "TEXT",
            defaultValue = "",
            description = "A field of CSV that is null, without quotes (default: an empty one).")
    private String nullMarker = "";

    @Option(
            names = ESCAPE_FORMULAS,
            description =
                    "Text that a spreadsheet would evaluate (it begins with = + - @) has an apostrophe"
                            + " before it: export adds it, write and import remove it.")
    private boolean escapesFormulas;

    boolean escapesFormulas() {
        return escapesFormulas;
    }

    char delimiter(Usage usage) {
        return character(DELIMITER, delimiter, usage);
    }

    String nullMarker() {
        return nullMarker;
    }

    /// Refuses another option's character that is the delimiter.
    void requireOther(String option, char c, Usage usage) {
        if (c == delimiter(usage)) {
            throw usage.wrong("%s and %s are both '%s'".formatted(DELIMITER, option, delimiter));
        }
    }

    /// The value of an option that is one character.
    static char character(String name, String text, Usage usage) {
        if (text.equalsIgnoreCase("tab") || text.equals("\\t")) {
            return '\t';
        }
        if (text.length() != 1 || text.charAt(0) == '\n' || text.charAt(0) == '\r') {
            throw usage.wrong("%s is '%s', must be one character".formatted(name, text));
        }
        return text.charAt(0);
    }
}
