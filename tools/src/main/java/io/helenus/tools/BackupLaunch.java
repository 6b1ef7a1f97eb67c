package io.helenus.tools;

import io.helenus.tools.command.backup.BackupTool;
import java.util.List;

/// `helenus backup`.
final class BackupLaunch implements Command {

    @Override
    public int run(List<String> arguments, Context context) {
        return BackupTool.run(
                arguments, BulkLaunch.writer(context.out()), BulkLaunch.writer(context.err()));
    }
}
