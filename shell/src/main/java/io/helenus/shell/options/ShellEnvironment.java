package io.helenus.shell.options;

import io.helenus.shell.oidc.TokenFile;
import java.io.Console;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jline.terminal.Terminal;

/// The shell's injected dependencies: streams, environment variables, directories, terminal and clock.
///
/// @param inputIsTerminal whether input is interactive, which enables prompts
/// @param outputIsTerminal whether output goes to a terminal, which enables colours
/// @param terminals opens the terminal, called at most once and only for an interactive session
public record ShellEnvironment(
        InputStream in,
        OutputStream out,
        OutputStream err,
        Map<String, String> variables,
        Path home,
        Path workingDirectory,
        boolean inputIsTerminal,
        boolean outputIsTerminal,
        TerminalFactory terminals,
        LongSupplier nanoTime,
        Pause pause) {
    /// Replaces the variables of the process while a command runs, if its caller supplies them.
    public static final ScopedValue<Map<String, String>> VARIABLES = ScopedValue.newInstance();

    public ShellEnvironment {
        variables = Map.copyOf(variables);
    }

    /// A file as the user calls it: relative to the working directory, or with `~` to the home.
    ///
    /// @throws java.nio.file.InvalidPathException if it cannot be one here
    public Path path(String file) {
        boolean inHome = file.equals("~") || file.startsWith("~/");
        return inHome
                ? home.resolve(file.substring(Math.min(2, file.length())))
                : workingDirectory.resolve(file);
    }

    /// The file of `helenus login`, which need not exist.
    public TokenFile tokenFile() {
        String named = variables.getOrDefault(TokenFile.VARIABLE, "");
        return new TokenFile(path(named.isEmpty() ? "~/.helenus/token" : named), variables);
    }

    public ShellEnvironment withVariables(Map<String, String> replacement) {
        return new ShellEnvironment(
                in,
                out,
                err,
                replacement,
                home,
                workingDirectory,
                inputIsTerminal,
                outputIsTerminal,
                terminals,
                nanoTime,
                pause);
    }

    /// Opens the terminal of an interactive session.
    @FunctionalInterface
    public interface TerminalFactory {
        Terminal open(Charset encoding) throws IOException;

        /// False if standard error is known to be redirected.
        default boolean showsErrors() {
            return true;
        }

        /// The terminal's width for a session that does not open it; 0 if unknown.
        default int columns() {
            return 0;
        }
    }

    /// Lets time pass.
    @FunctionalInterface
    public interface Pause {
        void sleep(long nanos) throws InterruptedException;
    }

    /// This process.
    public static ShellEnvironment ofProcess() {
        Map<String, String> variables = VARIABLES.orElse(System.getenv());
        boolean both = Optional.ofNullable(System.console()).map(Console::isTerminal).orElse(false);
        return new ShellEnvironment(
                System.in,
                new FileOutputStream(FileDescriptor.out),
                new FileOutputStream(FileDescriptor.err),
                variables,
                homeOfProcess(variables),
                Path.of("").toAbsolutePath(),
                both || isTerminal(0),
                both || isTerminal(1),
                new SystemTerminal(),
                System::nanoTime,
                TimeUnit.NANOSECONDS::sleep);
    }

    /// `$HOME`, which the JVM ignores, unless only the account's home directory has the user's configuration.
    private static Path homeOfProcess(Map<String, String> variables) {
        Path account = Path.of(System.getProperty("user.home"));
        File variable = new File(variables.getOrDefault("HOME", ""));
        if (!variable.isAbsolute() || !variable.canRead() || variable.toPath().equals(account)) {
            return account;
        }
        return isConfigured(account) && !isConfigured(variable.toPath())
                ? account
                : variable.toPath();
    }

    private static boolean isConfigured(Path home) {
        return Stream.of(".helenus/cqlshrc", ".cassandra/cqlshrc", ".cassandra/credentials")
                .anyMatch(file -> Files.exists(home.resolve(file)));
    }

    /// The JVM tells only whether both are one. Without Linux's `/proc` this one counts as none.
    ///
    /// @param descriptor 0 is standard input, 1 standard output
    static boolean isTerminal(int descriptor) {
        try {
            String device =
                    Files.readSymbolicLink(Path.of("/proc/self/fd", String.valueOf(descriptor)))
                            .toString();
            return device.startsWith("/dev/pts/")
                    || device.startsWith("/dev/tty")
                    || device.equals("/dev/console");
        } catch (IOException | UnsupportedOperationException _) {
            return false;
        }
    }
}
