package io.helenus.testing;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Builds the command line of a short-lived JVM on the class path of the tests. If the launcher's jars hold the code
/// under test and have a start-up cache, they come first, and the program starts in a fraction of the time.
public final class JavaCommand {
    private static final List<String> SMALL =
            List.of(
                    "-Xmx256m",
                    "-XX:-UseParallelGC",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1");

    private JavaCommand() {}

    /// Where the sources are.
    public static Path root() {
        return Path.of(System.getProperty("helenus.root", ".."));
    }

    /// @param flags for the JVM, beside those of `conf/jvm.options`
    public static List<String> of(List<String> flags, String mainClass, List<String> arguments)
            throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("@" + root().resolve("conf").resolve("jvm.options"));
        command.addAll(SMALL);
        command.addAll(flags);
        List<String> classPath = new ArrayList<>();
        Path target = root().toRealPath().resolve("tools").resolve("target");
        Path cache = target.resolve("server.aot");
        List<String> tested =
                List.of(System.getProperty("java.class.path").split(File.pathSeparator));
        boolean areJarsCurrent =
                Boolean.getBoolean("helenus.jars-current")
                        || tested.stream().anyMatch(each -> isJarIn(target, each));
        if (areJarsCurrent && isCurrent(cache, target)) {
            command.addAll(List.of("-XX:AOTCache=" + cache, "-Xlog:aot*=off", "-Xlog:cds*=off"));
            classPath.addAll(jars(target));
            classPath.addAll(jars(target.resolve("lib")));
        }
        classPath.addAll(tested);
        command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath), mainClass));
        command.addAll(arguments);
        return command;
    }

    /// The JVM does not check this, and would run the classes of an earlier build.
    private static boolean isCurrent(Path cache, Path target) throws IOException {
        long trained = cache.toFile().lastModified();
        return Stream.concat(jars(target).stream(), jars(target.resolve("lib")).stream())
                .allMatch(jar -> new File(jar).lastModified() < trained);
    }

    private static boolean isJarIn(Path directory, String path) {
        return path.endsWith(".jar") && Path.of(path).startsWith(directory);
    }

    /// In the order in which the launcher has them.
    private static List<String> jars(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(Path::toString)
                    .filter(name -> name.endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }
}
