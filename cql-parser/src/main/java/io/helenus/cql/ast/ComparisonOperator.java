package io.helenus.cql.ast;

/// The operators that compare a column with a single value.
public enum ComparisonOperator {
    EQ("="),
    LT("<"),
    LE("<="),
    GT(">"),
    GE(">="),
    NE("!="),
    CONTAINS("CONTAINS"),
    CONTAINS_KEY("CONTAINS KEY"),
    NOT_CONTAINS("NOT CONTAINS"),
    NOT_CONTAINS_KEY("NOT CONTAINS KEY"),
    LIKE("LIKE");

    private final String symbol;

    ComparisonOperator(String symbol) {
        this.symbol = symbol;
    }

    public String symbol() {
        return symbol;
    }
}
