package io.helenus.cql.ast;

/// One condition of a column's `CHECK`. The parser does not check whether a function exists.
public sealed interface Constraint {
    /// `NOT NULL`, with or without `CHECK`
    record NotNull() implements Constraint {}

    /// `function` or `function()`
    record Predicate(Identifier function) implements Constraint {}

    /// `name operator value` of a column, or `name() operator value` of a function.
    record Comparison(
            Identifier name, boolean isCall, ComparisonOperator operator, Term.Literal value)
            implements Constraint {}
}
