package io.helenus.cql.advice;

import org.jspecify.annotations.Nullable;

/// Recognizes one kind of mistake.
@FunctionalInterface
interface Rule {
    /// Null if the statement does not have this mistake.
    ///
    /// @param t the attempt's tokens
    @Nullable Finding check(Attempt attempt, Tokens t);

    /// Tries rules in order.
    static Rule firstOf(Rule... rules) {
        return (attempt, t) -> {
            for (Rule rule : rules) {
                Finding finding = rule.check(attempt, t);
                if (finding != null) {
                    return finding;
                }
            }
            return null;
        };
    }
}
