package io.helenus.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.helenus.engine.Helenus;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The shell at a terminal of the system, with a program that plays the person, as `expect` does.
@Timeout(
        value = 120,
        threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // a read of a terminal has no end
@Tag("ci")
class PseudoTerminalTest {
    private static final Path SCRIPT = Path.of("/usr/bin/script"); // gives a command a terminal
    private static final String CONTROL_C = "\u0003";
    private static final String CONTROL_D = "\u0004";

    @TempDir Path directory;

    @Test
    @EnabledOnOs(OS.LINUX)
    void programsWaitForPromptsAndSeeNothingElse() throws IOException, InterruptedException {
        assumeThat(Files.isExecutable(SCRIPT)).isTrue();
        try (Helenus node =
                Helenus.embedded()
                        .dataDirectory(directory.resolve("node"))
                        .nativeAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .start()) {
            InetSocketAddress address = node.nativeAddress().orElseThrow();
            Process process = start(address);
            try {
                assertThat(answer(process, "cqlsh> ")).endsWith("Use HELP for help.\r\ncqlsh> ");
                type(process, "SELECT key FROM system.local;\n");
                assertThat(answer(process, "cqlsh> "))
                        .isEqualTo(
                                "SELECT key FROM system.local;\r\n"
                                        + "\r\n key\r\n-------\r\n local\r\n\r\n(1 rows)\r\ncqlsh> ");
                type(process, "SELECT half\n");
                assertThat(answer(process, "... ")).isEqualTo("SELECT half\r\n   ... ");
                type(process, CONTROL_C);
                assertThat(answer(process, "cqlsh> ")).isEqualTo("^C\r\ncqlsh> ");
                type(process, "USE system;\n");
                assertThat(answer(process, "> ")).isEqualTo("USE system;\r\ncqlsh:system> ");
                type(process, CONTROL_D);
                assertThat(process.waitFor()).isZero();
            } finally {
                process.destroyForcibly();
            }
        }
    }

    private static Process start(InetSocketAddress address) throws IOException {
        Path root = Path.of(System.getProperty("helenus.root"));
        String command =
                String.join(
                        "' '",
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "@" + root.resolve("conf").resolve("jvm.options"),
                                "-Xmx256m",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Main.class.getName(),
                                "shell",
                                address.getAddress().getHostAddress(),
                                String.valueOf(address.getPort())));
        ProcessBuilder builder =
                new ProcessBuilder(
                                SCRIPT.toString(),
                                "-qfec",
                                // Whoever runs tests in the background has them ignore Ctrl-C.
                                "exec env --default-signal=INT '" + command + "'",
                                "/dev/null")
                        .redirectErrorStream(true);
        builder.environment().put("TERM", "dumb");
        return builder.start();
    }

    private static void type(Process process, String keys) throws IOException {
        process.getOutputStream().write(keys.getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /// All that comes until it ends so, or ends.
    private static String answer(Process process, String end) throws IOException {
        StringBuilder text = new StringBuilder();
        InputStream out = process.getInputStream();
        int c = out.read();
        while (c >= 0) {
            text.append((char) c);
            if (text.toString().endsWith(end)) {
                break;
            }
            c = out.read();
        }
        return text.toString();
    }
}
