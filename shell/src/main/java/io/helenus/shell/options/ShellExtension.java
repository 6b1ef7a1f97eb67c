package io.helenus.shell.options;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The additions of a program that embeds the shell, such as `helenus demo`. Called on the shell's thread.
///
/// @param banner lines printed before the first prompt
/// @param suggestions statements added to the history, so that the Up key recalls them in this order
/// @param node the node to use. The shell reads it after each extra command and reconnects to it, so a command may stop
///     the shell's own node. Empty if no node is running.
public record ShellExtension(
        List<String> banner,
        List<String> suggestions,
        List<ExtraCommand> commands,
        Supplier<Optional<InetSocketAddress>> node) {
    public static final ShellExtension NONE =
            new ShellExtension(List.of(), List.of(), List.of(), Optional::empty);

    /// A command that ends at the end of its line.
    ///
    /// @param name the first word, in upper case
    /// @param help the text of `HELP name`
    /// @param completions the arguments that Tab offers
    public record ExtraCommand(String name, String help, List<String> completions, Action action) {}

    /// Runs an extra command.
    @FunctionalInterface
    public interface Action {
        /// @param print prints one line immediately
        /// @throws IllegalArgumentException with the error message for the user
        void run(List<String> arguments, Consumer<String> print) throws InterruptedException;
    }

    public Set<String> commandNames() {
        return commands.stream().map(ExtraCommand::name).collect(Collectors.toSet());
    }

    public Optional<ExtraCommand> command(String name) {
        return commands.stream().filter(c -> c.name().equalsIgnoreCase(name)).findFirst();
    }
}
