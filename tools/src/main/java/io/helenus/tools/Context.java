package io.helenus.tools;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// The process environment of a command.
///
/// @param variables the environment variables
/// @param home the directory that contains `conf`, as set by the launcher; empty without a launcher
record Context(
        PrintStream out, PrintStream err, Map<String, String> variables, Optional<Path> home) {
    private static final String HOME_PROPERTY = "helenus.home";

    static Context ofProcess() {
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
    Optional<Path> configuration(String name) {
        return home.map(folder -> folder.resolve("conf").resolve(name)).filter(Files::exists);
    }
}
