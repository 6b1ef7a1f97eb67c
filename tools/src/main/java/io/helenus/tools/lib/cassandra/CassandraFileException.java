package io.helenus.tools.lib.cassandra;

import io.helenus.shell.format.ControlCharacters;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// A file of Cassandra is corrupt, is not supported, or does not match its target table. The message is one line that
/// starts with the file's name.
public final class CassandraFileException extends IOException {
    /// A problem may quote a corrupt name of any length.
    private static final int PROBLEM_CHARS_MAX = 1000;

    CassandraFileException(Path file, String problem) {
        this(file, problem, null);
    }

    CassandraFileException(Path file, String problem, @Nullable Throwable cause) {
        super(ControlCharacters.escape(file + ": " + shortened(problem)), cause);
    }

    private static String shortened(String problem) {
        return problem.length() > PROBLEM_CHARS_MAX
                ? problem.substring(0, PROBLEM_CHARS_MAX) + "..."
                : problem;
    }
}
