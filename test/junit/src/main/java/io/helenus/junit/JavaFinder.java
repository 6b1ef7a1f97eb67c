package io.helenus.junit;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/// Finds a Java 25, or else a later one, for the child process, without starting any candidate.
final class JavaFinder {
    private static final String PROPERTY = "helenus.java.home";
    private static final String VARIABLE = "HELENUS_JAVA_HOME";
    private static final Pattern RELEASE = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d{1,4})");
    private static final int TESTED_VERSION = 25;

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
                    "/opt/homebrew/opt/openjdk/libexec",
                    "C:/Program Files/Eclipse Adoptium",
                    "C:/Program Files/Java",
                    "C:/Program Files/Microsoft");

    private JavaFinder() {}

    /// Returns the `java` executable.
    static Path find() {
        String named = System.getProperty(PROPERTY, System.getenv(VARIABLE));
        boolean isNamed = named != null && !named.isBlank();
        Path newer = null;
        for (Path home : isNamed ? List.of(Path.of(named)) : candidates()) {
            int version = version(home);
            if (version == TESTED_VERSION) {
                return executable(home);
            } else if (version > TESTED_VERSION && newer == null) {
                newer = home;
            }
        }
        if (newer != null) {
            System.getLogger(JavaFinder.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "'%s' is Java %s, and Helenus is tested only with Java 25; %s selects a JDK"
                                    .formatted(newer, version(newer), VARIABLE));
            return executable(newer);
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

    private static Path executable(Path home) {
        return home.resolve("bin").resolve(File.separatorChar == '/' ? "java" : "java.exe");
    }

    /// The major version, or 0.
    private static int version(Path home) {
        try {
            String release = Files.readString(home.resolve("release"), StandardCharsets.ISO_8859_1);
            Matcher version = RELEASE.matcher(release);
            return version.find() && Files.isExecutable(executable(home))
                    ? Integer.parseInt(version.group(1))
                    : 0;
        } catch (IOException e) {
            return 0; // not a Java installation
        }
    }
}
