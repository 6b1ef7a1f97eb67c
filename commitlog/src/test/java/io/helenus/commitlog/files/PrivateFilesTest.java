package io.helenus.commitlog.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(OS.WINDOWS)
final class PrivateFilesTest {
    private static final Pattern OWN = Pattern.compile("data|log");

    @TempDir private Path directory;

    private static String mode(Path path) throws IOException {
        return Integer.toOctalString((Integer) Files.getAttribute(path, "unix:mode") & 0xfff);
    }

    private static Path with(String mode, Path path) throws IOException {
        return Files.setAttribute(path, "unix:mode", Integer.parseInt(mode, 8));
    }

    private Path file(String name) throws IOException {
        return with("644", Files.createFile(directory.resolve(name)));
    }

    private Path folder(String name) throws IOException {
        return with("755", Files.createDirectory(directory.resolve(name)));
    }

    @Test
    void aDirectoryOfItsOwnIsClosedWithoutTouchingTheFilesInItsFolders() throws IOException {
        Path root = folder("root");
        Path data = folder("root/data");
        Path nested = file("root/data/anchor");
        Path log = file("root/log");
        Path certificate = file("root/ca.pem");
        Object changed = Files.getAttribute(nested, "unix:ctime");

        assertThat(PrivateFiles.tighten(root, OWN, "ca.pem")).isEmpty();

        assertThat(mode(root)).isEqualTo("711");
        assertThat(mode(data)).isEqualTo("700");
        assertThat(mode(log)).isEqualTo("600");
        assertThat(mode(certificate)).isEqualTo("644");
        assertThat(Files.getAttribute(nested, "unix:ctime")).isEqualTo(changed);
    }

    @Test
    void aDirectoryWithOtherFilesKeepsItsModeAndTheirs() throws IOException {
        Path root = folder("root");
        Path log = file("root/log");
        Path other = file("root/syslog");

        assertThat(PrivateFiles.tighten(root, OWN)).isEmpty();

        assertThat(mode(root)).isEqualTo("755");
        assertThat(mode(other)).isEqualTo("644");
        assertThat(mode(log)).isEqualTo("600");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1777", "2775"})
    void aDirectoryThatIsSetUpForSharingKeepsItsMode(String shared) throws IOException {
        Path root = with(shared, folder("root"));
        Path log = file("root/log");

        assertThat(PrivateFiles.tighten(root, OWN)).isEmpty();

        assertThat(mode(root)).isEqualTo(shared);
        assertThat(mode(log)).isEqualTo("600");
    }

    @Test
    void aFileSystemWithoutModesWorks() throws IOException {
        try (FileSystem zip =
                FileSystems.newFileSystem(directory.resolve("a.zip"), Map.of("create", "true"))) {
            Path root = zip.getPath("/root");
            PrivateFiles.createDirectories(root);
            PrivateFiles.open(
                            root.resolve("log"),
                            StandardOpenOption.CREATE_NEW,
                            StandardOpenOption.WRITE)
                    .close();

            assertThat(PrivateFiles.tighten(root, OWN)).isEmpty();
            assertThat(Files.exists(root.resolve("log"))).isTrue();
        }
    }
}
