package io.helenus.tools.lib.cli;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// The process environment of a command.
///
/// @param variables the environment variables
/// @param home the directory that contains `conf`, as set by the launcher; empty without a launcher
public record Context(
        PrintStream out, PrintStream err, Map<String, String> variables, Optional<Path> home) {
    private static final String HOME_PROPERTY = "helenus.home";

    public static Context ofProcess() {
        return new Context(
                inUtf8(System.out),
                inUtf8(System.err),
                System.getenv(),
                Optional.ofNullable(System.getProperty(HOME_PROPERTY)).map(Path::of));
    }

    /// The JVM's own streams write what the locale does not know as question marks.
    private static PrintStream inUtf8(PrintStream stream) {
        return new PrintStream(stream, false, StandardCharsets.UTF_8); // flushed as the other is
    }

    /// A file of `conf`, if it exists.
    public Optional<Path> configuration(String name) {
        return home.map(folder -> folder.resolve("conf").resolve(name)).filter(Files::exists);
    }

    public PrintWriter outWriter() {
        return new PrintWriter(out, true, StandardCharsets.UTF_8);
    }

    public PrintWriter errWriter() {
        return new PrintWriter(err, true, StandardCharsets.UTF_8);
    }
}
