package io.helenus.tools.lib.records;

/// A reader that reports the end of its input at a marker line. Only the CSV parser knows whether
/// that line is inside a quoted field, and therefore data.
public interface TerminatedInput {
    /// Whether reading has stopped at a marker that may be data.
    boolean canResume();

    /// Continues reading, starting with the marker's line.
    void resume();

    /// Ends the input, because the quote around a marker was never closed.
    ///
    /// @param skippedLines the number of lines after that marker that were read and discarded
    void abandon(long skippedLines);
}
