package io.helenus.shell;

import java.util.Stack;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// Takes the argument of a password option as it is. Picocli would reject one that looks like an option, and quote it in
/// the error.
public final class PasswordArgument implements IParameterConsumer {
    /// For a command line that fails with `nodetool`'s option. Another error could quote the password that follows it.
    public static final String NODETOOL_MIX_UP = "-pw means the password 'w' here; use --password";

    @Override
    @SuppressWarnings("JdkObsolete") // picocli's interface
    public void consumeParameters(Stack<String> arguments, ArgSpec option, CommandSpec command) {
        if (arguments.isEmpty()) {
            throw new ParameterException(command.commandLine(), "--password needs a value");
        }
        var _ = option.setValue(arguments.pop());
    }
}
