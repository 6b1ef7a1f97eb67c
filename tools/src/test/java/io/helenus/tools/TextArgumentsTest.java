package io.helenus.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.helenus.tools.lib.cli.UsageException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextArgumentsTest {
    private static byte[] commandLine(Charset charset, String... words) {
        return (String.join("\0", words) + "\0").getBytes(charset);
    }

    @Test
    void theLastWordsAreTheArguments() throws UsageException {
        byte[] words =
                commandLine(
                        StandardCharsets.UTF_8,
                        "java",
                        "-cp",
                        "é.jar",
                        "Main",
                        "-e",
                        "Müller €",
                        "");

        assertThat(TextArguments.of(words, 3)).containsExactly("-e", "Müller €", "");
        assertThat(TextArguments.of(words, 0)).isEmpty();
        assertThat(TextArguments.of(words, 7)).startsWith("java", "-cp");
    }

    /// Without what stands there, as it may be a password.
    @ParameterizedTest
    @CsvSource({
        "-e, -e is not text in UTF-8: its byte 2 is 0xfc",
        "file, argument 2 is not text in UTF-8: its byte 2 is 0xfc"
    })
    void whatIsNotUtf8IsRefusedWithItsPlace(String before, String message) {
        byte[] words = commandLine(StandardCharsets.ISO_8859_1, "java", "shell", before, "Müller");

        assertThatExceptionOfType(UsageException.class)
                .isThrownBy(() -> TextArguments.of(words, 3))
                .withMessage(message);
    }

    /// The JVM of a locale without UTF-8 has decoded them wrongly.
    @Test
    @EnabledOnOs(OS.LINUX)
    void theLocaleDoesNotMatter(@TempDir Path directory) throws Exception {
        Path script = directory.resolve("run.sh");
        Path _ =
                Files.writeString(
                        script,
                        "LC_ALL=C exec '%s' -cp '%s' %s wörd\n"
                                .formatted(
                                        Path.of(System.getProperty("java.home"), "bin", "java"),
                                        System.getProperty("java.class.path"),
                                        Main.class.getName()),
                        StandardCharsets.UTF_8);
        Process process =
                new ProcessBuilder("sh", script.toString()).redirectErrorStream(true).start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(out).startsWith("unknown command 'wörd'");
        assertThat(process.waitFor()).isEqualTo(2);
    }
}
