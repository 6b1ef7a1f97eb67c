package io.helenus.test.simulation.data.transaction;

import io.helenus.test.history.Operation.Append;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.Query;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// A statement on lists, and how to read its response.
///
/// @param appends take effect if the statement is applied
/// @param hasToken whether it may be sent again
record ListRequest(
        Query query, List<Append> appends, boolean hasToken, Function<Answer, Result> decoder) {
    /// The content of a [ListRow].
    ///
    /// @param last [Answer#NULL] for none
    record Version(List<Integer> values, long last) {
        static final Version EMPTY = new Version(List.of(), Answer.NULL);

        /// @param column of the list, which `last` follows
        static Version of(Answer answer, int row, int column) {
            return row < answer.rows().size()
                    ? new Version(answer.list(row, column), answer.rows().get(row)[column + 1])
                    : EMPTY;
        }
    }

    /// @param reads in a fixed order
    record Result(boolean isApplied, Map<ListRow, Version> reads) {}
}
