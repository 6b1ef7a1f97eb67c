package io.helenus.tools.lib.values;

/// Converts the numbers of a column to CQL's syntax. Text that is not a number is returned unchanged.
public interface NumberSyntax {
    String integer(String text) throws BadRowException;

    String real(String text) throws BadRowException;

    /// The syntax of unquoted numbers between brackets and in JSON.
    NumberSyntax unquoted();

    /// Whether spaces or apostrophes may group digits in an unquoted number.
    default boolean groupsWith(char c) {
        return false;
    }

    /// Whether a comma belongs to the unquoted number before it, rather than separating elements.
    ///
    /// @param start of the number in the text
    default boolean ownsComma(String text, int start, int comma, boolean isInteger) {
        return false;
    }
}
