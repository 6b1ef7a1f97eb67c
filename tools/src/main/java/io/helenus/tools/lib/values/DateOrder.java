package io.helenus.tools.lib.values;

/// The order of day and month in a column's dates that end with the year, such as `3/4/2021`.
public enum DateOrder {
    DAY_FIRST,
    MONTH_FIRST,
    UNKNOWN;

    private static final int MONTHS = 12;

    /// What the first two numbers of a date prove.
    static DateOrder of(int first, int second) {
        if (first > MONTHS) {
            return second > MONTHS ? UNKNOWN : DAY_FIRST;
        }
        return second > MONTHS ? MONTH_FIRST : UNKNOWN;
    }
}
