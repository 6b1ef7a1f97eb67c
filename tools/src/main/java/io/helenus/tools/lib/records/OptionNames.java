package io.helenus.tools.lib.records;

/// How a tool spells the options that resolve a malformed or ambiguous record.
public enum OptionNames {
    BULK("--quote", "--escape", "--null", "--max-field", "%s '%s'"),
    COPY("QUOTE", "ESCAPE", "NULL", "QUOTE", "%s = '%s'");

    private final String quote;
    private final String escape;
    private final String nullMarker;
    private final String fieldLimit;
    private final String assignment;

    OptionNames(
            String quote, String escape, String nullMarker, String fieldLimit, String assignment) {
        this.quote = quote;
        this.escape = escape;
        this.nullMarker = nullMarker;
        this.fieldLimit = fieldLimit;
        this.assignment = assignment;
    }

    String quote(String value) {
        return assignment.formatted(quote, value);
    }

    String escape(String value) {
        return assignment.formatted(escape, value);
    }

    String nullMarker(String value) {
        return assignment.formatted(nullMarker, value);
    }

    CsvRows.Names forSplitting() {
        return new CsvRows.Names(fieldLimit, escape);
    }
}
