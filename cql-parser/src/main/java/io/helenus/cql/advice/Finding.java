package io.helenus.cql.advice;

import io.helenus.cql.advice.Advice.Suggestion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A mistake that a rule has recognized: either with a corrected statement, which the rules check again, or with final
/// suggestions.
///
/// @param start the offset of the text at fault
/// @param isGuess whether the correction may not be what the user meant
record Finding(int start, int end, String note, @Nullable String corrected, boolean isGuess, List<Suggestion> suggestions) {
    Finding asGuess() {
        return new Finding(start, end, note, corrected, true, suggestions);
    }
}
