package io.helenus.tools;

import io.helenus.tools.command.changes.ChangesCommand;
import io.helenus.tools.command.changes.LineOutput;
import java.util.List;

/// `helenus changes`.
final class ChangesLaunch implements Command {

    @Override
    public int run(List<String> arguments, Context context) {
        return ChangesCommand.run(
                arguments,
                VersionCommand.number(),
                LineOutput.standard(),
                BulkLaunch.writer(context.out()),
                BulkLaunch.writer(context.err()));
    }
}
