package io.helenus.cql;

import java.util.List;

/// The tokens that are valid at one position of a text, for completion in a shell.
///
/// @param words upper-case keywords and symbols, in alphabetical order; omits keywords that are valid only as
///     identifiers
/// @param name whether an identifier is valid there
/// @param value whether a value (constant, bind marker, …) is valid there
public record Expected(List<String> words, boolean name, boolean value) {
    /// The text is wrong already.
    public static final Expected NOTHING = new Expected(List.of(), false, false);

    public Expected {
        words = List.copyOf(words);
    }
}
