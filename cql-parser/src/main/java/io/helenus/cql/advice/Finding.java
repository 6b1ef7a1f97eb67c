package io.helenus.cql.advice;

import io.helenus.cql.advice.Advice.Suggestion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A mistake that a rule has recognized: either with a corrected statement, which the rules check again, or with final
/// suggestions.
///
/// @param start the offset of the text at fault
record Finding(
        int start,
        int end,
        String note,
        @Nullable String corrected,
        Kind kind,
        List<Suggestion> suggestions) {
    enum Kind {
        PLAIN,
        /// The correction may not be what the user meant.
        GUESS,
        /// The correction turns valid SQL into CQL, so a query for DuckDB must not have it.
        TRANSLATION
    }

    Finding asTranslation() {
        return new Finding(start, end, note, corrected, Kind.TRANSLATION, suggestions);
    }

    Finding asGuess() {
        return new Finding(start, end, note, corrected, Kind.GUESS, suggestions);
    }
}
