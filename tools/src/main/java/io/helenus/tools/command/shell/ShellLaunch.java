package io.helenus.tools.command.shell;

import io.helenus.shell.ShellCommand;
import io.helenus.shell.options.ShellEnvironment;
import io.helenus.shell.options.ShellExtension;
import io.helenus.tools.lib.cli.Command;
import io.helenus.tools.lib.cli.Context;
import java.net.InetSocketAddress;
import java.util.ArrayList;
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
        return on(address, ShellExtension.NONE);
    }

    /// @param options of `helenus shell`, such as `-k` and a keyspace
    public static int on(InetSocketAddress address, ShellExtension extension, String... options) {
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.add(address.getAddress().getHostAddress());
        arguments.add(String.valueOf(address.getPort()));
        return new CommandLine(new ShellCommand(ShellEnvironment.ofProcess()).extendedBy(extension))
                .execute(arguments.toArray(String[]::new));
    }
}
