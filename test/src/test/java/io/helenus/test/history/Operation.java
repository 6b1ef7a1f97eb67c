package io.helenus.test.history;

import java.util.ArrayList;
import java.util.List;

/// One transaction as its client saw it. Its reads return the state before its own appends.
///
/// @param name unique in its history
/// @param begun when the client sent it, on a clock that all clients share
/// @param ended when the client received the outcome; ignored unless that is [Outcome#COMMITTED]
/// @param reads empty unless it is committed
/// @param appends in the order of their statements
public record Operation(
        String name,
        long begun,
        long ended,
        Outcome outcome,
        List<Read> reads,
        List<Append> appends) {
    public enum Outcome {
        COMMITTED,
        /// It has not taken effect, and never will.
        ABORTED,
        /// It may take effect at any time after it began, or never.
        UNKNOWN
    }

    public record Read(String key, List<Integer> values) {
        private static final int SHOWN_VALUES = 6;

        /// Shows only the end of a long list.
        @Override
        public String toString() {
            int hidden = values.size() - SHOWN_VALUES;
            return hidden <= 0
                    ? key + " = " + values
                    : "%s = [%d values, %s"
                            .formatted(
                                    key,
                                    hidden,
                                    values.subList(hidden, values.size()).toString().substring(1));
        }
    }

    /// @param value unique among the appends to its key
    public record Append(String key, int value) {
        @Override
        public String toString() {
            return key + " += " + value;
        }
    }

    @Override
    public String toString() {
        List<Object> steps = new ArrayList<>(reads);
        steps.addAll(appends);
        return "%s (%s, %d to %s): %s"
                .formatted(name, outcome, begun, outcome == Outcome.UNKNOWN ? "?" : ended, steps);
    }
}
