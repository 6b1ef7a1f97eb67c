package io.helenus.tools.lib.cli;

import java.util.List;

/// One subcommand, `helenus NAME …`.
public interface Command {
    int DONE = 0;
    int FAILED = 1;
    int WRONG_USAGE = 2;

    /// Does it, and returns the exit code.
    ///
    /// @throws UsageException if the arguments are wrong
    int run(List<String> arguments, Context context) throws UsageException, InterruptedException;
}
