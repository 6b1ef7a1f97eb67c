package io.helenus.tools;

import io.helenus.tools.command.bench.BenchCommand;
import java.util.List;

/// `helenus bench`.
final class BenchLaunch implements Command {

    @Override
    public int run(List<String> arguments, Context context) {
        return BenchCommand.run(
                arguments, BulkLaunch.writer(context.out()), BulkLaunch.writer(context.err()));
    }
}
