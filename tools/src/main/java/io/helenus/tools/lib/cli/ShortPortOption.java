package io.helenus.tools.lib.cli;

import java.util.Stack;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// A mixin that accepts `-p` for the command's `--port`, as Cassandra's tools do. In other commands `-p` is the password,
/// so the help omits it, and an error never quotes its value.
public final class ShortPortOption {
    private static final int PORT_MAX = 65_535;

    @Option(names = "-p", hidden = true, parameterConsumer = Parser.class)
    private int port;

    /// The value of `-p`, or else that of `--port`.
    public int orElse(int longOption) {
        return port == 0 ? longOption : port;
    }

    static final class Parser implements IParameterConsumer {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli's interface
        public void consumeParameters(
                Stack<String> arguments, ArgSpec option, CommandSpec command) {
            String text = arguments.isEmpty() ? "" : arguments.pop();
            int value = text.matches("\\+?[0-9]{1,9}") ? Integer.parseInt(text) : 0;
            boolean isRepeated =
                    option.<Integer>getValue() != 0
                            || !command.findOption("--port").originalStringValues().isEmpty()
                            || arguments.stream().anyMatch(later -> later.matches("--port(=.*)?"));
            if (value < 1 || value > PORT_MAX || isRepeated) {
                throw new ParameterException(
                        command.commandLine(),
                        "-p means --port in this command, which takes one number from 1 to 65535; for a password, use --password");
            }
            var _ = option.setValue(value);
        }
    }
}
