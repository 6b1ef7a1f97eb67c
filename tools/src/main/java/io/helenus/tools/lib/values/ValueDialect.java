package io.helenus.tools.lib.values;

/// The command that reads a value. Both accept the same syntax; they name different options in error
/// messages, and COPY keeps three conventions of `cqlsh` (see the package).
public enum ValueDialect {
    COPY("DATETIMEFORMAT", "EPOCHUNIT", "BOOLSTYLE", "dates are written as in 2024-05-31"),
    BULK("--timestamp-format", "--epoch-unit", "--boolean", "set the format with --date-format");

    final String timestampOption;
    final String epochOption;
    final String booleanOption;
    final String dateAdvice;

    ValueDialect(
            String timestampOption, String epochOption, String booleanOption, String dateAdvice) {
        this.timestampOption = timestampOption;
        this.epochOption = epochOption;
        this.booleanOption = booleanOption;
        this.dateAdvice = dateAdvice;
    }
}
