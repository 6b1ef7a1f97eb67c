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

    /// Applies one of the six symbols to the result of comparing the left side with the right.
    public boolean holds(int order) {
        return switch (this) {
            case EQ -> order == 0;
            case NE -> order != 0;
            case LT -> order < 0;
            case LE -> order <= 0;
            case GT -> order > 0;
            case GE -> order >= 0;
            default -> throw new IllegalStateException(symbol + " does not compare by order");
        };
    }
}
