package io.helenus.engine.query.constraint;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.util.budget.Charge;
import java.util.regex.Pattern;

/// The input of a regular expression. It charges each character access to the request, and ends a match that
/// backtracks too much, also where there is no request, as in the bulk tool. One match; one thread.
final class BoundedText implements CharSequence {
    private static final int STEPS_PER_CHARGE = 256;
    private static final int STEP_WORK = 8;
    private static final long STEPS_MIN = 1_000_000;
    private static final long STEPS_PER_CHARACTER = 100;

    private final String text;
    private final String column;
    private long steps;

    BoundedText(String text, String column) {
        this.text = text;
        this.column = column;
    }

    boolean matches(Pattern pattern) {
        try {
            return pattern.matcher(this).matches();
        } catch (StackOverflowError _) { // a repeated group recurses once per repetition
            throw tooCostly("the stack");
        }
    }

    private CqlException tooCostly(String limit) {
        return CqlException.invalid(
                "The REGEXP constraint of column '%s' exceeds %s on a value of %d characters; simplify the regular expression"
                        .formatted(column, limit, text.length()));
    }

    @Override
    public char charAt(int index) {
        if (++steps % STEPS_PER_CHARGE == 0) {
            Charge.work(STEPS_PER_CHARGE * STEP_WORK);
            long limit = STEPS_MIN + STEPS_PER_CHARACTER * text.length();
            if (steps > limit) {
                throw tooCostly(limit + " steps");
            }
        }
        return text.charAt(index);
    }

    @Override
    public int length() {
        return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return text.substring(start, end);
    }

    @Override
    public String toString() {
        return text;
    }
}
