package io.helenus.tools;

import io.helenus.tools.command.migrate.MigrateCommand;
import java.util.List;

/// `helenus migrate`.
final class MigrateLaunch implements Command {

    @Override
    public int run(List<String> arguments, Context context) throws InterruptedException {
        return MigrateCommand.run(
                arguments,
                context.variables(),
                BulkLaunch.writer(context.out()),
                BulkLaunch.writer(context.err()));
    }
}
