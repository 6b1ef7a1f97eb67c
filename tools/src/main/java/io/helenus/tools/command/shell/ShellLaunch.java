package io.helenus.tools.command.shell;

import io.helenus.shell.ShellCommand;
import io.helenus.shell.options.ShellEnvironment;
import io.helenus.tools.lib.cli.Command;
import io.helenus.tools.lib.cli.Context;
import java.net.InetSocketAddress;
import java.util.List;
import picocli.CommandLine;

/// `helenus shell`.
public final class ShellLaunch implements Command {

    @Override
    public int run(List<String> arguments, Context context) {
        return new CommandLine(new ShellCommand())
                .setCommandName("helenus shell")
                .setOut(context.outWriter())
                .execute(arguments.toArray(String[]::new));
    }

    /// Opens the shell in a process that has other things to do as well.
    public static int on(InetSocketAddress address) {
        return new CommandLine(new ShellCommand(ShellEnvironment.ofProcess()))
                .execute(address.getAddress().getHostAddress(), String.valueOf(address.getPort()));
    }
}
