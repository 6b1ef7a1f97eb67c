package io.helenus.junit;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/// Finds a Java 25 for the child process, without starting any candidate.
final class JavaFinder {
    private static final String PROPERTY = "helenus.java.home";
    private static final String VARIABLE = "HELENUS_JAVA_HOME";
    private static final Pattern RELEASE = Pattern.compile("(?m)^JAVA_VERSION=\"25[\".-]");

    /// The last two are set by GitHub's `setup-java`.
    private static final List<String> HOME_VARIABLES =
            List.of("JAVA_HOME", "JAVA_HOME_25_X64", "JAVA_HOME_25_ARM64");

    /// Directories of installations. `/usr/lib/helenus` has the runtime of the Debian package.
    private static final List<String> PARENTS =
            List.of(
                    "/usr/lib/jvm",
                    "/usr/java",
                    "/opt",
                    "/opt/java",
                    "/opt/jvm",
                    "/usr/lib/helenus",
                    "~/.sdkman/candidates/java",
                    "~/.jdks",
                    "~/.m2/jdks",
                    "~/.gradle/jdks",
                    "/Library/Java/JavaVirtualMachines",
                    "~/Library/Java/JavaVirtualMachines",
                    "/opt/homebrew/opt/openjdk@25/libexec",
                    "C:/Program Files/Eclipse Adoptium",
                    "C:/Program Files/Java",
                    "C:/Program Files/Microsoft");

    private JavaFinder() {}

    /// Returns the `java` executable.
    static Path find() {
        String named = System.getProperty(PROPERTY, System.getenv(VARIABLE));
        boolean isNamed = named != null && !named.isBlank();
        for (Path home : isNamed ? List.of(Path.of(named)) : candidates()) {
            Path java = executable(home);
            if (java != null) {
                return java;
            }
        }
        throw new ExtensionConfigurationException(
                ("Helenus runs in a child process that needs Java 25, but %s. The project itself keeps its Java"
                                + " version. Set %s or the system property %s to the directory of a JDK or JRE 25")
                        .formatted(
                                isNamed ? "'" + named + "' is not one" : "none was found",
                                VARIABLE,
                                PROPERTY));
    }

    private static List<Path> candidates() {
        List<Path> homes = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"))));
        for (String variable : HOME_VARIABLES) {
            String home = System.getenv(variable);
            if (home != null) {
                homes.add(Path.of(home));
            }
        }
        for (String parent : PARENTS) {
            File[] installed =
                    new File(parent.replace("~", System.getProperty("user.home"))).listFiles();
            if (installed != null) {
                Arrays.sort(installed);
                for (File home : installed) {
                    homes.add(home.toPath());
                    homes.add(home.toPath().resolve("Contents/Home")); // macOS
                }
            }
        }
        return homes;
    }

    private static @Nullable Path executable(Path home) {
        Path java = home.resolve("bin").resolve(File.separatorChar == '/' ? "java" : "java.exe");
        try {
            String release = Files.readString(home.resolve("release"), StandardCharsets.ISO_8859_1);
            return RELEASE.matcher(release).find() && Files.isExecutable(java) ? java : null;
        } catch (IOException e) {
            return null; // not a Java installation
        }
    }
}
